/** Stores what a campaign found. A failure is stored before it is shrunk, so that it survives whatever ends the shrinking. */
import { readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { roundSentences } from '../../reports/data/rounds.ts';
import { keyLinesOf } from '../../reports/source/keyLines.ts';
import { languages } from '../../reports/story/languages.ts';
import { HarnessError } from '../contract/exit.ts';
import { faultEventsIn } from '../contract/faultEvent.ts';
import type { Language } from '../contract/language.ts';
import {
  joined,
  message,
  phrase,
  phraseOf,
  phraseOfError,
  withCoded,
  type Phrase,
} from '../contract/messages/index.ts';
import type { Results } from '../contract/results.ts';
import { replayLine, runPaths } from '../store/runFolder.ts';
import { explainStored } from '../engine/explainStored.ts';
import { writeRunFolder, type Storage } from './failureFolder.ts';
import type { ShrunkFailure, SimFailure, SimResult } from './result.ts';
import type { RecordedRun } from './serve.ts';
import { stepsOf } from './steps.ts';
import { unansweredIn } from './unanswered.ts';
import { unrepeatedRun } from './unrepeated.ts';
import type { Workers } from './workers.ts';

export interface FindingOptions extends Storage {
  /** Shrink the first failure. Ignored for a shard. */
  readonly shrink?: boolean;
  /** Store the first failure as a run folder. By default, a campaign does so only with `shrink`, and a replay always. */
  readonly store?: boolean;
  /** Stops the work. The result then covers the runs that have finished. */
  readonly signal?: AbortSignal;
  readonly onShrink?: (seed: number) => void;
  /** Called with each assumption, and if the first failure could not be shrunk or stored. The result is still valid. */
  readonly onWarning?: (warning: Phrase) => void;
}

/** Failures of which no run was recorded. Only a stored shard has the last. */
const unrecorded = new Set(['endless-loop', 'out-of-memory', 'nondeterminism']);

export function isRepeatable({ kind, isUnrepeated }: Pick<SimFailure, 'kind' | 'isUnrepeated'>): boolean {
  return !unrecorded.has(kind ?? '') && isUnrepeated !== true;
}

/** Stores and shrinks the first failure. Without one, stores the first seed that has no verdict, as it is. */
export async function storeFirstFinding(
  result: SimResult,
  all: Workers,
  options: FindingOptions,
): Promise<SimResult> {
  const { shrink = false, store = shrink, signal } = options;
  const [first, ...others] = result.failures;
  const test = (first ?? result.firstUnknown)?.test;
  const workers = test === undefined ? all : all.forTest(test);
  if (!store || unrecorded.has(first?.kind ?? '') || signal?.aborted) return result;
  if (first === undefined) return storeUnknown(result, workers, options);
  const stored =
    shrink && isRepeatable(first) && options.awaitsShrinking !== true
      ? await storeAndShrink(first, workers, options)
      : await storeSeed(first, 'unshrunk', workers, options).catch(
          warn(message('seed-not-stored', { seed: first.seed }), options),
        );
  return { ...result, failures: [stored ?? first, ...others] };
}

/** Handles an error in storing. Whatever went wrong, the failures that were found stand. */
export function warn(what: Phrase, { onWarning }: FindingOptions): (error: unknown) => undefined {
  return (error) => {
    onWarning?.(phrase`${what}: ${phraseOfError(error)}`);
  };
}

async function storeAndShrink(
  failure: SimFailure,
  workers: Workers,
  options: FindingOptions,
): Promise<SimFailure | undefined> {
  const shrink = (): Promise<SimFailure | undefined> =>
    storeSeed(failure, 'shrunk', workers, options).catch(
      warn(message('seed-not-shrunk', { seed: failure.seed }), options),
    );
  // A directed test is shrunk in a few runs.
  if (workers.campaign.test !== undefined) return shrink();
  // The smaller run may fit where this one does not. Otherwise it reports the error.
  const whole = await storeSeed(failure, 'unshrunk', workers, options).catch(() => undefined);
  if (options.signal?.aborted) return whole;
  options.onShrink?.(failure.seed);
  const shrunk = await shrink();
  if (shrunk === undefined) return whole;
  if (whole?.folder !== undefined)
    await rm(whole.folder, { recursive: true, force: true }).catch(warn(message('unshrunk-kept'), options));
  return shrunk;
}

/** The field of a failure that describes its stored run. */
type Form = 'shrunk' | 'unshrunk';

/** Undefined if the campaign was stopped. */
async function storeSeed(
  failure: SimFailure,
  form: Form,
  workers: Workers,
  storage: Storage,
): Promise<SimFailure | undefined> {
  const again = await workers.record({ kind: form === 'shrunk' ? 'shrink' : 'record', seed: failure.seed });
  const run = again && failure.isUnrepeated ? showing(failure, again, workers) : again;
  if (run?.trial.kind === null) throw new HarnessError(message('failure-not-repeated'));
  return run && { ...failure, ...(await storeRun(run, form, workers, storage)) };
}

/** A new run has messages and output, so it is preferred if it failed in the same way. */
function showing({ seed, kind }: SimFailure, again: RecordedRun, workers: Workers): RecordedRun {
  return unrepeatedRun(again.trial.kind === kind ? again : (workers.seenRun(seed) ?? again));
}

async function storeUnknown(
  result: SimResult,
  workers: Workers,
  options: FindingOptions,
): Promise<SimResult> {
  const { firstUnknown } = result;
  if (firstUnknown === null) return result;
  const notStored = warn(message('seed-not-stored', { seed: firstUnknown.seed }), options);
  const run = await workers.record({ kind: 'record', seed: firstUnknown.seed }).catch(notStored);
  if (run === undefined) return result;
  const folder = await writeRunFolder(workers.campaign, workers.options, run, options).catch(notStored);
  if (folder === undefined) return result;
  const reason = joined([phraseOf(firstUnknown, firstUnknown.reason), ...unansweredIn(run.history)], '\n');
  return { ...result, firstUnknown: withCoded({ ...firstUnknown, reason, folder }) };
}

export async function storeRun(
  run: RecordedRun,
  form: Form,
  workers: Workers,
  storage: Storage,
): Promise<Pick<SimFailure, 'folder' | Form>> {
  const folder = await writeRunFolder(workers.campaign, workers.options, run, storage);
  const results = resultsIn(folder);
  const diagnosis = diagnosisOf(run, folder, results, storage.describeIn);
  const lines = keyLinesOf(run, results, storage.describeIn);
  const hasRounds = run.scenario.script.kind === 'rounds';
  const steps = run.config.system === undefined || hasRounds ? [] : stepsOf(run.history);
  const stored: ShrunkFailure = withCoded({
    ...sizeOf(run),
    ...(hasRounds && {
      roundSteps: roundSentences(run.history, run.failure?.timeNs, storage.describeIn),
    }),
    ...(steps.length > 0 && { steps }),
    explanation: phraseOf(run.trial, run.trial.explanation),
    ...(diagnosis && { diagnosis }),
    ...(lines.length > 0 && { lines }),
    repro: replayLine(folder),
  });
  return { folder, [form]: stored };
}

function sizeOf({
  scenario,
  trial,
  history,
}: RecordedRun): Pick<ShrunkFailure, 'nodes' | 'faults' | 'rounds' | 'operations' | 'finalOperations'> {
  const { nodes, schedule, script } = scenario;
  const rounds = script.kind === 'rounds' ? script.steps.length : undefined;
  const events = faultEventsIn(history);
  const healed = events.find(({ kind }) => kind === 'heal')?.index ?? Infinity;
  const finalOperations = history.filter(({ type, index }) => type === 'invoke' && index > healed).length;
  // Rounds and directed tests start their faults themselves.
  const isScheduled = rounds === undefined && schedule.length > 0;
  return {
    nodes,
    faults: isScheduled ? schedule.length : events.filter(({ kind }) => kind === 'start').length,
    ...(rounds !== undefined && { rounds }),
    operations: trial.operations,
    ...(finalOperations > 0 && { finalOperations }),
  };
}

export function resultsIn(folder: string): Results {
  return JSON.parse(readFileSync(runPaths(folder).results, 'utf8')) as Results;
}

export function diagnosisOf(
  run: RecordedRun,
  folder: string,
  results: Results,
  language: Language = 'en',
): ShrunkFailure['diagnosis'] {
  const explained = explainStored(languages[language], folder, run.history, results, run);
  if (explained === undefined) return undefined;
  const { checkers: _, others: __, definition: ___, ...stored } = explained;
  return stored;
}
