/** Runs the checkers on a history that no run folder describes, and describes the result. */
import type { FailoverReport } from '../contract/failover.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { shareOf } from '../checkers/budget.ts';
import { singleNodeWarnings } from '../checkers/objects/convergence.ts';
import { outcomesOf, type Outcomes } from '../checkers/stats.ts';
import { message, phrase, withCoded, type Coded } from '../contract/messages/index.ts';
import type { Gap, InternalFailure, Problem, Results } from '../contract/results.ts';
import type { Anomaly, Validity } from '../contract/verdict.ts';
import { ignoredColumns, type Mapping } from '../history/tables/mapping.ts';
import { specNameOf } from '../history/operationNames.ts';
import { checkStated } from '../results/assumptions.ts';
import { requiringEvidence } from '../results/evidence/index.ts';
import { rwRegister } from '../specs/txn.ts';
import { inconclusive, type CheckPlan } from '../verdict/checkPlan.ts';
import { comparesTimes } from '../verdict/levels.ts';
import { runChecks, unknownReasons, type CheckOutcome } from '../verdict/runChecks.ts';
import { isOrderProven, relaxedPlan } from './coarseTimes.ts';
import { checkInputOf, isInitialUnspecified, type CheckInput } from './input.ts';
import type { Effort } from './options.ts';
import { observes } from './valueFlow.ts';
import { zeroStartOf } from './zeroStart.ts';

/** The result for one file: an element of `--json` (harness/contract/schemas/check.schema.json). */
export interface CheckRow extends Coded {
  readonly file: string;
  readonly valid: Validity;
  readonly operations: number;
  /** Time spent checking, not counting reading the file. */
  readonly milliseconds: number;
  readonly anomalies: readonly (Anomaly & { readonly checker: string })[];
  /** Why the verdict is unknown. */
  readonly reasons: readonly string[];
  /** Set if the history lacks evidence that a pass requires. */
  readonly gaps?: readonly Gap[];
  /** Set for a run whose program could not be tested. */
  readonly problem?: Problem;
  /** Set for a run that failed inside the cluster, unless a guarantee was requested. Its history need not show that. */
  readonly internalFailure?: InternalFailure;
  /** Set for a run of a system that may have a leader. */
  readonly failover?: FailoverReport;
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
  /** Set for a table: how it was read. */
  readonly table?: {
    readonly mapping: Mapping;
    readonly ignoredColumns: readonly string[];
    readonly outcomes: Outcomes;
  };
}

export interface CheckedFile {
  readonly row: CheckRow;
  readonly input: CheckInput;
  readonly outcome: CheckOutcome;
  /** Set for a run folder: what its report shows besides the row, and what its explanation rests on. */
  readonly account?: RunAccount;
  /** The warnings of the row that say the same as the account, so that a report leaves them out. */
  readonly repeatedWarnings?: readonly string[];
}

export type RunAccount = Partial<Pick<Results, 'figures' | 'untested' | 'situations' | 'probes' | 'system'>>;

interface Evaluation {
  /** May differ from the original input in its initial state, or in the order of simultaneous events. */
  readonly input: CheckInput;
  readonly outcome: CheckOutcome;
}

type PlanOf = (input: CheckInput) => CheckPlan;

const asPlanned: PlanOf = ({ plan }) => plan;
const withEvidence: PlanOf = ({ plan, history, spec, unclear }) =>
  requiringEvidence(unclear === undefined ? plan : inconclusive(plan, unclear), history, spec);

export function evaluate(given: CheckInput, effort: Effort): CheckedFile {
  const startedMs = performance.now();
  const { input, outcome } = evaluateProvenOrder(given, effort, withEvidence);
  const milliseconds = millisecondsSince(startedMs);
  const hints = singleNodeWarnings(outcome.checkers.get('convergence')).map(
    (hint) => phrase`${input.recording.source.path}: ${hint}`,
  );
  return checkedFileOf({ ...input, warnings: [...input.warnings, ...hints] }, outcome, milliseconds);
}

/** To the microsecond. */
export function millisecondsSince(startedMs: number): number {
  return Math.round(1000 * (performance.now() - startedMs)) / 1000;
}

/** What the checkers find, without explanations. It ignores missing evidence, which must not hide an ambiguity. */
export function plainOutcome(input: CheckInput, { startBudget }: Effort): CheckOutcome {
  return evaluateProvenOrder(
    input,
    { startBudget, strongest: 'never', measured: 'never', minimisedMax: 0 },
    asPlanned,
  ).outcome;
}

/** Reports a violation as unknown if it depends on an order that the timestamps do not prove. */
function evaluateProvenOrder(input: CheckInput, effort: Effort, planOf: PlanOf): Evaluation {
  const found = evaluateFromNilOrZero(input, effort, planOf);
  const { recording, options, history, plan } = input;
  const { looser } = recording;
  if (looser === undefined || found.outcome.valid !== false || !plan.levels.some(comparesTimes)) return found;
  if (anomaliesOf(found.outcome).some(({ ops, minimal = ops }) => isOrderProven(history, minimal)))
    return found;
  const loose = checkInputOf({ ...recording, history: looser().readAs(recording.history.reading) }, options);
  return evaluateFromNilOrZero({ ...loose, plan: relaxedPlan(plan) }, effort, planOf);
}

/** The share of the budget for the first attempt, which starts from nil. */
const nilAttemptShare = 0.75;

const unclearStart = message('check.unclear-start');

/**
 * Checks from nil, and if that fails, from 0. The second result counts only as far as the history supports that start
 * (zeroStart.ts). If both fail, the explanation uses the initial value with fewer violations.
 */
function evaluateFromNilOrZero(input: CheckInput, effort: Effort, planOf: PlanOf): Evaluation {
  const { recording, options, spec, history } = input;
  const budget = effort.startBudget(history.operations.length);
  const { format, path } = recording.source;
  const triesBothInitials = format.allowsInitialZero && isInitialUnspecified(input) && mayStartAtZero(input);
  const fromNil = { ...effort, budget: triesBothInitials ? shareOf(budget, nilAttemptShare) : budget };
  const outcome = checkStated(history, (checked) => runChecks(checked, planOf(input), fromNil));
  if (!triesBothInitials || outcome.valid === true) return { input, outcome };
  // Reads of 0 leave weak isolation levels undecided from nil, if a transaction also writes 0.
  if (outcome.valid === 'unknown' && spec.name !== rwRegister.name) return { input, outcome };
  const zeroStart = zeroStartOf(history, spec);
  if (zeroStart === 'unsupported') return { input, outcome };
  const { plan } = checkInputOf(recording, {
    ...options,
    mapping: { ...options.mapping, spec: spec.name, initial: 0 },
  });
  const fromZero = runChecks(history, planOf({ ...input, plan }), { ...effort, budget });
  if (zeroStart === 'possible' && fromZero.valid === false) return { input, outcome };
  if (zeroStart === 'possible') {
    const unclear = { ...input, plan: inconclusive(plan, unclearStart) };
    return { input: unclear, outcome: runChecks(history, planOf(unclear), { ...effort, budget }) };
  }
  const [violated, anomalies] = [
    fromZero.levels.violated.length - outcome.levels.violated.length,
    anomalyCount(fromZero) - anomalyCount(outcome),
  ];
  const isBetter =
    outcome.valid === 'unknown'
      ? fromZero.valid === true
      : fromZero.valid !== false || (violated || anomalies) < 0;
  if (!isBetter) return { input, outcome };
  const warning = message('check.starts-at-zero', { path });
  return { input: { ...input, plan, warnings: [...input.warnings, warning] }, outcome: fromZero };
}

/** A transaction's read of nil is never ignored, so it settles the question. */
function mayStartAtZero({ history, spec }: CheckInput): boolean {
  if (spec.name !== rwRegister.name) return /^(?:cas-)?register$/.test(spec.name);
  return !observes(history, spec, null) && observes(history, spec, 0);
}

const anomalyCount = ({ checkers, deciding }: CheckOutcome): number =>
  deciding.reduce((sum, name) => sum + (checkers.get(name)?.anomalies.length ?? 0), 0);

function anomaliesOf({ checkers, deciding }: CheckOutcome): CheckRow['anomalies'] {
  return deciding.flatMap((checker) =>
    (checkers.get(checker)?.anomalies ?? []).map((anomaly) => ({ checker, ...anomaly })),
  );
}

export function checkedFileOf(input: CheckInput, outcome: CheckOutcome, milliseconds: number): CheckedFile {
  const { recording, history, spec, plan, warnings } = input;
  const { valid, levels } = outcome;
  const { held, violated, undecided, strongestHeld } = levels;
  const { gaps = [] } = outcome.plan;
  const table = tableRow(input);
  const row = {
    file: recording.source.path,
    valid,
    operations: history.operations.length,
    milliseconds,
    // Anomalies are explained lazily, because explaining one can take longer than finding it.
    get anomalies() {
      return anomaliesOf(outcome);
    },
    ...withCoded({ reasons: unknownReasons(outcome), warnings }),
    ...(gaps.length > 0 && { gaps }),
    format: recording.source.format.name,
    spec: spec.name,
    guarantee: { judged: plan.levels, held, violated, undecided, strongestHeld },
    ...(table && { table }),
  };
  return { row, input, outcome };
}

/** The complete mapping of a table. Passing it back as `--mapping` reads the file in the same way. */
function tableRow({ recording: { mapped, history }, options, spec }: CheckInput): CheckRow['table'] {
  if (mapped === undefined) return undefined;
  const { initial } = options.mapping;
  const names = Object.entries(mapped.mapping.operations).map(
    ([name, f]) => [name, specNameOf(f, spec)] as const,
  );
  return {
    mapping: {
      ...mapped.mapping,
      operations: Object.fromEntries(names),
      ...(initial !== undefined && { initial }),
      spec: spec.name,
    },
    ignoredColumns: ignoredColumns(mapped),
    outcomes: outcomesOf(history),
  };
}
