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
  /** Why the host is not known to be healthy. */
  readonly problem?: Phrase;
}

/** A keeper holds the lock for the rest of the lease, and at most as long again while the server starts. */
const lockMs = (2 * leaseSeconds + 3) * 1000;

export async function healHost(access: HostAccess): Promise<Healing> {
  const { node } = access;
  let shell: Shell | undefined;
  try {
    shell = await openSession(access, lockMs);
    return await healIn(shell, access);
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    return { node, undone: [], problem: phraseOfError(error) };
  } finally {
    // The next run may want the lock before the host has noticed that this connection is closed.
    await shell?.run('flock', '-u', '8').catch(() => undefined);
    shell?.close();
  }
}

async function healIn(shell: Shell, { node, pid, readyMs }: HostAccess): Promise<Healing> {
  const found = await linesOf(shell, 'remaining_faults');
  await shell.run('undo_faults');
  const server = pid && (await poll(shell, 'is_started', found.includes('kill') ? readyMs : 0));
  const remaining = await linesOf(shell, 'remaining_faults');
  const undone = found.filter((fault) => !remaining.includes(fault));
  if (server && server.code !== 0)
    return { node, undone, problem: message('server-not-back', { node, why: server.output }) };
  if (remaining.length > 0)
    return { node, undone, problem: message('faults-remain', { node, faults: remaining.join(', ') }) };
  return { node, undone };
}
