/**
 * The one rule from many runs to a verdict, for campaigns, merged shards, graded seeds, searches and replays. Its laws:
 *
 * 1. A worse run never improves the verdict.
 * 2. Neither the order of the runs nor their division into shards matters.
 * 3. A pass needs at least half of the runs checked, among them one with a fault if faults were requested.
 */
import { message, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Gap, Ledger } from '../contract/results.ts';
import type { Validity } from '../contract/verdict.ts';
import {
  evidenceOfSeed,
  pooledGaps,
  stoppedGaps,
  sumOfEvidence,
  type CampaignEvidence,
  type SeedFaults,
} from './evidence/campaign.ts';

/** What one run among many has shown, from best to worst. */
export const runOutcomes = [
  /** It was checked, and nothing failed. */
  'passed',
  /** It had too little to check, which in a short run may be chance. */
  'vacuous',
  /** It had too little to check, because the program did not serve until the faults had ended. */
  'unserved',
  /** It lacked something that its checks need, such as the situation of a directed test. */
  'missed',
  /** A check ran out of time, or the run was given up. */
  'undecided',
  /** The program did not serve although no fault prevented it. */
  'stuck',
  'failed',
] as const;

export type RunOutcome = (typeof runOutcomes)[number];

export interface CountedRun {
  readonly outcome: RunOutcome;
  /** Absent if they are not known. */
  readonly faults?: SeedFaults;
  /** The witnesses that are needed of all runs together. */
  readonly ledger?: Ledger;
}

/** All that the verdict needs to know of any number of runs, in constant space. */
export interface RunTotals {
  readonly counts: Readonly<Record<RunOutcome, number>>;
  readonly hasPassedUnderFault: boolean;
  readonly evidence: CampaignEvidence;
}

export interface RunsVerdict {
  readonly valid: Validity;
  /** The runs without a verdict are too many to be set aside. */
  readonly hasTooManyUnknown: boolean;
  /** There is no pass because the program stopped serving. That violates no guarantee, but costs points. */
  readonly hasStoppedServing: boolean;
  /** The evidence that all runs together lack. */
  readonly gaps: readonly Gap[];
}

/** A correct program may be slow to recover from the faults of one run among many, but not of every third. */
const stoppedShareMin = 1 / 3;

/** Whether a run with this outcome prevents a pass, unless it is set aside. */
export function isUnknown(outcome: RunOutcome): boolean {
  return outcome === 'missed' || outcome === 'undecided' || outcome === 'stuck';
}

/** Whether a run with this outcome had too little to check, which up to half of all runs may. */
export function isVacuous(outcome: RunOutcome): boolean {
  return outcome === 'vacuous' || outcome === 'unserved';
}

export function countOf({ counts }: RunTotals, isCounted: (outcome: RunOutcome) => boolean): number {
  return runOutcomes.filter(isCounted).reduce((sum, outcome) => sum + counts[outcome], 0);
}

export const noRuns: RunTotals = {
  counts: { passed: 0, vacuous: 0, unserved: 0, missed: 0, undecided: 0, stuck: 0, failed: 0 },
  hasPassedUnderFault: false,
  evidence: evidenceOfSeed(),
};

export function withRun(totals: RunTotals, { outcome, faults, ledger }: CountedRun): RunTotals {
  const hasFault = faults !== undefined && faults.injected.length > 0;
  return {
    counts: { ...totals.counts, [outcome]: totals.counts[outcome] + 1 },
    hasPassedUnderFault: totals.hasPassedUnderFault || (outcome === 'passed' && hasFault),
    evidence: sumOfEvidence(totals.evidence, evidenceOfSeed(faults, ledger)),
  };
}

export function totalsOf(runs: readonly CountedRun[]): RunTotals {
  return runs.reduce(withRun, noRuns);
}

/** Runs without a verdict are set aside while they are less than `setAsideShare` of all. They still count as not checked. */
export function verdictOfRuns(totals: RunTotals, setAsideShare: number = 0): RunsVerdict {
  const { unserved, stuck, failed } = totals.counts;
  const runs = countOf(totals, () => true);
  const reaches = (count: number, share: number): boolean => count > 0 && count / runs >= share;
  const hasTooManyUnknown = reaches(countOf(totals, isUnknown), setAsideShare);
  // A run that failed or has no verdict is reason enough, and names its own cause.
  const unchecked = failed > 0 || hasTooManyUnknown ? [] : uncheckedGaps(totals, runs);
  const gaps = [...unchecked, ...pooledGaps(totals.evidence)];
  if (failed > 0) return { valid: false, hasTooManyUnknown, hasStoppedServing: false, gaps };
  const lacksRuns = hasTooManyUnknown || unchecked.length > 0;
  return {
    valid: hasTooManyUnknown || gaps.length > 0 ? 'unknown' : true,
    hasTooManyUnknown,
    hasStoppedServing: lacksRuns && reaches(unserved + stuck, stoppedShareMin),
    gaps,
  };
}

/** What the third law lacks. If no run had a fault at all, `pooledGaps` says why. */
function uncheckedGaps({ counts, hasPassedUnderFault, evidence }: RunTotals, runs: number): readonly Gap[] {
  const gapOf = (text: Phrase): Gap => withCoded({ code: 'no-success', text, owner: 'program' });
  if (runs === 0) return stoppedGaps(message('no-seed-ended'));
  if (2 * counts.passed < runs)
    return [gapOf(message('few-seeds-checked', { checked: counts.passed, runs }))];
  return evidence.injected.size > 0 && !hasPassedUnderFault ? [gapOf(message('only-calm-seeds'))] : [];
}
