/** Applies the spec, the operation names and the initial state to a recording, and plans its check. */
import { choose } from '../text/choice.ts';
import { MalformedHistory } from '../contract/event.ts';
import { UsageError } from '../contract/exit.ts';
import { message, phrase, type Phrase } from '../contract/messages/index.ts';
import { withKeysOfCas } from '../history/casKeys.ts';
import { changedWrite } from '../history/changedWrites.ts';
import type { History } from '../history/columns/history.ts';
import { withElementsOfRows } from '../history/elementsOfRows.ts';
import { etcdReport } from '../history/formats/etcdReport.ts';
import { onlyFinalReads } from '../history/formats/finalReads.ts';
import { HistoryFileError } from '../history/historyWriter.ts';
import { normalizeOutputs } from '../history/normalizeOutputs.ts';
import { counterIn, normalizeNames, renamed } from '../history/operationNames.ts';
import { readResults, type ReadResults } from '../history/unclearResults.ts';
import { counter } from '../specs/counter.ts';
import { etcd } from '../specs/etcd.ts';
import { specs, whyNotInitial } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { CheckPlan } from '../verdict/checkPlan.ts';
import { comparesTimes } from '../verdict/levels.ts';
import { inferSpecs, mismatchOf, operationNames, specsWith } from './inferSpec.ts';
import type { InputOptions } from './options.ts';
import { customInputOf } from './customInput.ts';
import { planFor } from './plan.ts';
import type { Recording } from './recording.ts';
import { inferenceCaveat, shapeMismatch } from './shapes.ts';
import { untimedPlan } from './untimed.ts';
import { isNullAlias, readBeforeWritten, readingAsNull } from './valueFlow.ts';

export interface CheckInput {
  readonly recording: Recording;
  readonly options: InputOptions;
  readonly spec: SequentialSpec;
  /** The recorded history, translated to the spec's operations and values. */
  readonly history: History;
  /** Why the history cannot pass: some results could not be read, and count as unknown outcomes. */
  readonly unclear?: Phrase | undefined;
  readonly plan: CheckPlan;
  readonly warnings: readonly Phrase[];
}

/** Throws UsageError if the history does not match the spec. */
export function checkInputOf(recording: Recording, options: InputOptions): CheckInput {
  const custom = customInputOf(recording, options);
  if (custom !== undefined) return custom;
  const { path, file, format, run } = recording.source;
  const { initial, nulls = [], operations, spec: given, writeOrder } = options.mapping;
  const recorded = withKeys(recording, renamed(recording.history, recording.mapped ? undefined : operations));
  const name = given ?? run?.workload.spec;
  const named = name === undefined ? counterIn(recorded) : choose('spec', specs, name);
  const translated = normalizeNames(recorded, named ? [named] : specs);
  const spec = named ?? inferredSpec(file, translated, options);
  const whyNot = initial === undefined ? undefined : whyNotInitial(spec, initial);
  if (whyNot !== undefined) throw new UsageError(`${path}: --initial: ${whyNot}`);

  const isEventual = ['convergence', 'no-lost-writes', undefined].includes(options.guarantee);
  const final = spec === counter && isEventual ? onlyFinalReads(translated) : undefined;
  const relevant = readingAsNull(final ?? translated, spec, nulls);
  const read: ReadResults = run ? { history: relevant } : readResults(relevant, spec, initial);
  const canonical = run ? relevant : normalizeOutputs(read.history, spec);
  const history = run ? relevant : withElementsOfRows(canonical, spec);
  // In a run, a response that the workload's spec does not expect is the program's doing, and the file is sound.
  // The reader of etcd's reports builds every value itself.
  const isSound = spec.name === run?.workload.spec || (format === etcdReport && spec === etcd);
  const mismatch =
    (isSound ? undefined : mismatchOf(history, spec)) ??
    (recording.repeatsArguments && !run ? changedWrite(history, spec) : undefined);
  if (mismatch) throw new HistoryFileError(file, recording.lineOf(mismatch.index), mismatch.problem);
  // An unclear result may be what shows that the spec is the wrong one.
  const withAllResults =
    read.unclear === undefined ? history : withElementsOfRows(normalizeOutputs(relevant, spec), spec);
  const caveat = name === undefined ? inferenceCaveat(withAllResults, spec, initial) : undefined;
  if (caveat !== undefined) {
    const matching = specsWith(operationNames(history)).map((one) => one.name);
    throw new UsageError(
      `${file}: ${caveat}. Choose a spec with --spec; matching specs: ${matching.join(', ')}`,
    );
  }

  const isAlias = initial !== undefined && isNullAlias(history, spec, initial);
  const subject = {
    spec,
    ...(initial === undefined || isAlias ? {} : { initial }),
    ...(writeOrder && { writeOrder }),
  };
  const open = planFor(recording, options, subject, final !== undefined);
  // If the order of writes decides a file's verdict, both orders are tried (ambiguity/alternatives.ts).
  const plan =
    run === undefined && open.levels.includes('no-lost-writes')
      ? planFor(recording, options, { writeOrder: 'merged', ...subject }, final !== undefined)
      : open;
  // Some checks that always run compare times, which proves nothing if the clients' clocks differ.
  const isSkewed =
    recording.hasWallClocks && !plan.levels.some(comparesTimes) && readBeforeWritten(history, spec) >= 0;
  const usesUntimedDefault = recording.isTimeless && (options.guarantee ?? 'strongest') === 'strongest';
  const notes = [
    given !== undefined && shapeMismatch(withAllResults, spec, initial),
    history !== canonical && message('check.whole-rows'),
    final
      ? finalReadsNote
      : options.guarantee === undefined && !recording.isTimeless && recording.claim?.reason,
    usesUntimedDefault && message('check.untimed-default', { levels: plan.levels.join() }),
  ];
  return {
    recording,
    options,
    spec,
    history: isAlias ? readingAsNull(history, spec, [initial]) : history,
    unclear: read.unclear,
    plan: isSkewed ? untimedPlan(subject, plan.levels) : plan,
    warnings: [...recording.warnings, ...notes.flatMap((note) => (note ? [phrase`${path}: ${note}`] : []))],
  };
}

const finalReadsNote = message('check.final-reads');

/** Whether neither the user nor the workload specifies the initial state. */
export function isInitialUnspecified({ recording, options }: CheckInput): boolean {
  return options.mapping.initial === undefined && recording.startsEmpty !== true;
}

function inferredSpec(file: string, history: History, { mapping }: InputOptions): SequentialSpec {
  const [spec] = inferSpecs(history, mapping.initial);
  if (spec) return spec;
  throw new UsageError(
    `${file}: no spec has all of these operations: ${operationNames(history).join(', ')}. Run check --list to see ` +
      'the operations of each spec, and rename yours with --mapping. Use a separate file for each kind of object',
  );
}

/** Moves keys out of the values if a cas is `[key from to]`. A run has a field for its keys. */
function withKeys({ source, lineOf }: Recording, history: History): History {
  if (source.run !== undefined) return history;
  try {
    return withKeysOfCas(history);
  } catch (error) {
    if (error instanceof MalformedHistory)
      throw new HistoryFileError(source.file, lineOf(error.index), error.message);
    throw error;
  }
}
