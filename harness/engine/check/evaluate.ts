/** Runs the checkers on one input, and retries an invalid history under the assumptions that its file leaves open. */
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

/** The result for one file: an element of `--json` (harness/contract/schemas/check.schema.json). */
export interface CheckRow {
  readonly file: string;
  readonly valid: Validity;
  readonly operations: number;
  /** Time spent checking, without reading. */
  readonly milliseconds: number;
  readonly anomalies: readonly (Anomaly & { readonly checker: string })[];
  /** Why the verdict is unknown. */
  readonly reasons: readonly string[];
  /** Set for a run whose program could not be tested. */
  readonly problem?: Problem;
  readonly format: string;
  readonly spec: string;
  readonly guarantee: {
    readonly judged: readonly Guarantee[];
    readonly held: readonly Guarantee[];
    readonly violated: readonly Guarantee[];
    readonly undecided: readonly Guarantee[];
    /** The strongest levels in `held`. */
    readonly strongestHeld: readonly Guarantee[];
  };
  readonly warnings: readonly string[];
}

export interface CheckedFile {
  readonly row: CheckRow;
  readonly input: CheckInput;
  readonly judgement: Judgement;
  /** Whether the user asked for a result for every level. */
  readonly isStrongestRequested: boolean;
}

/** Runs all checkers. A violation that depends on an order that the timestamps do not prove is unknown. */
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

/** Treats the initial value as null where it also stands for a deleted value. */
function withInitialAsNull(input: CheckInput, initial: Json = null): CheckInput {
  const { history, spec, plan } = input;
  if (initial === null || !isNullAlias(history, spec, initial)) return input;
  return {
    ...input,
    history: readAsNull(history, initial, spec),
    plan: checkPlanOf({ spec }, plan.levels),
  };
}

/** If clients could not talk to the program properly, their history says nothing about it. */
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

/** The share of the budget for the first attempt, which starts from nil. */
const partFromNil = 0.75;

interface Evaluation {
  readonly judgement: Judgement;
  readonly warnings: readonly string[];
}

/** A violation that depends on a timeout recorded as a failure is unknown. */
function checkWithOutcomes(input: CheckInput, options: EvaluateOptions, budget: Budget): Evaluation {
  const found = checkFromInitialStates(input, options, budget);
  if (found.judgement.valid === true)
    return { ...found, warnings: [...found.warnings, ...nilWarnings(input, options)] };
  if (found.judgement.valid !== false || input.isOfRun === true) return found;
  const open = withIndeterminateOutcomes(input.history, input.spec);
  if (open === undefined) return found;
  const plan = inconclusive(input.plan, open.reason);
  const again = checkFromInitialStates({ ...input, history: open.history, plan }, options, budget);
  // If the retry runs out of budget, the first verdict stands.
  const isRight = [...again.judgement.checkers.values()].some(({ reason }) => reason === open.reason);
  return again.judgement.valid === 'unknown' && isRight ? again : found;
}

/**
 * Files record neither the initial value nor what clients return for a missing one, so neither alone is a violation.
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
  // Leave budget for the retry.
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

/** An unknown verdict, if the history is valid when reads of this value are treated as null. */
function assumingNull(
  { history, plan, spec }: CheckInput,
  unwritten: Json,
  effort: Effort,
): Evaluation | undefined {
  const orElse = spec.accesses === undefined ? '' : '; if not, pass --initial null';
  const requested = inconclusive(plan, `${unwrittenAdvice(unwritten, spec)}${orElse}`);
  const judgement = judgeHistory(readAsNull(history, unwritten, spec), requested, effort);
  return judgement.valid === false ? undefined : { judgement, warnings: [] };
}

/**
 * Jepsen and Knossos tests start from nil or 0, so such a history is invalid only if it is invalid from both. It is
 * then explained from the start with fewer anomalies.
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
    warnings: [`${file}: ${how} registers start at 0 instead of nil; pass --initial to choose`],
  };
}

const startAtZero = new Map<Validity, string>([
  [true, 'the history is valid only if'],
  ['unknown', 'the history is invalid unless'],
  [false, 'these results assume that'],
]);

/** If both starts are invalid, prefer the one with fewer violations. */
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
