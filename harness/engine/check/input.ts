/** What `check` is asked to check: a history, and what should have held of it. */
import { dirname } from 'node:path';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { listed } from '../../checkers/describe.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Problem } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { withElementsOfRows } from '../../history/elementsOfRows.ts';
import type { OnBytes } from '../../history/formats/fileBytes.ts';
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
import type { SequentialSpec } from '../../specs/spec.ts';
import { stack } from '../../specs/stack.ts';
import type { CheckPlan } from '../../verdict/checkPlan.ts';
import { choose } from '../../contract/choice.ts';
import { planFor, rejectUnsupported, runOf } from './plan.ts';
import type { InputOptions } from './options.ts';
import { locate } from './locate.ts';
import { specAmbiguity, shapeMismatch, type SpecContext } from './ambiguity/spec.ts';
import { inferSpecs, mismatchOf, operationNames, specsWith } from './inferSpec.ts';
import { untimedLevel, untimedPlan } from './untimed.ts';
import { unwrittenValue } from './ambiguity/nullTokens.ts';

export interface CheckInput {
  /** As it was named on the command line. */
  readonly file: string;
  readonly format: HistoryFormat;
  readonly history: History;
  /** Set where the times are too coarse to order all operations: the same ones, with only the order that is proved. */
  readonly looser?: () => History;
  readonly warnings: readonly string[];
  readonly spec: SequentialSpec;
  readonly plan: CheckPlan;
  /** Set where its times are no nanoseconds, and say only what came first. */
  readonly hasOwnUnit?: boolean;
  /** Set where each client looked at a clock of its own, or may have. */
  readonly hasClocks?: boolean;
  /** Set where the times of events go back, though they are taken in the order of the file. */
  readonly isOutOfOrder?: boolean;
  /** Whether it is known what the objects held at first. */
  readonly isStartKnown: boolean;
  /** What reads answer that nothing wrote: it may stand for nothing, or have been there at first. */
  readonly unwritten?: Json;
  /** Whether it was recorded by a run of this harness, which says what was done to which node. */
  readonly isOfRun?: boolean;
  /** The model of that run, which decides what advice fits. */
  readonly model?: string;
  /** Why the run has nothing to judge. */
  readonly problem?: Problem;
}

/** Reads a history file or a run folder; `onBytes` is told how far reading got. Throws UsageError for whatever cannot be checked. */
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
  const final = spec === counter && flags.guarantee === undefined ? read.finalReadsAlone?.() : undefined;
  const recorded = final === undefined ? whole : inUsualWords(final, [spec]);
  const whyNot = flags.initial === undefined ? undefined : whyNotInitial(spec, flags.initial);
  if (whyNot !== undefined) throw new UsageError(`${path}: --initial: ${whyNot}`);
  const answered = run === undefined ? inUsualAnswers(recorded, spec) : recorded;
  const history = run === undefined ? withElementsOfRows(answered, spec) : recorded;
  const mismatch = mismatchOf(history, spec);
  if (mismatch) throw new HistoryFileError(file, lineOf(mismatch.index), mismatch.problem);
  if (specName === undefined) {
    const isOrderChecked = !withoutOrder.includes(flags.guarantee);
    rejectAmbiguousSpec(file, history, spec, {
      ...flags,
      isNativeFormat: format === jsonl || format === json,
      isOrderChecked,
    });
  }
  if (isTimeless) return { file: path, format, ...untimedInput(path, { ...read, history }, flags, spec) };
  // Who names a spec is taken at their word, and told what speaks against it.
  const shapeWarning =
    flags.spec === undefined ? undefined : shapeMismatch(history, spec, flags.initial ?? null);
  const unwritten =
    run === undefined && flags.initial === undefined ? unwrittenValue(history, spec) : undefined;
  return {
    file: path,
    format,
    history,
    warnings: [
      ...warnings,
      ...(shapeWarning === undefined ? [] : [`${path}: ${shapeWarning}`]),
      ...(history === answered ? [] : [`${path}: ${rowsWarning}`]),
      ...(final === undefined ? [] : [`${path}: ${finalReadsWarning}`]),
    ],
    spec,
    plan: planFor(run, flags, spec, final !== undefined),
    isStartKnown: (run !== undefined && flags.spec === undefined) || flags.initial !== undefined,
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

/** Of a history without times, the strongest level is judged that needs none, unless the flags name another one. */
function untimedInput(
  path: string,
  { history, warnings }: HistoryRead,
  { guarantee, initial }: InputOptions,
  spec: SequentialSpec,
): Omit<CheckInput, 'file' | 'format'> {
  const subject = { spec, ...(initial === undefined ? {} : { initial }) };
  const defaults = untimedLevel(subject);
  if (guarantee !== undefined && guarantee !== 'strongest') rejectUnsupported(guarantee, spec);
  const isRequested = guarantee !== undefined && guarantee !== 'strongest';
  const unwritten = initial === undefined ? unwrittenValue(history, spec, true) : undefined;
  const choice = isRequested
    ? []
    : [`${path}: it does not say when operations were invoked; ${defaults} is judged`];
  return {
    history,
    spec,
    warnings: [...warnings, ...choice],
    plan: untimedPlan(subject, [isRequested ? guarantee : defaults]),
    isStartKnown: initial !== undefined,
    ...(unwritten === undefined ? {} : { unwritten }),
  };
}

function inferredSpec(file: string, history: History, initial?: Json): SequentialSpec {
  const [spec] = inferSpecs(history, initial);
  if (spec) return spec;
  const names = operationNames(history).join(', ');
  throw new UsageError(
    `${file}: no spec has all the operations ${names}; see check --help for what each has. ` +
      `Histories of several kinds of objects need a file for each kind`,
  );
}

const finalReadsWarning =
  'it marks final reads, as Maelstrom does for counters, and others are not judged; --guarantee judges all of them';

const rowsWarning = 'reads answer rows, of which the field that was added is judged, and nothing else';

/** The levels that ask nothing of the order in which things happened. */
const withoutOrder: readonly InputOptions['guarantee'][] = ['convergence', 'no-lost-writes'];

/** Whether a guess may be wrong, is a plan for whoever recorded the history. */
function rejectAmbiguousSpec(file: string, history: History, spec: SequentialSpec, known: SpecContext): void {
  const ambiguity = specAmbiguity(history, spec, known);
  if (ambiguity === undefined) return;
  const names = specsWith(operationNames(history)).map(({ name }) => name);
  // Queues are pushed and popped, too.
  if (spec === stack) names.push(queue.name);
  throw new UsageError(
    `${file}: ${ambiguity}. Say with --spec what it is; these operations have ${listed(names, 'and')}`,
  );
}
