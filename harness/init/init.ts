/** `ordeal init`: tries a draft of submission.json, and writes what the trial confirmed. */
import { lstatSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { JsonObject } from '../base/json.ts';
import { Interrupted, ProgramError, UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { Manifest } from '../contract/submission.ts';
import { formatJson } from '../run/preflight/problem.ts';
import { whyNoNamespaces } from '../runtime/netns/machine.ts';
import { manifestName } from '../targets/submission/manifestFile.ts';
import type { Language } from '../contract/language.ts';
import {
  joined,
  message,
  phraseOf,
  phraseOfError,
  phrasesOf,
  type Phrase,
} from '../contract/messages/index.ts';
import { builtInsFor, updateRouteOf, withBuiltIn } from './builtInApis.ts';
import { nextAttempt, progressOf } from './attempts.ts';
import { candidatesIn } from './candidates.ts';
import { claimNotes } from './claims.ts';
import { claimOf, conclude, durabilityNotes, type Conclusion } from './conclusion.ts';
import type { Draft } from './draft.ts';
import { hasAdapter, isUneditedDraft, markedAsDraft } from './earlierAttempt.ts';
import { grpcServicesIn } from './grpc.ts';
import { nodeErrorsIn } from './nodeErrors.ts';
import { copyProgram, Project } from './project.ts';
import { isTakeoverOpen } from './takeoverFields.ts';
import { simulationNotes } from './simulation.ts';
import type { BuiltInApi, Findings, Recognised, Restarted, Searched } from '../contract/initTrial.ts';
import { askWorker, runInWorker } from '../engine/worker.ts';

/** Each run reveals the first mistake of each operation: its route, then its body or its result. */
const runsMax = 6;
const stepsShownMax = 8;

/** The path of the file to write. Throws UsageError. */
export function manifestToCreate(folder: string, isForced: boolean): string {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(message('init.not-a-folder', { folder: resolve(folder) }));
  const file = resolve(folder, manifestName);
  if (lstatSync(file, { throwIfNoEntry: false }) !== undefined && !isForced && !isUneditedDraft(file))
    throw new UsageError(message(hasAdapter(file) ? 'init.exists-with-adapter' : 'init.exists', { file }));
  return file;
}

/** Writes the manifest whatever the trial shows, but without any field that it did not confirm. Throws Interrupted. */
export async function tryAndWrite(
  folder: string,
  draft: Draft,
  language: Language,
  signal: AbortSignal,
): Promise<Conclusion> {
  const conclusion = await tryDraft(folder, draft, signal);
  if (signal.aborted) throw new Interrupted(message('init.interrupted'));
  const { gap, manifest } = conclusion;
  const { description } = draft.settings;
  const file = description?.file ?? join(folder, manifestName);
  if (conclusion.failure === undefined) writeManifest(file, manifest);
  // A resumed manifest may hold the user's edits, so it must not become a draft.
  else if (draft.isResumed !== true)
    writeManifest(file, markedAsDraft(manifest, draft.settings.model === undefined));
  const { startPauseSeconds: seconds } = manifest;
  const notes = [
    ...(seconds === undefined ? [] : [message('init.paced', { seconds })]),
    ...conclusion.notes,
    ...(description === undefined && (conclusion.failure === undefined || gap === 'setup')
      ? claimNotes(manifest, draft.settings.model === undefined, language)
      : []),
    ...(conclusion.failure === undefined ? simulationNotes(folder, manifest) : []),
  ];
  return { ...conclusion, notes };
}

export function writeManifest(file: string, manifest: Manifest): void {
  // It may be a link to another of the user's files.
  rmSync(file, { force: true });
  writeFileSync(file, `${formatJson(manifest as unknown as JsonObject)}\n`);
}

/** The settings of a trial, which runs on a copy of the program. */
type TrialSettings = RunSettings & {
  readonly submission: string;
  readonly manifest: string;
  readonly out: string;
};

/** A further trial keeps its logs apart. */
function inSubfolder(settings: TrialSettings, name: string): TrialSettings {
  return { ...settings, out: join(settings.out, name) };
}

async function tryDraft(folder: string, draft: Draft, signal: AbortSignal): Promise<Conclusion> {
  const { manifest, unmappable } = draft;
  if (unmappable !== undefined) return { manifest, notes: [], failure: unmappable, gap: 'operations' };
  const why = whyNoNamespaces();
  if (why !== null && manifest.hosts !== undefined)
    return {
      manifest,
      notes: [],
      failure: message('init.not-tried', { why }),
    };
  const scratch = mkdtempSync(join(tmpdir(), 'ordeal-init-'));
  const out = join(scratch, 'trial');
  let keepsLogs = false;
  try {
    mkdirSync(out);
    const { description } = draft.settings;
    const settings = {
      submission: copyProgram(folder, scratch),
      manifest: join(scratch, 'program', manifestName),
      out,
      ...(why === null && { network: 'netns' }),
      ...(description && { sandbox: true, manifest: join(description.trialFolder, manifestName) }),
    };
    const { notes, ...conclusion } = await tryAttempts(settings, draft, signal);
    keepsLogs = conclusion.failure !== undefined && conclusion.unsure === undefined && !signal.aborted;
    const unconfined = why === null ? [] : [message('init.unconfined', { why })];
    return {
      ...conclusion,
      notes: [...notes, ...unconfined, ...(keepsLogs ? [message('init.logs', { folder: out })] : [])],
    };
  } finally {
    if (!keepsLogs) rmSync(scratch, { recursive: true, force: true });
  }
}

/** Returns the first of the attempts that got furthest. */
async function tryAttempts(settings: TrialSettings, draft: Draft, signal: AbortSignal): Promise<Conclusion> {
  const { manifest, facts = [] } = draft;
  const unsure = facts.filter(({ name, isSure }) => !isSure && name !== 'missing');
  if (unsure.length > 0) return { manifest, notes: [], failure: message('init.unsure'), facts, unsure };
  const tried = { ...(await tryIn(settings, draft, signal)), facts };
  const next = signal.aborted ? undefined : nextAttempt(draft, tried);
  if (next === undefined) return tried;
  const again = await tryAttempts(inSubfolder(settings, 'again'), next, signal);
  if (progressOf(again) <= progressOf(tried)) return tried;
  // The nodes have other numbers than those that were printed.
  return next === draft.reordered ? { ...again, notes: [...next.notes, ...again.notes] } : again;
}

/** Adds to a failure what the nodes printed, and what else the user can show. */
function explained(conclusion: Conclusion, draft: Draft, findings: Searched, out: string): Conclusion {
  if (conclusion.failure === undefined) return conclusion;
  const errors = nodeErrorsIn(out);
  const isUnmapped = findings.kind === 'unmapped' && findings.step !== 'overwrite';
  const ports = (draft.otherPorts ?? []).flat().filter((port) => !draft.manifest.ports?.includes(port));
  const lacksClient = draft.isResumed !== true && (draft.settings.client ?? []).length === 0;
  const notes = [
    ...errors.map(({ node, line }) => message('init.printed', { node, line })),
    ...(isUnmapped && ports.length > 0 ? [message('init.other-ports', { ports: ports.join(', ') })] : []),
    ...(isUnmapped && lacksClient ? [message('init.show-client')] : []),
  ];
  return { ...conclusion, notes: [...notes, ...conclusion.notes] };
}

async function findingsOf(
  settings: TrialSettings,
  draft: Draft,
  signal: AbortSignal,
  only?: 'restart',
): Promise<Findings> {
  writeManifest(settings.manifest, draft.manifest);
  const trial = {
    folder: settings.out,
    candidates: draft.candidates ?? candidatesIn(draft.sources),
    builtIns: builtInsFor(draft),
    mayDownload: draft.settings.build !== undefined || draft.isResumed === true,
    kills: draft.settings.inMemory === undefined,
    cuts: isTakeoverOpen(draft),
    only,
  };
  return (await askWorker({ ...settings, faults: 'none' }, { signal }, trial)) as Findings;
}

async function tryIn(settings: TrialSettings, draft: Draft, signal: AbortSignal): Promise<Conclusion> {
  const { manifest, steps = [] } = draft;
  try {
    if (manifest.model === 'crdt') return await tryWithoutSearch(settings, draft, signal);
    const findings = (await findingsOf(settings, draft, signal)) as Recognised | Searched;
    if (findings.kind === 'recognised') return await tryBuiltIn(settings, draft, findings.api, signal);
    const isGrpc = findings.kind === 'unmapped' && findings.speaksGrpc;
    if (isGrpc) return await tryGrpc(settings, draft, signal);
    const conclusion = explained(conclude(draft, findings), draft, findings, settings.out);
    if (findings.kind === 'mapped' || manifest.proxy === undefined || manifest.clients !== undefined)
      return conclusion;
    // The proxy may be a controller that clients do not talk to.
    const atNodes: Draft = { ...draft, manifest: { ...manifest, clients: 'nodes' } };
    const direct = await tryIn(inSubfolder(settings, 'direct'), atNodes, signal);
    return direct.failure === undefined ? direct : conclusion;
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    const skipped = [
      message('init.run-steps'),
      ...steps.slice(0, stepsShownMax).map((step) => step.replaceAll(/\s+/g, ' ').slice(0, 150)),
    ];
    return {
      manifest,
      notes: [],
      failure: joined([phraseOfError(error), ...(steps.length > 0 ? [joined(skipped, '\n  ')] : [])], '\n'),
    };
  }
}

const noCandidates = { writes: [], reads: [] };

/** Starts the program again, with the model and the options that go with its API. */
async function tryBuiltIn(
  settings: TrialSettings,
  draft: Draft,
  api: BuiltInApi,
  signal: AbortSignal,
): Promise<Conclusion> {
  const builtIn = { ...draft, manifest: withBuiltIn(draft.manifest, api), candidates: noCandidates };
  const conclusion = await tryIn(inSubfolder(settings, api.profile), builtIn, signal);
  if (conclusion.gap === 'operations' && api.update === 'write') {
    const refuted = [...(draft.refuted ?? []), api];
    return tryIn(inSubfolder(settings, 'search'), { ...draft, refuted }, signal);
  }
  const note = message('init.built-in', { route: updateRouteOf(api), api: api.profile });
  return { ...conclusion, notes: [note, ...conclusion.notes] };
}

/** For counters and kv.proto, whose operations are known. */
async function tryWithoutSearch(
  settings: TrialSettings,
  draft: Draft,
  signal: AbortSignal,
): Promise<Conclusion> {
  const conclusion = await followSuggestions(settings, draft.manifest, signal);
  const { manifest, notes, failure } = conclusion;
  if (failure !== undefined || draft.settings.inMemory !== undefined) return conclusion;
  const restart = inSubfolder(settings, 'restart');
  const { losesData } = (await findingsOf(restart, { ...draft, manifest }, signal, 'restart')) as Restarted;
  return {
    manifest: { ...manifest, ...(losesData === true && { durable: false }) },
    notes: [...notes, ...durabilityNotes(losesData)],
  };
}

/** Tries each service of the program's .proto files that seems to have a write and a read. */
async function tryGrpc(settings: TrialSettings, draft: Draft, signal: AbortSignal): Promise<Conclusion> {
  const services = grpcServicesIn(new Project(settings.submission));
  if (services.length === 0) {
    const manifest: Manifest = { ...draft.manifest, transport: 'grpc' };
    const conclusion = await tryWithoutSearch(settings, { ...draft, manifest }, signal);
    const note = message('init.kv-proto');
    return { ...conclusion, notes: [note, ...conclusion.notes] };
  }
  const refusals: Phrase[] = [];
  for (const [at, { proto, operations }] of services.entries()) {
    if (operations === undefined) continue;
    const manifest = { ...draft.manifest, proto, api: { operations } };
    const mapped = { ...draft, manifest, candidates: noCandidates };
    const conclusion = await tryIn(inSubfolder(settings, `service-${at + 1}`), mapped, signal);
    if (conclusion.gap !== 'operations')
      return { ...conclusion, notes: [message('init.own-proto', { proto }), ...conclusion.notes] };
    refusals.push(conclusion.failure!);
  }
  const lines = [
    message('init.no-method'),
    ...services.flatMap(({ proto, methods }) => methods.map((method) => `${proto}: ${method}`)),
  ];
  const claim = draft.settings.model === undefined && claimOf(draft.manifest, { writers: [], readers: [] });
  const manifest = { ...draft.manifest, ...claim, proto: services[0]!.proto };
  return { manifest, notes: refusals, failure: joined(lines, '\n  '), gap: 'operations' };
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
    const results = await runInWorker({ ...settings, test }, { signal });
    const { problem, valid, reasons, warnings } = results;
    if (problem === undefined && valid === true) return { manifest, notes: phrasesOf(results, warnings) };
    manifest = { ...manifest, ...problem?.suggestion };
    if (!tried.has(JSON.stringify(manifest)) && tried.size < runsMax) continue;
    const failure =
      problem === undefined
        ? joined(phrasesOf(results, [...reasons, ...warnings]), '\n  ')
        : phraseOf(problem, problem.explanation);
    const hasStarted = problem?.kind !== 'build' && problem?.kind !== 'start';
    return { manifest: draft, notes: [], failure, ...(hasStarted && { gap: 'operations' }) };
  }
}
