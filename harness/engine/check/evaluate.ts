/** Judges one history that `check` was given. */
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { shareOf } from '../../checkers/budget.ts';
import type { Budget } from '../../checkers/checker.ts';
import { judgeHistory, type Effort, type Judgement } from '../../verdict/judgeHistory.ts';
import { checkPlanOf, inconclusive } from '../../verdict/checkPlan.ts';
import type { EvaluateOptions } from './options.ts';
import type { CheckInput } from './input.ts';
import { isProved, relaxedPlan } from './coarseTimes.ts';
import { comparesTimes } from './untimed.ts';
import { nilWarnings } from './ambiguity/nilReads.ts';
import { withIndeterminateOutcomes } from './ambiguity/outcomes.ts';
import { unwrittenAdvice, isNullAlias, isNullToken, readAsNull } from './ambiguity/nullTokens.ts';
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

export interface CheckedFile {
  readonly row: CheckRow;
  readonly input: CheckInput;
  readonly judgement: Judgement;
  /** Whether somebody wants to know of every level whether it held. */
  readonly isStrongestRequested: boolean;
}

/**
 * Runs all checkers within the budget, which is this file's alone. What is wrong only in an order that the times of the
 * file do not prove is undecided.
 */
export function evaluate(given: CheckInput, options: EvaluateOptions): CheckedFile {
  const input = withInitialAsNull(given, options.initial);
  if (input.problem !== undefined) return notChecked(input, input.problem, options);
  const checked = evaluateAsOrdered(input, options);
  const { looser, ...rest } = input;
  const { valid, anomalies } = checked.row;
  if (looser === undefined || valid !== false || !input.plan.levels.some(comparesTimes)) return checked;
  if (anomalies.some(({ ops, minimal = ops }) => isProved(input.history, minimal))) return checked;
  return evaluateAsOrdered({ ...rest, history: looser(), plan: relaxedPlan(input.plan) }, options);
}

/** What `--initial` names, and nobody wrote, is there after deletions, too. */
function withInitialAsNull(input: CheckInput, initial: Json = null): CheckInput {
  const { history, spec, plan } = input;
  if (initial === null || !isNullAlias(history, spec, initial)) return input;
  return {
    ...input,
    history: readAsNull(history, initial, spec),
    plan: checkPlanOf({ spec }, plan.levels),
  };
}

/** What clients saw of a program that was not spoken to as it wants to be says nothing about it. */
function notChecked(input: CheckInput, problem: Problem, options: EvaluateOptions): CheckedFile {
  const checked = evaluateAsOrdered({ ...input, history: History.of([]) }, options);
  const [reason = ''] = problem.explanation.split('\n');
  const operations = input.history.operations.length;
  return { ...checked, row: { ...checked.row, valid: 'unknown', operations, reasons: [reason], problem } };
}

function evaluateAsOrdered(input: CheckInput, options: EvaluateOptions): CheckedFile {
  const startedMs = performance.now();
  const budget = options.startBudget(input.history.operations.length);
  const { judgement, warnings } = checkWithOutcomes(input, options, budget);
  const milliseconds = Math.round(1000 * (performance.now() - startedMs)) / 1000;
  return {
    row: rowOf(input, judgement, milliseconds, [...input.warnings, ...warnings]),
    input,
    judgement,
    isStrongestRequested: options.guarantee === 'strongest',
  };
}

/** The part of the budget that goes to the start from nil. */
const partFromNil = 0.75;

interface Evaluation {
  readonly judgement: Judgement;
  readonly warnings: readonly string[];
}

/** What is wrong only because a timeout was written as a failure is undecided. */
function checkWithOutcomes(input: CheckInput, options: EvaluateOptions, budget: Budget): Evaluation {
  const found = checkFromInitialStates(input, options, budget);
  if (found.judgement.valid === true)
    return { ...found, warnings: [...found.warnings, ...nilWarnings(input, options)] };
  if (found.judgement.valid !== false || input.isOfRun === true) return found;
  const open = withIndeterminateOutcomes(input.history, input.spec);
  if (open === undefined) return found;
  const plan = inconclusive(input.plan, open.reason);
  const again = checkFromInitialStates({ ...input, history: open.history, plan }, options, budget);
  // Where there is no time left for a second look, the first one counts.
  const isRight = [...again.judgement.checkers.values()].some(({ reason }) => reason === open.reason);
  return again.judgement.valid === 'unknown' && isRight ? again : found;
}

/**
 * Files do not say what a register holds at first, or what clients say where there is nothing. What is wrong only because
 * of that is not called wrong.
 */
function checkFromInitialStates(input: CheckInput, options: EvaluateOptions, budget: Budget): Evaluation {
  const { file, format, history, plan, spec, isStartKnown, unwritten } = input;
  const byDefault: Effort['strongest'] = options.brief === true ? 'never' : 'when-open';
  const strongest = options.guarantee === 'strongest' ? 'asked' : byDefault;
  const measured = options.measure === true ? 'when-violated' : 'never';
  const brief = options.brief === true ? { minimisedMax: 0 } : {};
  const effort = { strongest, measured, isFurtherBrief: true, ...brief } as const;
  const mayBeZero = format.leavesStartOpen === true && isRegister(input);
  const mayBeNull = unwritten !== undefined && isNullToken(unwritten);
  const isOpen = !isStartKnown && (mayBeZero || mayBeNull);
  // An explanation must not use up what the second plan needs.
  const first = isOpen ? shareOf(budget, partFromNil) : budget;
  const judgement = judgeHistory(history, plan, { ...effort, budget: first });
  const advice = unwritten === undefined ? [] : [`${file}: ${unwrittenAdvice(unwritten, spec)}`];
  if (!isOpen || judgement.valid !== false) return { judgement, warnings: advice };
  return (
    (mayBeNull && !(mayBeZero && unwritten === 0)
      ? assumingNull(input, unwritten, { ...effort, budget })
      : assumingZero(input, judgement, { ...effort, budget })) ?? { judgement, warnings: advice }
  );
}

/** Undecided, if the history is right where reads that answered this value found nothing. */
function assumingNull(
  { history, plan, spec }: CheckInput,
  unwritten: Json,
  effort: Effort,
): Evaluation | undefined {
  const orElse = spec.accesses === undefined ? '' : ', or else --initial null';
  const requested = inconclusive(plan, `${unwrittenAdvice(unwritten, spec)}${orElse}`);
  const judgement = judgeHistory(readAsNull(history, unwritten, spec), requested, effort);
  return judgement.valid === false ? undefined : { judgement, warnings: [] };
}

/**
 * Tests of Jepsen and Knossos begin with nil or with 0. So such a history is wrong only if it is wrong from both; then it is
 * explained from where it makes more sense.
 */
function assumingZero(
  { file, history, plan, spec }: CheckInput,
  fromNil: Judgement,
  effort: Effort,
): Evaluation | undefined {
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
        verdict.valid === 'unknown' ? [`${name}: ${verdict.reason ?? 'unknown, with no reason given'}`] : [],
      ),
    ],
    format: format.name,
    spec: spec.name,
    guarantee: { judged: plan.levels, held, violated, undecided, strongestHeld },
    warnings,
  };
}
