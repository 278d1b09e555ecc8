/** Undoes the faults that remain on a host, and confirms that its server runs. */
import type { NodeId } from '../../base/ids.ts';
import { CodedError } from '../../contract/exit.ts';
import { message, phraseOfError, type Phrase } from '../../contract/messages/index.ts';
import { leaseSeconds, linesOf, openSession, poll, type HostAccess } from './session.ts';
import type { Shell } from './shell.ts';

export interface Healing {
  readonly node: NodeId;
  /** The faults that the host had not ended by itself. */
  readonly undone: readonly string[];
  /** The server was down without a fault in the journal, and runs again. */
  readonly wasStarted?: boolean;
  /** Why the host is not known to be healthy. */
  readonly problem?: Phrase;
}

/** A keeper holds the lock for the rest of the lease, and at most as long again while the server starts. */
const lockMs = (2 * leaseSeconds + 3) * 1000;

/** Which servers are started. A run reports one that died by itself, and leaves it for the user to inspect. */
export type Restart = 'killed' | 'any';

export async function healHost(access: HostAccess, restart: Restart = 'killed'): Promise<Healing> {
  const { node } = access;
  let shell: Shell | undefined;
  try {
    shell = await openSession(access, lockMs);
    return await healIn(shell, access, restart);
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    return { node, undone: [], problem: phraseOfError(error) };
  } finally {
    // The next run may want the lock before the host has noticed that this connection is closed.
    await shell?.run('flock', '-u', '8').catch(() => undefined);
    shell?.close();
  }
}

async function healIn(shell: Shell, access: HostAccess, restart: Restart): Promise<Healing> {
  const { node, pid, start, readyMs } = access;
  const found = await linesOf(shell, 'remaining_faults');
  await shell.run('undo_faults');
  const wasKilled = found.includes('kill');
  const mayStart = restart === 'any' && !wasKilled && pid !== undefined && start !== undefined;
  const wasStarted = mayStart && (await shell.run('read_named_process')).code !== 0;
  if (wasStarted) await shell.run('start_server');
  const server = pid && (await poll(shell, 'is_started', wasKilled || wasStarted ? readyMs : 0));
  const remaining = await linesOf(shell, 'remaining_faults');
  const undone = found.filter((fault) => !remaining.includes(fault));
  if (server && server.code !== 0)
    return { node, undone, problem: message('server-not-back', { node, why: server.output }) };
  if (remaining.length > 0)
    return { node, undone, problem: message('faults-remain', { node, faults: remaining.join(', ') }) };
  return { node, undone, wasStarted };
}
