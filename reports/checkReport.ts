/** Renders the report for a standalone history, checked by the `check` command or the library. */
import { guarantees, type Guarantee } from '../harness/contract/guarantee.ts';
import type { Budget } from '../harness/checkers/checker.ts';
import { outcomesOf } from '../harness/checkers/stats.ts';
import type { RunConfig } from '../harness/contract/config.ts';
import type { FailoverReport } from '../harness/contract/failover.ts';
import type { ByLanguage, Language } from '../harness/contract/language.ts';
import { localized, message, phraseOf, withCoded } from '../harness/contract/messages/index.ts';
import type { InternalFailure, Problem, Results } from '../harness/contract/results.ts';
import type { SequentialSpec } from '../harness/specs/spec.ts';
import { withCodedAnomalies } from '../harness/verdict/codedAnomalies.ts';
import { unknownReasons, type CheckOutcome } from '../harness/verdict/runChecks.ts';
import { linearizationsOf } from '../harness/verdict/linearizations.ts';
import { viewOfColumns } from './data/columns.ts';
import { describerOf } from './data/describe.ts';
import { allTurnsOf } from './data/turns.ts';
import { nemesisEventsOf, type HistoryResults, type ReportInput } from './data/view.ts';
import { renderPage } from './report.tsx';

const texts: ByLanguage<Readonly<Record<'history' | 'spec', string>>> = {
  en: { history: 'history', spec: 'spec' },
  es: { history: 'historial', spec: 'especificación' },
};

export interface CheckReportInput {
  readonly outcome: CheckOutcome;
  readonly spec: SequentialSpec;
  /** Identifies the history, e.g. by its file name. */
  readonly title: string;
  /** Search budget for finding the linearizations. */
  readonly budget: Budget;
  /** Set if the timestamps have an unknown unit. */
  readonly hasUnknownUnit?: boolean | undefined;
  /** The model, if Ordeal ran it. The history then records the faults, so a cause can be inferred. */
  readonly model?: string | undefined;
  /** What the run's system claims, which may be more or less than was checked. */
  readonly claimed?: readonly Guarantee[] | undefined;
  /** That of the run, if the history is in its folder. */
  readonly config?: RunConfig | undefined;
  /** What the run recorded besides its history, on the same clock. */
  readonly records?: Pick<ReportInput, 'messages' | 'states'>;
  /** What else explains a violation in a run. */
  readonly background?: Pick<ReportInput, 'mistake' | 'outputOf'>;
  /** Why the run's program could not be tested. */
  readonly problem?: Problem | undefined;
  /** What went wrong inside the run's cluster. */
  readonly failure?: InternalFailure | undefined;
  readonly failover?: FailoverReport | undefined;
  readonly account?:
    | Partial<Pick<Results, 'figures' | 'untested' | 'situations' | 'probes' | 'system'>>
    | undefined;
  readonly warnings?: readonly string[];
  readonly repro?: string | undefined;
  readonly language?: Language | undefined;
}

export function renderCheckReport(input: CheckReportInput): string {
  const { outcome, spec, title, budget, hasUnknownUnit = false, language = 'en' } = input;
  const { plan } = outcome;
  const { timeNs } = outcome.history.events;
  const isTimed = !hasUnknownUnit && hasTimes(timeNs);
  // A run's figures and other records count from its own start.
  const zeroNs = isTimed && input.config === undefined ? zeroOf(timeNs) : 0;
  const timeOf = (index: number): number => (isTimed ? (timeNs[index] ?? 0) - zeroNs : index);
  const results = localized(resultsOf(input), language);
  const checkers = [
    ...plan.measures,
    ...guarantees.flatMap((level) => plan.checkerOf(level) ?? []),
    ...plan.always,
  ];
  const view = {
    ...(isTimed && input.records),
    ...input.background,
    config: input.config,
    results,
    ...viewOfColumns(outcome.history, timeOf, describerOf(spec), language),
    isTimed,
    language,
    spec,
    meanings: Object.fromEntries(
      checkers.map((checker) => [checker.name, phraseOf(checker, checker.meaning)]),
    ),
    linearizations: linearizationsOf(
      outcome.history,
      plan.checkerOf('linearizable'),
      results.guarantee,
      budget,
    ),
  };
  const turns = input.config && allTurnsOf(nemesisEventsOf(view.history), input.config, language);
  const facts = [
    { name: texts[language].history, value: title },
    { name: texts[language].spec, value: spec.name },
  ];
  return renderPage({ ...view, ...(turns && { turns }) }, { title, facts });
}

function resultsOf({
  outcome,
  model,
  claimed = [],
  problem,
  failure,
  failover,
  account,
  warnings = [],
  repro,
}: CheckReportInput): HistoryResults {
  const { valid, levels, plan, history } = outcome;
  const { held, violated, undecided, strongestHeld, impliedBy } = levels;
  return withCoded({
    valid,
    reasons: unknownReasons(outcome),
    gaps: plan.gaps ?? [],
    ...(model === undefined ? { isRecorded: true } : { model }),
    guarantee: {
      claimed,
      judged: plan.levels,
      held,
      violated,
      undecided,
      strongestHeld,
      impliedBy: Object.fromEntries(impliedBy),
    },
    checkers: Object.fromEntries(withCodedAnomalies(outcome)),
    deciding: outcome.deciding,
    operations: outcomesOf(history),
    warnings,
    ...account,
    ...(failover && { failover }),
    ...(repro !== undefined && { repro }),
    ...(failure && { valid: false, internalFailure: failure }),
    ...(problem && {
      valid: 'unknown',
      problem,
      reasons: [message('first-line', { text: phraseOf(problem, problem.explanation) })],
    }),
  });
}

/**
 * Whether the history has real timestamps. Parsers number the events of a file without them, and no real clock ticks
 * only once or twice per event.
 */
function hasTimes(timesNs: Float64Array): boolean {
  const spanNs = (timesNs.at(-1) ?? 0) - (timesNs[0] ?? 0);
  return spanNs > 10 * timesNs.length && timesNs.every((timeNs, at) => timeNs >= (timesNs[at - 1] ?? timeNs));
}

/** The time to show as zero. A clock with an earlier epoch, such as Unix time, would leave the plots mostly empty. */
function zeroOf(timesNs: Float64Array): number {
  const [firstNs = 0, lastNs = 0] = [timesNs[0], timesNs.at(-1)];
  return firstNs < 0 || firstNs > lastNs - firstNs ? firstNs : 0;
}
