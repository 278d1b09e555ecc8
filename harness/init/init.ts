/** `ordeal init`: tries a draft of submission.json, and writes what the trial confirmed. */
import { lstatSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { JsonObject } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import { Interrupted, ProgramError, UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { Manifest } from '../contract/submission.ts';
import { formatJson } from '../run/preflight/problem.ts';
import { whyNoNamespaces } from '../runtime/netns/machine.ts';
import { manifestName } from '../targets/submission/manifestFile.ts';
import { adapterTemplate } from './adapterTemplate.ts';
import { candidatesIn } from './candidates.ts';
import { claimNotes } from './claims.ts';
import { conclude, type Conclusion } from './conclusion.ts';
import type { Draft } from './draft.ts';
import { grpcServicesIn } from './grpc.ts';
import { copyProgram, Project } from './project.ts';
import { simulationNotes } from './simulation.ts';
import type { Findings } from '../contract/initTrial.ts';
import { inEnglish } from '../contract/messages/index.ts';
import { askWorker, runInWorker } from '../engine/worker.ts';

export interface InitResult extends Conclusion {
  /** The name of the adapter to fill in. */
  readonly adapter?: string;
}

/** Each run reveals the first mistake of each operation: its route, then its body or its result. */
const runsMax = 6;
const stepsShownMax = 8;

/** The path of the file to write. Throws UsageError. */
export function manifestToCreate(folder: string, isForced: boolean): string {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`${resolve(folder)} is not a folder`);
  const file = resolve(folder, manifestName);
  if (lstatSync(file, { throwIfNoEntry: false }) !== undefined && !isForced)
    throw new UsageError(`${file} exists already. Use --force to replace it`);
  return file;
}

/** Writes the manifest whatever the trial shows, but without any field that it did not confirm. Throws Interrupted. */
export async function tryAndWrite(folder: string, draft: Draft, signal: AbortSignal): Promise<InitResult> {
  const conclusion = await tryDraft(folder, draft, signal);
  if (signal.aborted) throw new Interrupted('interrupted; nothing was written');
  const { manifest, gap } = conclusion;
  const adapter = gap && writeAdapter(folder, adapterTemplate(gap, manifest.model === 'crdt'));
  writeManifest(join(folder, manifestName), { ...manifest, ...(adapter && { client: adapter }) });
  const notes = [
    ...conclusion.notes,
    ...(conclusion.failure === undefined ? simulationNotes(folder, manifest) : []),
  ];
  return { ...conclusion, notes, ...(adapter && { adapter }) };
}

function writeManifest(file: string, manifest: Manifest): void {
  // It may be a link to another of the user's files.
  rmSync(file, { force: true });
  writeFileSync(file, `${formatJson(manifest as unknown as JsonObject)}\n`);
}

/** Takes the first name that is free, or that has this text already. */
function writeAdapter(folder: string, text: string): string {
  for (let number = 1; ; number++) {
    const name = number === 1 ? 'adapter.mjs' : `adapter-${number}.mjs`;
    const file = join(folder, name);
    if (lstatSync(file, { throwIfNoEntry: false }) === undefined) writeFileSync(file, text, { flag: 'wx' });
    if (
      orElse(
        () => statSync(file).size === Buffer.byteLength(text) && readFileSync(file, 'utf8') === text,
        false,
      )
    )
      return name;
  }
}

/** The settings of a trial, which runs on a copy of the program. */
type TrialSettings = RunSettings & {
  readonly submission: string;
  readonly manifest: string;
  readonly out: string;
};

async function tryDraft(folder: string, draft: Draft, signal: AbortSignal): Promise<Conclusion> {
  const { manifest, unmappable } = draft;
  if (unmappable !== undefined) return { manifest, notes: [], failure: unmappable, gap: 'operations' };
  const why = whyNoNamespaces();
  if (why !== null && manifest.hosts !== undefined)
    return {
      manifest,
      notes: [],
      failure: `the program was not tried, because only namespaces keep it from other hosts, and ${inEnglish(why)}`,
    };
  const scratch = mkdtempSync(join(tmpdir(), 'ordeal-init-'));
  const out = join(scratch, 'trial');
  let keepsLogs = false;
  try {
    mkdirSync(out);
    const settings = {
      submission: copyProgram(folder, scratch),
      manifest: join(scratch, 'program', manifestName),
      out,
      ...(why === null && { network: 'netns' }),
    };
    const { notes, ...conclusion } = await tryIn(settings, draft, signal);
    keepsLogs = conclusion.failure !== undefined && !signal.aborted;
    const unconfined = why === null ? [] : [`the trial could reach other hosts, because ${inEnglish(why)}`];
    return {
      ...conclusion,
      notes: [...notes, ...unconfined, ...(keepsLogs ? [`the logs of the trial are in ${out}`] : [])],
    };
  } finally {
    if (!keepsLogs) rmSync(scratch, { recursive: true, force: true });
  }
}

async function tryIn(settings: TrialSettings, draft: Draft, signal: AbortSignal): Promise<Conclusion> {
  const { manifest, sources, steps } = draft;
  if (manifest.model === 'crdt') {
    const conclusion = await followSuggestions(settings, manifest, signal);
    return { ...conclusion, notes: [...conclusion.notes, ...claimNotes(conclusion.manifest, false)] };
  }
  writeManifest(settings.manifest, manifest);
  const { build, inMemory } = draft.settings;
  const trial = {
    folder: settings.out,
    candidates: draft.candidates ?? candidatesIn(sources),
    mayDownload: build !== undefined,
    kills: inMemory === undefined,
  };
  try {
    const findings = (await askWorker({ ...settings, faults: 'none' }, { signal }, trial)) as Findings;
    const isGrpc = findings.kind === 'unmapped' && findings.speaksGrpc;
    if (isGrpc) return await tryGrpc(settings, draft, signal);
    const conclusion = conclude(draft, findings);
    if (findings.kind === 'mapped' || manifest.proxy === undefined || manifest.clients !== undefined)
      return conclusion;
    // The proxy may be a controller that clients do not talk to.
    const out = join(settings.out, 'direct');
    const direct = await tryIn(
      { ...settings, out },
      { ...draft, manifest: { ...manifest, clients: 'nodes' } },
      signal,
    );
    return direct.failure === undefined ? direct : conclusion;
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    const skipped = [
      'init does not execute the RUN steps of a Dockerfile. Install what the program needs, or pass --build:',
      ...steps.slice(0, stepsShownMax).map((step) => step.replaceAll(/\s+/g, ' ').slice(0, 150)),
    ];
    return {
      manifest,
      notes: [],
      failure: [error.message, ...(steps.length > 0 ? [skipped.join('\n  ')] : [])].join('\n'),
    };
  }
}

/** Tries each service of the program's .proto files that seems to have a write and a read. */
async function tryGrpc(settings: TrialSettings, draft: Draft, signal: AbortSignal): Promise<Conclusion> {
  const services = grpcServicesIn(new Project(settings.submission));
  if (services.length === 0) {
    const conclusion = await followSuggestions(settings, { ...draft.manifest, transport: 'grpc' }, signal);
    const note = 'the program speaks gRPC, and was tried with the service of kv.proto';
    const claim = claimNotes(conclusion.manifest, draft.settings.model === undefined);
    return { ...conclusion, notes: [note, ...conclusion.notes, ...claim] };
  }
  const refusals: string[] = [];
  for (const [at, { proto, operations }] of services.entries()) {
    if (operations === undefined) continue;
    const manifest = { ...draft.manifest, proto, api: { operations } };
    const out = join(settings.out, `service-${at + 1}`);
    const conclusion = await tryIn(
      { ...settings, out },
      { ...draft, manifest, candidates: { writes: [], reads: [] } },
      signal,
    );
    if (conclusion.gap !== 'operations')
      return { ...conclusion, notes: [`the program speaks gRPC, as in ${proto}`, ...conclusion.notes] };
    refusals.push(conclusion.failure!);
  }
  const lines = [
    'the program speaks gRPC, but none of its methods was seen to write a key and a value:',
    ...services.flatMap(({ proto, methods }) => methods.map((method) => `${proto}: ${method}`)),
  ];
  const manifest = { ...draft.manifest, proto: services[0]!.proto };
  return { manifest, notes: refusals, failure: lines.join('\n  '), gap: 'calls' };
}

/** Counters and kv.proto have no routes for keys. They get the changes that make a directed test pass. */
async function followSuggestions(
  settings: TrialSettings,
  draft: Manifest,
  signal: AbortSignal,
): Promise<Conclusion> {
  const test = draft.model === 'crdt' ? 'count-and-read' : 'write-and-read';
  const tried = new Set<string>();
  for (let manifest = draft; ;) {
    tried.add(JSON.stringify(manifest));
    writeManifest(settings.manifest, manifest);
    const { problem, valid, reasons, warnings } = await runInWorker({ ...settings, test }, { signal });
    if (problem === undefined && valid === true) return { manifest, notes: warnings };
    manifest = { ...manifest, ...problem?.suggestion };
    if (!tried.has(JSON.stringify(manifest)) && tried.size < runsMax) continue;
    const failure = problem?.explanation ?? [...reasons, ...warnings].join('\n  ');
    const hasStarted = problem?.kind !== 'build' && problem?.kind !== 'start';
    return { manifest: draft, notes: [], failure, ...(hasStarted && { gap: 'operations' }) };
  }
}
