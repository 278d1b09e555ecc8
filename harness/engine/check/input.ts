/** Turns a path and options into a history, its spec and a check plan. */
import { dirname } from 'node:path';
import type { Json } from '../../../nodes/kernel/wire.ts';

import { UsageError } from '../../contract/exit.ts';
import type { Problem } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { changedWrite } from '../../history/changedWrites.ts';
import { withElementsOfRows } from '../../history/elementsOfRows.ts';
import type { OnBytes } from '../../history/formats/fileBytes.ts';
import { finalReadsAlone } from '../../history/formats/finalReads.ts';
import type { HistoryFormat, HistoryRead } from '../../history/formats/format.ts';
import { historyFormats, readHistoryFile, recognisedFormat } from '../../history/formats/index.ts';
import { json } from '../../history/formats/json.ts';
import { jsonl } from '../../history/formats/jsonl.ts';
import { HistoryFileError } from '../../history/historyWriter.ts';
import { inUsualAnswers } from '../../history/usualAnswers.ts';
import { counterIn, inUsualWords } from '../../history/usualWords.ts';
import { readProblem } from '../../run/runFolder.ts';
import { counter } from '../../specs/counter.ts';
import { specs, whyNotInitial } from '../../specs/index.ts';
import { queue } from '../../specs/queue.ts';
import { requiringFaults } from '../../run/claimQuestion.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { stack } from '../../specs/stack.ts';
import type { CheckPlan } from '../../verdict/checkPlan.ts';
import { choose } from '../../contract/choice.ts';
import { planFor, rejectUnsupported, runOf } from './plan.ts';
import type { InputOptions } from './options.ts';
import { locate } from './locate.ts';
import { specAmbiguity, shapeMismatch, type SpecContext } from './ambiguity/spec.ts';
import { inferSpecs, mismatchOf, operationNames, specsWith } from './inferSpec.ts';
import { comparesTimes, untimedLevel, untimedPlan } from './untimed.ts';
import { unwrittenValue } from './ambiguity/nullTokens.ts';

export interface CheckInput {
  /** The path as the caller gave it. */
  readonly file: string;
  readonly format: HistoryFormat;
  readonly history: History;
  /** Set if timestamps tie: the same history with only the order that they prove. */
  readonly looser?: () => History;
  readonly warnings: readonly string[];
  readonly spec: SequentialSpec;
  readonly plan: CheckPlan;
  /** Set if timestamps have an unknown unit and only give an order. */
  readonly hasOwnUnit?: boolean;
  /** Set if clients may have used different clocks. */
  readonly hasClocks?: boolean;
  /** Set if events are taken in file order although their timestamps go backwards. */
  readonly isOutOfOrder?: boolean;
  /** Whether the initial state is known. */
  readonly isStartKnown: boolean;
  /** A value that was read but never written: a null token, or the initial value. */
  readonly unwritten?: Json;
  /** Whether the history comes from an Ordeal run, which also records faults. */
  readonly isOfRun?: boolean;
  /** The model of that run, which decides what advice fits. */
  readonly model?: string;
  /** Why the run's program could not be tested. */
  readonly problem?: Problem;
}

/** Reads a history file or run folder; `onBytes` reports progress. Throws UsageError if it cannot be checked. */
export function readCheckInput(path: string, flags: InputOptions, onBytes?: OnBytes): CheckInput {
  const { file, config } = locate(path);
  const problem = config === undefined ? undefined : readProblem(dirname(file));
  const format =
    flags.format === 'auto' ? recognisedFormat(file) : choose('format', historyFormats, flags.format);
  const read = readHistoryFile(file, format, flags.reading, { ...flags, onBytes });
  const {
    warnings,
    lineOf,
    isTimeless,
    looser,
    hasOwnUnit = false,
    hasClocks = false,
    isOutOfOrder = false,
  } = read;
  const run = config === undefined ? undefined : runOf(config);
  const specName = flags.spec ?? run?.workload.spec;
  const named = specName === undefined ? counterIn(read.history) : choose('spec', specs, specName);
  const whole = inUsualWords(read.history, named ? [named] : specs);
  const spec = named ?? inferredSpec(file, whole, flags.initial);
  const isEventual = flags.guarantee === undefined || withoutOrder.includes(flags.guarantee);
  const final = spec === counter && isEventual ? finalReadsAlone(whole) : undefined;
  const recorded = final ?? whole;
  const claim = flags.guarantee === undefined ? read.claim : undefined;
  const whyNot = flags.initial === undefined ? undefined : whyNotInitial(spec, flags.initial);
  if (whyNot !== undefined) throw new UsageError(`${path}: --initial: ${whyNot}`);
  const answered = run === undefined ? inUsualAnswers(recorded, spec) : recorded;
  const history = run === undefined ? withElementsOfRows(answered, spec) : recorded;
  const mismatch =
    mismatchOf(history, spec) ?? (read.repeatsArguments && !run ? changedWrite(history, spec) : undefined);
  if (mismatch) throw new HistoryFileError(file, lineOf(mismatch.index), mismatch.problem);
  if (specName === undefined) {
    const isOrderChecked = !withoutOrder.includes(flags.guarantee ?? claim?.levels[0]);
    rejectAmbiguousSpec(file, history, spec, {
      ...flags,
      isNativeFormat: format === jsonl || format === json,
      isOrderChecked,
    });
  }
  if (isTimeless) return { file: path, format, ...untimedInput(path, { ...read, history }, flags, spec) };
  // An explicit spec is always used, with a warning if the values do not seem to match it.
  const shapeWarning =
    flags.spec === undefined ? undefined : shapeMismatch(history, spec, flags.initial ?? null);
  const isStartGiven = flags.initial !== undefined || read.startsEmpty === true;
  const unwritten = run === undefined && !isStartGiven ? unwrittenValue(history, spec) : undefined;
  const plan = planFor(run, flags, spec, final !== undefined, claim?.levels);
  return {
    file: path,
    format,
    history,
    warnings: [
      ...warnings,
      ...(shapeWarning === undefined ? [] : [`${path}: ${shapeWarning}`]),
      ...(history === answered ? [] : [`${path}: ${rowsWarning}`]),
      ...(final ? [`${path}: ${finalReadsWarning}`] : claim ? [`${path}: ${claim.reason}`] : []),
    ],
    spec,
    plan: run === undefined ? plan : requiringFaults(plan, history),
    isStartKnown: (run !== undefined && flags.spec === undefined) || isStartGiven,
    ...(unwritten === undefined ? {} : { unwritten }),
    hasOwnUnit,
    hasClocks,
    isOutOfOrder,
    isOfRun: run !== undefined,
    ...(run && { model: run.model }),
    ...(problem && { problem }),
    ...(looser === undefined
      ? {}
      : { looser: () => withElementsOfRows(inUsualAnswers(inUsualWords(looser(), [spec]), spec), spec) }),
  };
}

/** A history without times is checked for the strongest level that needs none, unless the options name another. */
function untimedInput(
  path: string,
  { history, warnings, claim }: HistoryRead,
  { guarantee, initial }: InputOptions,
  spec: SequentialSpec,
): Omit<CheckInput, 'file' | 'format'> {
  const subject = { spec, ...(initial === undefined ? {} : { initial }) };
  const fallback = claim?.levels.find((level) => !comparesTimes(level)) ?? untimedLevel(subject);
  if (guarantee !== undefined && guarantee !== 'strongest') rejectUnsupported(guarantee, spec);
  const isRequested = guarantee !== undefined && guarantee !== 'strongest';
  const unwritten = initial === undefined ? unwrittenValue(history, spec, true) : undefined;
  const choice = isRequested
    ? []
    : [`${path}: the file has no invocation times, so the guarantee defaults to ${fallback}`];
  return {
    history,
    spec,
    warnings: [...warnings, ...choice],
    plan: untimedPlan(subject, [isRequested ? guarantee : fallback]),
    isStartKnown: initial !== undefined,
    ...(unwritten === undefined ? {} : { unwritten }),
  };
}

function inferredSpec(file: string, history: History, initial?: Json): SequentialSpec {
  const [spec] = inferSpecs(history, initial);
  if (spec) return spec;
  const names = operationNames(history).join(', ');
  throw new UsageError(
    `${file}: no spec has all of these operations: ${names}. Run check --list to see the ` +
      'operations of each spec. Use a separate file for each kind of object',
  );
}

const finalReadsWarning =
  'only the reads marked as final were checked, as in Maelstrom; pass --guarantee linearizable to check every read';

const rowsWarning = 'reads return rows; only the field that holds the added element was checked';

/** The levels that do not depend on the order of operations. */
const withoutOrder: readonly InputOptions['guarantee'][] = ['convergence', 'no-lost-writes'];

/** Only the user can settle an ambiguous spec. */
function rejectAmbiguousSpec(file: string, history: History, spec: SequentialSpec, known: SpecContext): void {
  const ambiguity = specAmbiguity(history, spec, known);
  if (ambiguity === undefined) return;
  const names = specsWith(operationNames(history)).map(({ name }) => name);
  // Queues also use push and pop.
  if (spec === stack) names.push(queue.name);
  throw new UsageError(
    `${file}: ${ambiguity}. Choose a spec with --spec; matching specs: ${names.join(', ')}`,
  );
}
