/** Renders the report for a standalone history, checked by the `check` command or the library. */
import { guarantees } from '../harness/contract/guarantee.ts';
import type { Budget } from '../harness/checkers/checker.ts';
import { outcomesOf } from '../harness/checkers/stats.ts';
import type { Op } from '../harness/contract/event.ts';
import type { Problem } from '../harness/contract/results.ts';
import type { SequentialSpec } from '../harness/specs/spec.ts';
import { unknownReasons, type CheckOutcome } from '../harness/verdict/runChecks.ts';
import { linearizationsOf } from '../harness/verdict/linearizations.ts';
import { describerOf } from './data/describe.ts';
import { historyDataOf, type HistoryResults, type HistoryView } from './data/view.ts';
import { renderPage } from './report.tsx';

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
  /** What the run recorded besides its history, on the same clock. */
  readonly records?: Pick<HistoryView, 'messages' | 'states'>;
  /** Why the run's program could not be tested. */
  readonly problem?: Problem | undefined;
  readonly warnings?: readonly string[];
  readonly repro?: string | undefined;
}

export function renderCheckReport(input: CheckReportInput): string {
  const { outcome, spec, title, budget, hasUnknownUnit = false } = input;
  const { plan } = outcome;
  const recorded = [...outcome.history.ops()];
  const isTimed = !hasUnknownUnit && hasTimes(recorded);
  const history = isTimed ? fromZero(recorded) : recorded.map((op) => ({ ...op, timeNs: op.index }));
  const results = resultsOf(input);
  const checkers = [
    ...plan.measures,
    ...guarantees.flatMap((level) => plan.checkerOf(level) ?? []),
    ...plan.always,
  ];
  const view = {
    // The other records do not follow a history whose times were changed.
    ...(history === recorded && input.records),
    history,
    results,
    ...historyDataOf(history, describerOf(spec)),
    isTimed,
    meanings: Object.fromEntries(checkers.map(({ name, meaning }) => [name, meaning])),
    linearizations: linearizationsOf(
      outcome.history,
      plan.checkerOf('linearizable'),
      results.guarantee,
      budget,
    ),
  };
  const facts = [
    { name: 'history', value: title },
    { name: 'spec', value: spec.name },
  ];
  return renderPage(view, { title, facts });
}

function resultsOf({ outcome, model, problem, warnings = [], repro }: CheckReportInput): HistoryResults {
  const { valid, levels, checkers, plan, history } = outcome;
  const { held, violated, undecided, strongestHeld, impliedBy } = levels;
  return {
    valid,
    reasons: unknownReasons(outcome),
    gaps: plan.gaps ?? [],
    ...(model === undefined ? { isRecorded: true } : { model }),
    guarantee: {
      ...{ claimed: [], judged: plan.levels, held, violated, undecided, strongestHeld },
      impliedBy: Object.fromEntries(impliedBy),
    },
    checkers: Object.fromEntries(checkers),
    operations: outcomesOf(history),
    warnings,
    ...(repro !== undefined && { repro }),
    ...(problem && { valid: 'unknown', problem, reasons: problem.explanation.split('\n', 1) }),
  };
}

/**
 * Whether the history has real timestamps. Parsers number the events of a file without them, and no real clock ticks
 * only once or twice per event.
 */
function hasTimes(history: readonly Op[]): boolean {
  const spanNs = (history.at(-1)?.timeNs ?? 0) - (history[0]?.timeNs ?? 0);
  return (
    spanNs > 10 * history.length &&
    history.every(({ timeNs }, at) => timeNs >= (history[at - 1]?.timeNs ?? timeNs))
  );
}

/**
 * Shifts times to start at zero. A clock with an earlier epoch, such as Unix time, would leave the plots mostly
 * empty.
 */
function fromZero(history: readonly Op[]): readonly Op[] {
  const [firstNs = 0, lastNs = 0] = [history[0]?.timeNs, history.at(-1)?.timeNs];
  const isOffset = firstNs < 0 || firstNs > lastNs - firstNs;
  return isOffset ? history.map((op) => ({ ...op, timeNs: op.timeNs - firstNs })) : history;
}
