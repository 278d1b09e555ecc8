/** Drafts a manifest from a demonstration: the user's own commands, run on a copy of the folder and in namespaces. */
import { realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import type { Demonstration } from '../../contract/demonstration.ts';
import { ProgramError, UsageError } from '../../contract/exit.ts';
import { askWorker } from '../../engine/worker.ts';
import { isolatedCommand } from '../../runtime/netns/isolation.ts';
import { whyNoNamespaces } from '../../runtime/netns/machine.ts';
import { systemPath } from '../../runtime/netns/systemPath.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { build, packagesFor } from '../../targets/submission/build.ts';
import { sourcesIn } from '../../targets/submission/sources.ts';
import { copyFolder } from '../../targets/submission/workingCopies.ts';
import { buildCommand, draftManifest, manifestOf, type Draft, type InitSettings } from '../draft.ts';
import { copyProgram } from '../project.ts';
import { http2Preface } from '../protocol.ts';
import { builtInApis, updateRouteOf } from '../builtInApis.ts';
import { joined, message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { layoutOf } from './cluster.ts';
import { fixedFilesOf, launchOf, type Stage } from './launch.ts';
import { usageIn } from './requests.ts';

const conversationsShown = 4;

/** Throws UsageError, ProgramError or Interrupted. */
export async function demonstratedDraft(
  folder: string,
  settings: InitSettings,
  signal: AbortSignal,
): Promise<Draft> {
  const { start = [], client = [], nodes = 1, model } = settings;
  const why = whyNoNamespaces();
  if (why !== null) throw new UsageError(message('demo.no-namespaces', { why }));
  // A misspelt model is reported before anything runs.
  if (model !== undefined) draftManifest(folder, { model, run: 'true' });
  return withTemporaryFolder('ordeal-init-', async (scratch) => {
    const stage = await stageIn(scratch, realpathSync(folder), settings, signal);
    const isolation = { wrap: isolatedCommand, serve: () => undefined };
    const request = { ...stage, scratch, start, client, serversMin: nodes };
    const seen = await askWorker({}, { signal, isolation, env: { PATH: systemPath() } }, request);
    return draftFrom(seen as Demonstration, stage, settings);
  });
}

async function stageIn(
  scratch: string,
  folder: string,
  settings: InitSettings,
  signal: AbortSignal,
): Promise<Stage> {
  let built = folder;
  if (settings.build !== undefined) {
    const manifest = { name: basename(folder), build: buildCommand(settings.build) };
    const submission = { folder: copyProgram(folder, scratch), manifest };
    built = await build({ submission, folder: join(scratch, 'run'), signal });
  }
  const copy = join(scratch, 'copy');
  copyFolder(built, copy, [scratch, join(built, 'runs')]);
  // As in a run, so that whatever else a process has is known to come from the commands.
  const env = {
    ...packagesFor('node'),
    PATH: process.env['PATH'] ?? '',
    HOME: homedir(),
    PYTHONUNBUFFERED: '1',
    // The user's own daemons would start processes outside the namespaces, and keep them running.
    DOCKER_HOST: `unix://${scratch}/no-docker`,
    TMUX_TMPDIR: scratch,
    PM2_HOME: join(scratch, 'pm2'),
  };
  return { folder, built, copy, env, startedMs: Date.now() };
}

function draftFrom(seen: Demonstration, stage: Stage, settings: InitSettings): Draft {
  const { servers, takes, portless } = seen;
  const usage = usageIn(takes);
  const members = servers.map((server) => ({
    ...server,
    ...launchOf(server, stage),
    // A run starts it in a copy of the folder.
    feeder: server.feeder?.replaceAll(stage.folder, '.'),
  }));
  const layout = layoutOf(members, usage?.entrance ?? takes.flat()[0]);
  const sources = sourcesIn(stage.folder);
  const fixedFiles = new Set(servers.flatMap((server) => fixedFilesOf(server, stage)));
  return {
    manifest: manifestOf(stage.folder, layout, sources, settings),
    settings,
    sources,
    candidates: usage?.candidates,
    unmappable: usage === undefined && takes.length > 0 ? whyUnmappable(seen, settings) : undefined,
    steps: [],
    notes: [
      ...layout.notes,
      ...portless.map((command) => message('demo.portless', { command })),
      ...portless.slice(0, 1).map((command) => message('demo.pipe-answers', { command })),
      ...[...fixedFiles].map((file) => message('demo.fixed-file', { file })),
      ...(usage?.notes ?? []),
    ],
  };
}

/** Undefined if the trial has another way to a mapping. Throws ProgramError if other client commands would help. */
function whyUnmappable({ takes, clientOutput }: Demonstration, { model }: InitSettings): Phrase | undefined {
  const conversations = takes.at(-1)!.filter(({ sent }) => sent !== '');
  if (model === 'crdt' || conversations.some(({ sent }) => sent.startsWith(http2Preface))) return undefined;
  const isBuiltIn = (sent: string): boolean =>
    builtInApis.some((api) => sent.startsWith(`${updateRouteOf(api)} `));
  if (conversations.some(({ sent }) => isBuiltIn(sent))) return undefined;
  const foreign = conversations.filter(({ sent }) => !/^[A-Z]+ \S+ HTTP\/1/.test(sent));
  if (foreign.length > 0) {
    const excerpt = (bytes: string): string => JSON.stringify(bytes.slice(0, 100));
    const lines = foreign
      .slice(0, conversationsShown)
      .map(({ sent, received }) => `${excerpt(sent)} → ${excerpt(received)}`);
    return joined([message('demo.other-protocol'), ...lines], '\n  ');
  }
  const why = message(conversations.length === 0 ? 'demo.no-server' : 'demo.no-pair');
  const explanation = joined([message('demo.failed', { why }), ...clientOutput], '\n  ');
  throw new ProgramError(withCoded({ kind: 'api', explanation }));
}
