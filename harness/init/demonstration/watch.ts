/** A demonstration, inside a worker that has namespaces of its own: runs the user's commands, and reports what they did. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  Conversation,
  Demonstration,
  DemonstrationRequest,
  Server,
} from '../../contract/demonstration.ts';
import { Interrupted, ProgramError } from '../../contract/exit.ts';
import { protocolAt } from '../protocol.ts';
import { joined, message, phrase, withCoded } from '../../contract/messages/index.ts';
import { Census } from './census.ts';
import { Recorder } from './recorder.ts';
import { Shell } from './shell.ts';

const pollMs = 100;
/** How long no port must open before the cluster counts as complete. A launcher may be sleeping between two nodes. */
const quietMs = { alone: 1500, withLauncher: 8000 };
const startMsMax = 120_000;
const clientMsMax = 30_000;
/** A client may fail while the nodes elect a leader. */
const electionMs = 10_000;
/** Long enough for a timestamp in seconds to change. */
const betweenTakesMs = 1000;

/** Throws ProgramError if the cluster does not start, or Interrupted. */
export async function watch(request: DemonstrationRequest, signal: AbortSignal): Promise<Demonstration> {
  prepareNamespaces(request);
  const census = new Census();
  const shells = await startCluster(request, census, signal);
  const servers = census.servers(shells);
  const portless = shells
    .filter((shell) => shell.isRunning || servers.every(({ listenedMs }) => listenedMs <= shell.startedMs))
    .filter((shell) => !census.listening.some(({ session }) => session === shell.session))
    .map(({ command }) => command);
  const recorded = await recordClient(request, servers, signal);
  // Last, since a request in the wrong protocol may crash a server.
  return { ...recorded, portless, servers: await Promise.all(servers.map(withProtocols)) };
}

function prepareNamespaces({ folder, copy, scratch }: DemonstrationRequest): void {
  // Launchers often begin with `pkill node`.
  process.title = 'ordeal';
  const hosts = join(scratch, 'hosts');
  writeFileSync(hosts, `127.0.0.1 localhost ${hostname()}\n`);
  execFileSync('mount', ['--bind', hosts, '/etc/hosts']);
  // Even a script with the folder's absolute path then changes only the copy.
  execFileSync('mount', ['--bind', copy, folder]);
  // curl would reach `localhost` at ::1, past the recorder.
  execFileSync('ip', ['-6', 'address', 'flush', 'dev', 'lo']);
}

async function pause(ms: number, signal: AbortSignal): Promise<void> {
  await sleep(ms);
  if (signal.aborted) throw new Interrupted(message('init.interrupted'));
}

/** Each command starts once the one before it listens, has ended, or does nothing more. */
async function startCluster(
  request: DemonstrationRequest,
  census: Census,
  signal: AbortSignal,
): Promise<readonly Shell[]> {
  const { start, serversMin } = request;
  const shells: Shell[] = [];
  const hasFailed = (): boolean => shells.some((shell) => shell.hasFailed);
  const waitUntil = async (isDone: (idleMs: number) => boolean): Promise<void> => {
    const startMs = performance.now();
    let activeMs = startMs;
    let wasBusy = false;
    do {
      const before = census.listening.flatMap(({ listeners }) => listeners).length;
      await pause(pollMs, signal);
      census.update();
      const isBusy = census.pending.some((each) => each.isBusy);
      const hasChanged = census.listening.flatMap(({ listeners }) => listeners).length !== before;
      if (hasChanged || (isBusy && wasBusy)) activeMs = performance.now();
      wasBusy = isBusy;
    } while (
      !isDone(performance.now() - activeMs) &&
      !hasFailed() &&
      performance.now() - startMs < startMsMax
    );
  };
  const isQuiet = (idleMs: number): boolean =>
    idleMs > (census.pending.length === 0 ? quietMs.alone : quietMs.withLauncher);
  for (const command of start) {
    const before = census.listening.length;
    // In the background, its failure would go unseen.
    shells.push(new Shell(command.replace(/(?<![&\\])&\s*$/, '').trimEnd(), 'pipe', request));
    await waitUntil((idleMs) => census.listening.length > before || isQuiet(idleMs));
    if (hasFailed()) break;
  }
  const isComplete = (): boolean => census.listening.length >= serversMin;
  await waitUntil((idleMs) => isQuiet(idleMs) && (isComplete() || census.pending.length === 0));
  if (isComplete() && !hasFailed()) return shells;
  const count = census.listening.length;
  const lack =
    count === 0 ? message('demo.no-listener') : message('demo.few-listeners', { count, nodes: serversMin });
  const shown = hasFailed() ? shells.filter((shell) => shell.hasFailed) : shells;
  const lines = [
    message('demo.failed', { why: hasFailed() ? message('demo.command-failed') : lack }),
    ...shown.flatMap((shell) => shell.describe()).map((line) => phrase`  ${line}`),
    ...(hasFailed() ? [] : [message('demo.pipe-answers', { command: start.at(-1)! })]),
    message('demo.confined'),
  ];
  throw new ProgramError(withCoded({ kind: 'start', explanation: joined(lines, '\n') }));
}

/** Runs the client twice, which shows the fields that it generates. */
async function recordClient(
  request: DemonstrationRequest,
  servers: readonly Server[],
  signal: AbortSignal,
): Promise<Pick<Demonstration, 'takes' | 'clientOutput'>> {
  if (request.client.length === 0) return { takes: [], clientOutput: [] };
  const recorder = new Recorder();
  await recorder.intercept(servers.flatMap(({ listeners }) => listeners));
  const takes: (readonly Conversation[])[] = [];
  const electedMs = performance.now() + electionMs;
  for (;;) {
    const shells: Shell[] = [];
    for (const command of request.client) {
      const shell = new Shell(command, 'ignore', request);
      shells.push(shell);
      recorder.session = shell.session;
      const endMs = performance.now() + clientMsMax;
      while (shell.isRunning && performance.now() < endMs) await pause(pollMs, signal);
    }
    const take = recorder.take();
    const mayBeEarly = takes.length === 0 && performance.now() < electedMs;
    if (!mayBeEarly || !shells.some((shell) => shell.hasFailed)) takes.push(take);
    if (takes.length === 2) return { takes, clientOutput: shells.flatMap((shell) => shell.describe()) };
    await pause(betweenTakesMs, signal);
  }
}

async function withProtocols(server: Server): Promise<Server> {
  if (server.listeners.length === 1) return server;
  const asked = server.listeners.map(async (listener) => ({
    ...listener,
    protocol: await protocolAt(listener),
  }));
  return { ...server, listeners: await Promise.all(asked) };
}
