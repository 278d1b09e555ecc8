/** A demonstration, inside a worker that has namespaces of its own: runs the user's commands, and reports what they did. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  personPauseSeconds,
  type ClientRecord,
  type ClientSetting,
  type Conversation,
  type Demonstration,
  type DemonstrationRequest,
  type Server,
} from '../../contract/demonstration.ts';
import { Interrupted, ProgramError } from '../../contract/exit.ts';
import { lastExceptionIn } from '../nodeErrors.ts';
import { protocolAt } from '../portProtocol.ts';
import { counterpartsOf, sampleReplies, type Recording } from '../protocol/samples.ts';
import { returnsValue } from '../protocol/templates.ts';
import { startClient, type ClientEnd } from '../../targets/submission/clientProcess.ts';
import { replyOf } from '../../targets/submission/clientReply.ts';
import { plainText } from '../../targets/submission/protocol/patterns.ts';
import { joined, message, phrase, withCoded } from '../../contract/messages/index.ts';
import { Census } from './census.ts';
import { isRequest, staysConnected } from './pasted.ts';
import { Recorder, trackConnections } from './recorder.ts';
import { openSandbox } from './sandbox.ts';
import { describeCommand, Shell } from './shell.ts';

const pollMs = 100;
/** How long no port must open before the cluster counts as complete. A launcher may be sleeping between two nodes. */
const quietMs = { alone: 1500, withLauncher: 8000 };
const startMsMax = 120_000;
const clientMsMax = 30_000;
/** A client that is led to a follower may retry for ever. */
const sampleMsMax = 5000;
/** After this long, no further node is tried as the leader, and no further word as the key. */
const searchMsMax = 30_000;
/** A client may fail while the nodes elect a leader. */
const electionMs = 10_000;
/** Long enough for a timestamp in seconds to change. */
const betweenTakesMs = 1000;
/** A write may show only after the read that follows it. */
const searchRounds = 2;

/** Throws ProgramError if the cluster does not start, or Interrupted. */
export async function watch(given: DemonstrationRequest, signal: AbortSignal): Promise<Demonstration> {
  prepareNamespaces(given);
  if (given.client.length > 0 || given.start.some(isRequest)) trackConnections();
  const request = given.isSandboxed === true ? { ...given, prefix: await openSandbox(given) } : given;
  const census = new Census();
  const { shells, requests } = await startCluster(request, census, signal);
  const servers = census.servers(shells);
  const portless = shells
    .filter((shell) => !requests.has(shell))
    .filter((shell) => shell.isRunning || servers.every(({ listenedMs }) => listenedMs <= shell.startedMs))
    .filter((shell) => !census.listening.some(({ session }) => session === shell.session))
    .map(({ command }) => command);
  const recorded = await recordClient(request, servers, shells, signal);
  const setup = [...requests.values()].flat();
  // Last, since a request in the wrong protocol may crash a server.
  return { ...recorded, portless, setup, servers: await Promise.all(servers.map(withProtocols)) };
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

interface Started {
  readonly shells: readonly Shell[];
  /** The commands that only sent requests to the nodes. */
  readonly requests: ReadonlyMap<Shell, readonly Conversation[]>;
}

/** Each command starts once the one before it listens, has ended, or does nothing more. */
async function startCluster(
  request: DemonstrationRequest,
  census: Census,
  signal: AbortSignal,
): Promise<Started> {
  const { start, serversMin } = request;
  const shells: Shell[] = [];
  const requests = new Map<Shell, readonly Conversation[]>();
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
    if (request.isPaced && before > 0) await pause(1000 * personPauseSeconds, signal);
    const recorder = before > 0 && isRequest(command) ? new Recorder() : undefined;
    await recorder?.intercept(census.listening.flatMap(({ listeners }) => listeners));
    // In the background, its failure would go unseen.
    const shell = new Shell(command.replace(/(?<![&\\])&\s*$/, '').trimEnd(), request);
    shells.push(shell);
    if (recorder !== undefined) recorder.session = shell.session;
    await waitUntil((idleMs) => census.listening.length > before || isQuiet(idleMs));
    recorder?.release();
    const sent = recorder?.take() ?? [];
    if (sent.length > 0 && census.listening.length === before) requests.set(shell, sent);
    if (hasFailed()) break;
  }
  const isComplete = (): boolean => census.listening.length >= serversMin;
  await waitUntil((idleMs) => isQuiet(idleMs) && (isComplete() || census.pending.length === 0));
  if (isComplete() && !hasFailed()) return { shells, requests };
  throw startFailure(request, shells, census.listening.length);
}

/** `count` processes listen. */
function startFailure(
  { start, serversMin }: DemonstrationRequest,
  shells: readonly Shell[],
  count: number,
): ProgramError {
  const hasFailed = shells.some((shell) => shell.hasFailed);
  const lack =
    count === 0 ? message('demo.no-listener') : message('demo.few-listeners', { count, nodes: serversMin });
  const shown = hasFailed ? shells.filter((shell) => shell.hasFailed) : shells;
  const lines = [
    message('demo.failed', { why: hasFailed ? message('demo.command-failed') : lack }),
    ...shown.flatMap((shell) => shell.describe()).map((line) => phrase`  ${line}`),
    ...(hasFailed ? [] : [message('demo.pipe-answers', { command: start.at(-1)! })]),
    message('demo.confined'),
  ];
  return new ProgramError(withCoded({ kind: 'start', explanation: joined(lines, '\n') }));
}

/** Runs the client twice, which shows the fields that it generates, and then tries its requests with other keys. */
export async function recordClient(
  request: ClientSetting,
  servers: Recording['servers'],
  started: readonly Shell[],
  signal: AbortSignal,
): Promise<ClientRecord> {
  if (request.client.length === 0) return { takes: [], clientOutput: [], exceptions: [], samples: undefined };
  const recorder = new Recorder();
  await recorder.intercept(servers.flatMap(({ listeners }) => listeners));
  let ends: ClientEnd[] = [];
  let limitMs = clientMsMax;
  const record = async (commands: readonly string[]): Promise<readonly Conversation[]> => {
    ends = [];
    for (const command of commands) {
      ends.push(await followClient(command, request, recorder, signal, limitMs));
      // It is likely never to end, like a prompt that ignores the end of its input.
      if (ends.at(-1)!.code === null) limitMs = sampleMsMax;
    }
    return recorder.take();
  };
  const electedMs = performance.now() + electionMs;
  let first: readonly Conversation[];
  do {
    first = await record(request.client);
    await pause(betweenTakesMs, signal);
  } while (performance.now() < electedMs && ends.some(({ code }) => code) && !returnsValue(first));
  // A relay on the ports for peers could delay their heartbeats, and the leader would keep changing.
  const dialled = new Set(first.flatMap((each) => counterpartsOf(each, servers)));
  const others = servers.filter(({ listeners }) => !listeners.some((each) => dialled.has(each)));
  recorder.release();
  await recorder.intercept([...dialled, ...others.flatMap(({ listeners }) => listeners)]);
  if (await seekLeader(first, servers, recorder, () => record(request.client), signal)) {
    first = await record(request.client);
    await pause(betweenTakesMs, signal);
  }
  const takes = [first, await record(request.client)];
  const outputs = ends.map(({ output }) => plainText(output));
  const clientOutput = ends.flatMap(({ code }, at) =>
    describeCommand(request.client[at]!, code, outputs[at]!),
  );
  // Later ones may be due to requests that only Ordeal would send.
  const exceptions = started.flatMap(({ command, output }) => {
    const line = lastExceptionIn(output);
    return line === undefined ? [] : [{ command, line }];
  });
  const recording: Recording = {
    // A run starts them in a copy of the folder.
    commands: request.client.map((command) => command.replaceAll(request.folder, '.')),
    takes,
    servers,
    printed: outputs.join('\n'),
    async run(command, to) {
      recorder.detour = { to };
      const { code, output } = await followClient(command, request, recorder, signal, sampleMsMax);
      const conversations = recorder.take();
      const sent = conversations.map((each) => each.sent).join('');
      return { reply: code === null ? '' : replyOf(code, output, conversations), sent };
    },
  };
  const mayBeEarly = performance.now() < electedMs;
  const search = AbortSignal.any([signal, AbortSignal.timeout(searchMsMax)]);
  let samples = await sampleReplies(recording, search);
  if (mayBeEarly) samples ??= await sampleReplies(recording, search);
  return { takes, clientOutput, exceptions, samples };
}

/**
 * The node that led in the user's terminal may be a follower now. If the `first` run of the client read nothing back, this leads
 * it to each node in turn. Returns whether that helped, and if so leaves the detour in place.
 */
async function seekLeader(
  first: readonly Conversation[],
  servers: readonly Pick<Server, 'listeners'>[],
  recorder: Recorder,
  runClient: () => Promise<readonly Conversation[]>,
  signal: AbortSignal,
): Promise<boolean> {
  const [from] = first;
  if (from === undefined || returnsValue(first)) return false;
  const nodes = counterpartsOf(from, servers);
  const endMs = performance.now() + searchMsMax;
  for (let round = 0; round < searchRounds && nodes.length > 1; round++) {
    for (const to of nodes) {
      if (performance.now() > endMs) break;
      recorder.detour = { from, to };
      if (returnsValue(await runClient())) return true;
    }
    await pause(betweenTakesMs, signal);
  }
  recorder.detour = undefined;
  return false;
}

/** Records a command until it has ended, or has nothing more to say. */
async function followClient(
  command: string,
  place: ClientSetting,
  recorder: Recorder,
  signal: AbortSignal,
  limitMs: number,
): Promise<ClientEnd> {
  const client = await startClient(command, place, limitMs);
  recorder.session = client.id;
  const startMs = performance.now();
  while ((await Promise.race([client.ended, pause(pollMs, signal)])) === undefined) {
    const isIdle = recorder.repliedMs > startMs && performance.now() > recorder.repliedMs + quietMs.alone;
    if (isIdle && staysConnected(command)) client.kill();
  }
  return client.ended;
}

async function withProtocols(server: Server): Promise<Server> {
  if (server.listeners.length === 1) return server;
  const asked = server.listeners.map(async (each) => ({ ...each, protocol: await protocolAt(each) }));
  return { ...server, listeners: await Promise.all(asked) };
}
