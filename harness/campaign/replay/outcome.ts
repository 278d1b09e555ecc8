/** Says what has become of a stored failure, from the runs of its replay. */
import type { Validity } from '../../contract/verdict.ts';
import { summaryOf, type Replay, type ReplayStage } from '../result.ts';
import { provesFailure, type StoredFailure } from '../stored/failures.ts';
import type { ReplayedRun, Stage } from './retries.ts';

export interface ReportedRun extends ReplayedRun, Pick<Stage, 'what'> {}

/** The run that shows the stored failure, or else the first that fails. */
export function reportedRun(stages: readonly Stage[]): ReportedRun | undefined {
  for (const { what, found } of stages) if (found !== undefined) return { what, ...found };
  for (const { what, other } of stages) if (other !== undefined) return { what, ...other };
  return undefined;
}

/** `valid` is the verdict of all runs, and unknown if they were interrupted. */
export function reportOn(
  stages: readonly Stage[],
  expected: StoredFailure | undefined,
  valid: Validity,
): Pick<Replay, 'tried' | 'expected' | 'outcome'> {
  const tried = stages.map((stage) => stageReport(stage, expected));
  if (expected === undefined) return { tried };
  const outcome = outcomeOf(stages, expected, valid);
  return { tried, expected: expected.kind, ...(outcome && { outcome }) };
}

function outcomeOf(stages: readonly Stage[], expected: StoredFailure, valid: Validity): Replay['outcome'] {
  const matches = stages.flatMap(({ found }) => found?.failures ?? []);
  if (provesFailure(matches, expected)) return 'present';
  if (matches.length > 0 || valid === 'unknown') return undefined;
  return valid ? 'gone' : 'replaced';
}

function stageReport({ what, trials, found }: Stage, expected: StoredFailure | undefined): ReplayStage {
  const { failures, unknown, vacuous } = summaryOf(trials);
  const report = { what, runs: trials.length, failure: failures[0]?.kind ?? null, unknown, vacuous };
  if (expected === undefined) return report;
  const otherFailures = trials.filter((trial) => trial !== found?.trial).flatMap(({ kind }) => kind ?? []);
  return {
    ...report,
    ...(found && { failure: expected.kind }),
    ...((found === undefined || provesFailure(found.failures, expected)) && {
      showsStoredFailure: found !== undefined,
    }),
    ...(otherFailures.length > 0 && { otherFailures }),
  };
}
