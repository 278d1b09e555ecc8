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
import { fileQuestion, refuseUndecidable, runOf } from './fileQuestion.ts';
import type { CheckFlags } from './flags.ts';
import { locate } from './located.ts';
import { doubtOf, doubtOfForm, type Circumstances } from './specDoubts.ts';
import { guessSpecs, misfitOf, operationNames, specsWith } from './specGuess.ts';
import { timelessLevel, timelessQuestion } from './timelessQuestion.ts';
import { untoldNothing } from './untoldNothing.ts';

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
  readonly untold?: Json;
  /** Whether it was recorded by a run of this harness, which says what was done to which node. */
  readonly isOfRun?: boolean;
  /** Why the run has nothing to judge. */
  readonly problem?: Problem;
}

/** Reads a history file or a run folder; `onBytes` is told how far reading got. Throws UsageError for whatever cannot be checked. */
export function readCheckInput(path: string, flags: CheckFlags, onBytes?: OnBytes): CheckInput {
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
  const spec = named ?? guessed(file, whole, flags.initial);
  const final = spec === counter && flags.guarantee === undefined ? read.finalReadsAlone?.() : undefined;
  const recorded = final === undefined ? whole : inUsualWords(final, [spec]);
  const whyNot = flags.initial === undefined ? undefined : whyNotInitial(spec, flags.initial);
  if (whyNot !== undefined) throw new UsageError(`${path}: --initial: ${whyNot}`);
  const answered = run === undefined ? inUsualAnswers(recorded, spec) : recorded;
  const history = run === undefined ? withElementsOfRows(answered, spec) : recorded;
  const misfit = misfitOf(history, spec);
  if (misfit) throw new HistoryFileError(file, lineOf(misfit.index), misfit.problem);
  if (specName === undefined) {
    const isOrderAsked = !withoutOrder.includes(flags.guarantee);
    refuseDoubtful(file, history, spec, {
      ...flags,
      isOwnForm: format === jsonl || format === json,
      isOrderAsked,
    });
  }
  if (isTimeless) return { file: path, format, ...timeless(path, { ...read, history }, flags, spec) };
  // Who names a spec is taken at their word, and told what speaks against it.
  const otherForm = flags.spec === undefined ? undefined : doubtOfForm(history, spec, flags.initial ?? null);
  const untold = run === undefined && flags.initial === undefined ? untoldNothing(history, spec) : undefined;
  return {
    file: path,
    format,
    history,
    warnings: [
      ...warnings,
      ...(otherForm === undefined ? [] : [`${path}: ${otherForm}`]),
      ...(history === answered ? [] : [`${path}: ${rowsRead}`]),
      ...(final === undefined ? [] : [`${path}: ${finalReadsJudged}`]),
    ],
    spec,
    plan: fileQuestion(run, flags, spec, final !== undefined),
    isStartKnown: (run !== undefined && flags.spec === undefined) || flags.initial !== undefined,
    ...(untold === undefined ? {} : { untold }),
    hasOwnUnit,
    hasClocks,
    isOutOfOrder,
    isOfRun: run !== undefined,
    ...(problem && { problem }),
    ...(looser === undefined
      ? {}
      : { looser: () => withElementsOfRows(inUsualAnswers(inUsualWords(looser(), [spec]), spec), spec) }),
  };
}

/** Of a history without times, the strongest level is judged that needs none, unless the flags name another one. */
function timeless(
  path: string,
  { history, warnings }: HistoryRead,
  { guarantee, initial }: CheckFlags,
  spec: SequentialSpec,
): Omit<CheckInput, 'file' | 'format'> {
  const subject = { spec, ...(initial === undefined ? {} : { initial }) };
  const usual = timelessLevel(subject);
  if (guarantee !== undefined && guarantee !== 'strongest') refuseUndecidable(guarantee, spec);
  const isAsked = guarantee !== undefined && guarantee !== 'strongest';
  const untold = initial === undefined ? untoldNothing(history, spec, true) : undefined;
  const choice = isAsked ? [] : [`${path}: it does not say when operations were invoked; ${usual} is judged`];
  return {
    history,
    spec,
    warnings: [...warnings, ...choice],
    plan: timelessQuestion(subject, [isAsked ? guarantee : usual]),
    isStartKnown: initial !== undefined,
    ...(untold === undefined ? {} : { untold }),
  };
}

function guessed(file: string, history: History, initial?: Json): SequentialSpec {
  const [spec] = guessSpecs(history, initial);
  if (spec) return spec;
  const names = operationNames(history).join(', ');
  throw new UsageError(
    `${file}: no spec has all the operations ${names}; see check --help for what each has. ` +
      `Histories of several kinds of objects need a file for each kind`,
  );
}

const finalReadsJudged =
  'it marks final reads, as Maelstrom does for counters, and others are not judged; --guarantee judges all of them';

const rowsRead = 'reads answer rows, of which the field that was added is judged, and nothing else';

/** The levels that ask nothing of the order in which things happened. */
const withoutOrder: readonly CheckFlags['guarantee'][] = ['convergence', 'no-lost-writes'];

/** Whether a guess may be wrong, is a plan for whoever recorded the history. */
function refuseDoubtful(file: string, history: History, spec: SequentialSpec, known: Circumstances): void {
  const doubt = doubtOf(history, spec, known);
  if (doubt === undefined) return;
  const names = specsWith(operationNames(history)).map(({ name }) => name);
  // Queues are pushed and popped, too.
  if (spec === stack) names.push(queue.name);
  throw new UsageError(
    `${file}: ${doubt}. Say with --spec what it is; these operations have ${listed(names, 'and')}`,
  );
}
