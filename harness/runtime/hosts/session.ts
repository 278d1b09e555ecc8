/** A shell that has loaded host.bash and holds its host's lock. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../base/ids.ts';
import { UsageError } from '../../contract/exit.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { ReadyClock } from '../process/readyClock.ts';
import { table } from './firewall.ts';
import { Shell, ShellLost, type Reply } from './shell.ts';

/** What a test says about the host of one node. `Hosts` in defineTest.ts documents the commands. */
export interface HostAccess {
  readonly node: NodeId;
  readonly shell: readonly string[];
  readonly pid: readonly string[] | undefined;
  readonly start: readonly string[] | undefined;
  readonly log: readonly string[] | undefined;
  /** The names or addresses from which it talks to its peers. */
  readonly addresses: readonly string[];
  readonly port: number;
  /** How long its server may take to listen. */
  readonly readyMs: number;
}

/** A host heals itself after this long without a renewal. */
export const leaseSeconds = 6;

const pollMs = 50;
/** The exit code with which a function of host.bash says "not yet". */
const notYet = 1;

/** Waits up to `lockMs` for the lock. Throws UsageError. */
export async function openSession(access: HostAccess, lockMs: number): Promise<Shell> {
  const { node } = access;
  let shell: Shell | undefined;
  try {
    shell = await Shell.open(access.shell);
    await shell.evaluate(scriptFor(access));
    const missing = await linesOf(shell, 'missing_tools');
    if (missing.includes('root')) throw new UsageError(message('host-needs-root', { node }));
    if (missing.length > 0) throw new UsageError(message('host-lacks', { node, tools: missing.join(', ') }));
    const { code, output } = await poll(shell, 'lock', lockMs);
    if (code === 0) return shell;
    throw new UsageError(
      output ? message('host-failed', { node, why: output }) : message('host-in-use', { node }),
    );
  } catch (error) {
    shell?.close();
    if (!(error instanceof ShellLost)) throw error;
    const command = shellCommand(access.shell);
    throw new UsageError(message('host-unreachable', { node, command, why: phraseOfError(error) }));
  }
}

function scriptFor({ port, pid = [], start = [] }: HostAccess): string {
  return [
    `lease_seconds=${leaseSeconds} table=${table} port=${port}`,
    `pid_command=(${shellCommand(pid)})`,
    `start_command=(${shellCommand(start)})`,
    readFileSync(new URL('host.bash', import.meta.url), 'utf8'),
  ].join('\n');
}

export async function linesOf(shell: Shell, name: string): Promise<readonly string[]> {
  const { output } = await shell.run(name);
  return output === '' ? [] : output.split('\n');
}

/** Calls a function until it has an answer, and returns its last reply. Waiting here leaves the shell free for renewals. */
export async function poll(
  shell: Shell,
  name: string,
  limitMs: number,
  clock: ReadyClock = new ReadyClock(),
): Promise<Reply> {
  const endMs = clock.nowMs + limitMs;
  for (;;) {
    const reply = await shell.run(name);
    if (reply.code !== notYet || clock.nowMs >= endMs) return reply;
    await sleep(pollMs);
  }
}
