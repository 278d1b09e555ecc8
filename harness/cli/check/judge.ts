/** Judges one history that `check` was given. */
import { performance } from 'node:perf_hooks';
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { deadlineBudget, shareOf } from '../../checkers/budget.ts';
import type { Budget } from '../../checkers/checker.ts';
import { judgeHistory, type Effort, type Judgement } from '../../verdict/judgeHistory.ts';
import { checkPlanOf, inconclusive } from '../../verdict/checkPlan.ts';
import type { CheckFlags } from './flags.ts';
import type { CheckInput } from './input.ts';
import { isProved, looserQuestion } from './coarseTimes.ts';
import { comparesTimes } from './timelessQuestion.ts';
import { nilWarnings } from './nilReads.ts';
import { reopened } from './openFailures.ts';
import type { Progress } from './progress.ts';
import { askingFor, standsForNothing, meansNothing, readAsNothing } from './untoldNothing.ts';
import type { Problem } from '../../contract/results.ts';
import type { Anomaly, Validity } from '../../contract/verdict.ts';
import { History } from '../../history/columns/history.ts';

/** One file's answer; the element of `--json`, harness/contract/schemas/check.schema.json. */
export interface CheckRow {
  readonly file: string;
  readonly valid: Validity;
  readonly operations: number;
  /** What checking took, without reading. */
  readonly milliseconds: number;
  readonly anomalies: readonly (Anomaly & { readonly checker: string })[];
  /** Why it is unknown, a sentence each. */
  readonly reasons: readonly string[];
  /** Only of a run that had nothing to judge. */
  readonly problem?: Problem;
  readonly format: string;
  readonly spec: string;
  readonly guarantee: {
    readonly judged: readonly Guarantee[];
    readonly held: readonly Guarantee[];
    readonly violated: readonly Guarantee[];
    readonly undecided: readonly Guarantee[];
    /** The maximal ones of `held`. */
    readonly strongestHeld: readonly Guarantee[];
  };
  readonly warnings: readonly string[];
}

export interface Judged {
  readonly row: CheckRow;
  readonly input: CheckInput;
  readonly judgement: Judgement;
  /** Whether somebody wants to know of every level whether it held. */
  readonly isStrongestAsked: boolean;
}

export interface JudgeOptions extends CheckFlags {
  readonly budgetSeconds: number;
  readonly progress: Progress;
  /** Whether somebody reads how stale reads were; the JSON does not say it. */
  readonly isMeasured: boolean;
  /** The verdict alone: nothing is made small, and no other levels are looked at. */
  readonly isBrief: boolean;
}

/**
 * Runs all checkers within the budget, which is this file's alone. What is wrong only in an order that the times of the
 * file do not prove is undecided.
 */
export function judgeInput(given: CheckInput, options: JudgeOptions): Judged {
  const input = asNamed(given, options.initial);
  if (input.problem !== undefined) return unjudged(input, input.problem, options);
  const judged = judgeAsOrdered(input, options);
  const { looser, ...rest } = input;
  const { valid, anomalies } = judged.row;
  if (looser === undefined || valid !== false || !input.plan.levels.some(comparesTimes)) return judged;
  if (anomalies.some(({ ops, minimal = ops }) => isProved(input.history, minimal))) return judged;
  return judgeAsOrdered({ ...rest, history: looser(), plan: looserQuestion(input.plan) }, options);
}

/** What `--initial` names, and nobody wrote, is there after deletions, too. */
function asNamed(input: CheckInput, initial: Json = null): CheckInput {
  const { history, spec, plan } = input;
  if (initial === null || !standsForNothing(history, spec, initial)) return input;
  return {
    ...input,
    history: readAsNothing(history, initial, spec),
    plan: checkPlanOf({ spec }, plan.levels),
  };
}

/** What clients saw of a program that was not spoken to as it wants to be says nothing about it. */
function unjudged(input: CheckInput, problem: Problem, options: JudgeOptions): Judged {
  const judged = judgeAsOrdered({ ...input, history: History.of([]) }, options);
  const [reason = ''] = problem.explanation.split('\n');
  const operations = input.history.operations.length;
  return { ...judged, row: { ...judged.row, valid: 'unknown', operations, reasons: [reason], problem } };
}

function judgeAsOrdered(input: CheckInput, options: JudgeOptions): Judged {
  const startedMs = performance.now();
  const { length } = input.history.operations;
  const deadline = deadlineBudget(() => performance.now(), 1000 * options.budgetSeconds);
  const budget = options.progress.watching(deadline, `checking ${length} operations`);
  const { judgement, warnings } = judgeInDoubt(input, options, budget);
  const milliseconds = Math.round(1000 * (performance.now() - startedMs)) / 1000;
  return {
    row: rowOf(input, judgement, milliseconds, [...input.warnings, ...warnings]),
    input,
    judgement,
    isStrongestAsked: options.guarantee === 'strongest',
  };
}

/** The part of the budget that goes to the start from nil. */
const partFromNil = 0.75;

interface FromStart {
  readonly judgement: Judgement;
  readonly warnings: readonly string[];
}

/** What is wrong only because a timeout was written as a failure is undecided. */
function judgeInDoubt(input: CheckInput, options: JudgeOptions, budget: Budget): FromStart {
  const found = judgeFromAnyStart(input, options, budget);
  if (found.judgement.valid === true)
    return { ...found, warnings: [...found.warnings, ...nilWarnings(input, options)] };
  if (found.judgement.valid !== false || input.isOfRun === true) return found;
  const open = reopened(input.history, input.spec);
  if (open === undefined) return found;
  const plan = inconclusive(input.plan, open.reason);
  const again = judgeFromAnyStart({ ...input, history: open.history, plan }, options, budget);
  // Where there is no time left for a second look, the first one counts.
  const isRight = [...again.judgement.checkers.values()].some(({ reason }) => reason === open.reason);
  return again.judgement.valid === 'unknown' && isRight ? again : found;
}

/**
 * Files do not say what a register holds at first, or what clients say where there is nothing. What is wrong only because
 * of that is not called wrong.
 */
function judgeFromAnyStart(input: CheckInput, options: JudgeOptions, budget: Budget): FromStart {
  const { file, format, history, plan, spec, isStartKnown, untold } = input;
  const unasked: Effort['strongest'] = options.isBrief ? 'never' : 'when-open';
  const strongest = options.guarantee === 'strongest' ? 'asked' : unasked;
  const measured = options.isMeasured ? 'when-violated' : 'never';
  const brief = options.isBrief ? { minimisedMax: 0 } : {};
  const effort = { strongest, measured, isFurtherBrief: true, ...brief } as const;
  const mayBeZero = format.leavesStartOpen === true && isRegister(input);
  const mayBeNothing = untold !== undefined && meansNothing(untold);
  const isOpen = !isStartKnown && (mayBeZero || mayBeNothing);
  // An explanation must not use up what the second plan needs.
  const first = isOpen ? shareOf(budget, partFromNil) : budget;
  const judgement = judgeHistory(history, plan, { ...effort, budget: first });
  const asking = untold === undefined ? [] : [`${file}: ${askingFor(untold, spec)}`];
  if (!isOpen || judgement.valid !== false) return { judgement, warnings: asking };
  return (
    (mayBeNothing && !(mayBeZero && untold === 0)
      ? ifNothing(input, untold, { ...effort, budget })
      : fromZero(input, judgement, { ...effort, budget })) ?? { judgement, warnings: asking }
  );
}

/** Undecided, if the history is right where reads that answered this value found nothing. */
function ifNothing({ history, plan, spec }: CheckInput, untold: Json, effort: Effort): FromStart | undefined {
  const orElse = spec.accesses === undefined ? '' : ', or else --initial null';
  const asked = inconclusive(plan, `${askingFor(untold, spec)}${orElse}`);
  const judgement = judgeHistory(readAsNothing(history, untold, spec), asked, effort);
  return judgement.valid === false ? undefined : { judgement, warnings: [] };
}

/**
 * Tests of Jepsen and Knossos begin with nil or with 0. So such a history is wrong only if it is wrong from both; then it is
 * explained from where it makes more sense.
 */
function fromZero(
  { file, history, plan, spec }: CheckInput,
  fromNil: Judgement,
  effort: Effort,
): FromStart | undefined {
  const judgement = judgeHistory(history, checkPlanOf({ spec, initial: 0 }, plan.levels), effort);
  if (!explainsMore(judgement, fromNil)) return undefined;
  const how = startAtZero.get(judgement.valid);
  return {
    judgement,
    warnings: [`${file}: ${how} registers may start at 0 instead of nil; say which with --initial`],
  };
}

const startAtZero = new Map<Validity, string>([
  [true, 'this holds only if'],
  ['unknown', 'this is undecided only because'],
  [false, 'this is what remains if'],
]);

/** Of a history that is wrong from both starts, the one that leaves less to blame is what was meant. */
function explainsMore(one: Judgement, other: Judgement): boolean {
  if (one.valid !== false) return true;
  const violated = one.levels.violated.length - other.levels.violated.length;
  return violated !== 0 ? violated < 0 : anomalyCount(one) < anomalyCount(other);
}

function anomalyCount({ checkers, deciding }: Judgement): number {
  return deciding.reduce((sum, name) => sum + (checkers.get(name)?.anomalies.length ?? 0), 0);
}

function isRegister({ spec }: CheckInput): boolean {
  return spec.name === 'register' || spec.name === 'cas-register';
}

function rowOf(
  { file, format, history, spec, plan }: CheckInput,
  { valid, checkers, deciding, levels: found }: Judgement,
  milliseconds: number,
  warnings: readonly string[],
): CheckRow {
  const verdicts = deciding.flatMap((name) => {
    const verdict = checkers.get(name);
    return verdict === undefined ? [] : [{ name, verdict }];
  });
  const { held, violated, undecided, strongestHeld } = found;
  return {
    file,
    valid,
    operations: history.operations.length,
    milliseconds,
    anomalies: verdicts.flatMap(({ name, verdict }) =>
      verdict.anomalies.map((anomaly) => ({ checker: name, ...anomaly })),
    ),
    reasons: [
      ...(plan.nothing === undefined ? [] : [plan.nothing]),
      ...verdicts.flatMap(({ name, verdict }) =>
        verdict.valid === 'unknown' ? [`${name}: ${verdict.reason ?? 'undecided, without a reason'}`] : [],
      ),
    ],
    format: format.name,
    spec: spec.name,
    guarantee: { judged: plan.levels, held, violated, undecided, strongestHeld },
    warnings,
  };
}
