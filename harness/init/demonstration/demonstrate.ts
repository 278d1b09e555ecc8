/** Drafts a manifest from a demonstration: the user's own commands, run on a copy of the folder and in namespaces. */
import { realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ClientRecord, Demonstration, Listener } from '../../contract/demonstration.ts';
import { ProgramError, UsageError } from '../../contract/exit.ts';
import { replyFacts, type SetupRequest } from '../../contract/protocol.ts';
import type { Manifest } from '../../contract/submission.ts';
import { askWorker } from '../../engine/worker.ts';
import { isolatedCommand } from '../../runtime/netns/isolation.ts';
import { whyNoNamespaces } from '../../runtime/netns/machine.ts';
import { systemPath } from '../../runtime/netns/systemPath.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { build, packagesFor } from '../../targets/submission/build.ts';
import { sourcesIn } from '../../targets/submission/sources.ts';
import { copyFolder } from '../../targets/submission/workingCopies.ts';
import { buildCommand, checked, manifestOf, withProposal, type Draft, type InitSettings } from '../draft.ts';
import { copyProgram } from '../project.ts';
import { http2Preface } from '../portProtocol.ts';
import { builtInApis, updateRouteOf } from '../builtInApis.ts';
import { joined, message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { isHttp } from '../../targets/submission/protocol/socket.ts';
import { patternOf, propose } from '../protocol/proposals.ts';
import { returnsValue, withoutFraming } from '../protocol/templates.ts';
import { layoutOf } from './cluster.ts';
import { fixedFilesOf, launchOf, type Stage } from './launch.ts';
import { isRequest, joins, paced, withContext } from './pasted.ts';
import { usageIn } from './requests.ts';

const conversationsShown = 4;

/** Throws UsageError, ProgramError or Interrupted. */
export async function demonstratedDraft(
  folder: string,
  settings: InitSettings,
  signal: AbortSignal,
): Promise<Draft> {
  const { start = [], model } = settings;
  const why = whyNoNamespaces();
  if (why !== null) throw new UsageError(message('demo.no-namespaces', { why }));
  // A misspelt model is reported before anything runs.
  if (model !== undefined) checked({ name: 'program', model, run: ['true'] });
  const later = withContext(start).slice(1);
  const isPaced = later.some((command) => isRequest(command) || joins.test(command));
  try {
    return await demonstrate(folder, settings, isPaced, signal);
  } catch (error) {
    // A node may exit if the one before it is not ready for it.
    const hasNotStarted = error instanceof ProgramError && error.problem.kind === 'start';
    if (!hasNotStarted || isPaced || later.length === 0) throw error;
    return demonstrate(folder, settings, true, signal);
  }
}

function demonstrate(
  folder: string,
  settings: InitSettings,
  isPaced: boolean,
  signal: AbortSignal,
): Promise<Draft> {
  const { nodes = 1 } = settings;
  const [start, client] = [withContext(settings.start ?? []), withContext(settings.client ?? [])];
  return withTemporaryFolder('ordeal-init-', async (scratch) => {
    const stage = await stageIn(scratch, realpathSync(folder), settings, signal);
    const isolation = { wrap: isolatedCommand, serve: () => undefined };
    const request = {
      ...stage,
      scratch,
      start,
      client,
      serversMin: nodes,
      isSandboxed: settings.description !== undefined,
      isPaced,
    };
    const seen = await askWorker({}, { signal, isolation, env: { PATH: systemPath() } }, request);
    const draft = draftFrom(seen as Demonstration, stage, settings);
    const wroteAtNode = client.length > 0 && draft.manifest.proxy === undefined;
    const led = wroteAtNode ? draftFrom(seen as Demonstration, stage, settings, true) : draft;
    const isReordered = !isDeepStrictEqual(led.manifest.processes, draft.manifest.processes);
    return {
      ...draft,
      manifest: paced(draft.manifest, isPaced),
      ...(isReordered && { reordered: { ...led, manifest: paced(led.manifest, isPaced) } }),
    };
  });
}

async function stageIn(
  scratch: string,
  folder: string,
  settings: InitSettings,
  signal: AbortSignal,
): Promise<Stage> {
  const isSandboxed = settings.description !== undefined;
  let built = folder;
  if (settings.build !== undefined) {
    const manifest = { name: basename(folder), build: buildCommand(settings.build) };
    const submission = { folder: copyProgram(folder, scratch), manifest };
    built = await build({ submission, folder: join(scratch, 'run'), isSandboxed, signal });
  }
  const copy = join(scratch, 'copy');
  copyFolder(built, copy, [scratch, join(built, 'runs')], undefined, { keepsLinks: isSandboxed });
  return { folder, built, copy, env: environmentIn(scratch, isSandboxed), startedMs: Date.now() };
}

/** As in a run, so that whatever else a process has is known to come from the commands. */
export function environmentIn(scratch: string, isSandboxed: boolean): Stage['env'] {
  return {
    ...packagesFor(isSandboxed ? 'sandboxed node' : 'node'),
    PATH: process.env['PATH'] ?? '',
    HOME: isSandboxed ? '/var/tmp' : homedir(),
    PYTHONUNBUFFERED: '1',
    // The user's own daemons would start processes outside the namespaces, and keep them running.
    DOCKER_HOST: `unix://${scratch}/no-docker`,
    TMUX_TMPDIR: scratch,
    PM2_HOME: join(scratch, 'pm2'),
  };
}

function draftFrom(seen: Demonstration, stage: Stage, settings: InitSettings, entranceLeads = false): Draft {
  const { servers, portless } = seen;
  const members = servers.map((server) => ({
    ...server,
    ...launchOf(server, stage),
    // A run starts it in a copy of the folder.
    feeder: server.feeder?.replaceAll(stage.folder, '.'),
  }));
  const layout = layoutOf(members, entranceOf(seen), entranceLeads);
  const setup = setupOf(seen, layout.fields);
  const repeated = setup.filter(({ to }) => to > 0);
  const sources = sourcesIn(stage.folder);
  const fixedFiles = new Set(servers.flatMap((server) => fixedFilesOf(server, stage)));
  const manifest = manifestOf(stage.folder, layout, sources, settings);
  return withClient(seen, {
    manifest: { ...manifest, ...(repeated.length > 0 && { protocol: { setup: repeated } }) },
    settings,
    sources,
    otherPorts: layout.otherPorts ?? [],
    notes: [
      ...layout.notes,
      ...setup.map((each) =>
        message(each.to > 0 ? 'demo.setup' : 'demo.setup-left-out', {
          request: excerpt(each.send.split(' HTTP/1')[0]!),
        }),
      ),
      ...portless.map((command) => message('demo.portless', { command })),
      ...portless.slice(0, 1).map((command) => message('demo.pipe-answers', { command })),
      ...[...fixedFiles].map((file) => message('demo.fixed-file', { file })),
    ],
  });
}

/** Where the client wrote. */
export function entranceOf({ takes, samples }: ClientRecord): Listener | undefined {
  return usageIn(takes)?.entrance ?? samples?.entrance ?? takes.flat()[0];
}

/** Adds what the client's commands have shown. Throws UsageError or ProgramError. */
export function withClient(seen: ClientRecord, draft: Draft): Draft {
  const { takes, samples } = seen;
  const { settings } = draft;
  const usage = usageIn(takes);
  const shown = {
    ...draft,
    candidates: usage?.candidates,
    proposal: samples && propose(samples, settings),
    unmappable:
      (usage ?? samples) === undefined && takes.length > 0 ? whyUnmappable(seen, settings) : undefined,
    notes: [...draft.notes, ...(usage?.notes ?? [])],
  };
  // A mapping can do more, so it is tried first.
  const mayMap = usage !== undefined || takes.flat().some(({ sent }) => sent.startsWith(http2Preface));
  return mayMap && replyFacts.every((name) => settings[name] === undefined) ? shown : withProposal(shown);
}

/** `to` is 0 if a request cannot be repeated: it did not go to the port for clients, or would be rejected again. */
function setupOf(
  { setup }: Demonstration,
  { hosts = [], ports = [] }: Pick<Manifest, 'hosts' | 'ports'>,
): readonly SetupRequest[] {
  return setup.flatMap(({ host, port, sent: all, turns = [], halfCloses = false }) => {
    if (all.startsWith(http2Preface)) return [{ to: 0, send: all }];
    const to = 1 + ports.findIndex((each, at) => each === port && hosts[at] === host);
    const requests = turns.filter((turn) => turn.sent !== '');
    return requests.map(({ sent, received }) => ({
      to: isHttp(sent) && !/^\S+ [25]/.test(received) ? 0 : to,
      send: withoutFraming(sent),
      until: isHttp(sent) ? '(?<![^])2' : patternOf([received.split(/\r?\n/, 1)[0]!]).pattern,
      ...(halfCloses && { halfCloses }),
    }));
  });
}

function excerpt(bytes: string): string {
  return JSON.stringify(bytes.slice(0, 100));
}

/** Undefined if the trial has another way to a mapping. Throws ProgramError if other client commands would help. */
function whyUnmappable(seen: ClientRecord, { model }: InitSettings): Phrase | undefined {
  const { takes, clientOutput, exceptions } = seen;
  const conversations = takes.at(-1)!.filter(({ sent }) => sent !== '');
  if (model === 'crdt' || conversations.some(({ sent }) => sent.startsWith(http2Preface))) return undefined;
  const isBuiltIn = (sent: string): boolean =>
    builtInApis.some((api) => sent.startsWith(`${updateRouteOf(api)} `));
  if (conversations.some(({ sent }) => isBuiltIn(sent))) return undefined;
  const foreign = conversations.filter(({ sent }) => !isHttp(sent));
  const printed = exceptions.map(({ command, line }) => message('init.printed', { node: command, line }));
  // A server that throws usually just closes the connection. No adapter would get further.
  const hasThrown =
    printed.length > 0 && foreign.some(({ received }) => received === '') && !returnsValue(conversations);
  if (foreign.length > 0 && !hasThrown) {
    const lines = foreign
      .slice(0, conversationsShown)
      .map(({ sent, received }) => `${excerpt(sent)} → ${excerpt(received)}`);
    return joined([message('demo.other-protocol'), ...lines, ...printed, ...clientOutput], '\n  ');
  }
  const lack = message(conversations.length === 0 ? 'demo.no-server' : 'demo.no-pair');
  const why = hasThrown ? message('demo.server-threw') : lack;
  const explanation = joined([message('demo.failed', { why }), ...printed, ...clientOutput], '\n  ');
  throw new ProgramError(withCoded({ kind: 'api', explanation }));
}
