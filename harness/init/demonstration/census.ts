/** Follows which processes of a demonstration listen, and which may still be about to. */
import { orElse } from '../../base/orElse.ts';
import type { Invocation, Listener, Server } from '../../contract/demonstration.ts';
import { socketInodes, tcpSockets } from '../../runtime/platform.ts';
import { parseCommand } from '../../text/commandText.ts';
import { withExecutable } from './executable.ts';
import { invocationOf, isFed, processes, writableBy, type Process } from './processes.ts';
import type { Shell } from './shell.ts';

/** These only wait for other processes. */
const waiter = /^((ba|da|z)?sh|tee|tail|cat|make|nsenter|npm\b.*)$/;

export class Census {
  listening: readonly (Process & Pick<Server, 'listeners'>)[] = [];
  /** Processes that belong to no server: launchers, compilers, and nodes that are starting. */
  pending: readonly Process[] = [];
  private readonly ours = new Set(processes().map(({ pid }) => pid));
  private readonly listenedMs = new Map<number, number>();

  update(): void {
    const all = processes().filter(({ pid }) => !this.ours.has(pid));
    const unclaimed = new Map<string | undefined, Listener>();
    // The namespace has only loopback addresses, so any other is a wildcard.
    for (const { isListening, inode, address = '', port } of tcpSockets() ?? [])
      if (isListening)
        unclaimed.set(inode, { host: address.startsWith('127.') ? address : '127.0.0.1', port });
    // A reloader or a pool of workers shares a socket, and the oldest process starts the others.
    this.listening = all.flatMap((each) => {
      const byPort = new Map<number, Listener>();
      for (const inode of socketInodes(each.pid)) {
        const listener = unclaimed.get(inode);
        if (listener !== undefined) byPort.set(listener.port, listener);
        unclaimed.delete(inode);
      }
      const listeners = [...byPort.values()].sort((one, other) => one.port - other.port);
      return listeners.length === 0 ? [] : [{ ...each, listeners }];
    });
    const serving = new Set(this.listening.map(({ pid }) => pid));
    for (const pid of serving) if (!this.listenedMs.has(pid)) this.listenedMs.set(pid, Date.now());
    for (const { pid, parent } of all) if (serving.has(parent)) serving.add(pid);
    this.pending = all.filter(({ pid, name, isBusy }) => !serving.has(pid) && (isBusy || !waiter.test(name)));
  }

  servers(shells: readonly Shell[]): readonly Server[] {
    // The children of `go run` start in the order in which they finish compiling.
    const rank = ({ pid, parent }: Process): number =>
      this.pending.some((other) => other.pid === parent && other.name === 'go') ? parent : pid;
    const ordered = this.listening.toSorted((one, other) => rank(one) - rank(other));
    const all = processes();
    const ownCommandOf = (session: number): string | undefined => {
      const isShared = ordered.filter((server) => server.session === session).length > 1;
      return isShared ? undefined : shells.find((shell) => shell.session === session)?.command;
    };
    return ordered.map(({ pid, name, parent, session, listeners, startedMs }) => ({
      ...withoutTitle(withExecutable(invocationOf(pid), pid, name), ownCommandOf(session)),
      parent: this.ours.has(parent) ? undefined : invocationOf(parent),
      childPorts: this.portsOf(descendantsOf(pid, all)),
      feeder: isFed(pid, name, ownCommandOf(session)) ? ownCommandOf(session) : undefined,
      listeners,
      startedMs,
      listenedMs: this.listenedMs.get(pid)!,
      files: writableBy(pid).filter((link) => link.startsWith('/')),
    }));
  }

  private portsOf(pids: readonly number[]): readonly number[] {
    const servers = this.listening.filter(({ pid }) => pids.includes(pid));
    return servers.flatMap(({ listeners }) => listeners.map(({ port }) => port));
  }
}

/** A title such as `redis-server *:7001` overwrites the arguments in /proc, but a simple start command still has them. */
function withoutTitle(seen: Invocation, typed: string | undefined): Invocation {
  const [title = '', ...rest] = seen.words;
  if (typed === undefined || rest.join('') !== '') return seen;
  const { command, env } = orElse(() => parseCommand(typed), { command: [], env: {} });
  return title.startsWith(`${command[0]} `) ? { ...seen, words: command, env } : seen;
}

function descendantsOf(ancestor: number, all: readonly Process[]): readonly number[] {
  const children = all.filter(({ parent }) => parent === ancestor);
  return children.flatMap(({ pid }) => [pid, ...descendantsOf(pid, all)]);
}
