/** Turns the verdict of a trial's simulated runs (results/manyRuns.ts) into what the grader does next. */
import { textIn } from '../../contract/grading.ts';
import { message, phraseOf, type Phrase } from '../../contract/messages/index.ts';
import { isUnknown, totalsOf, verdictOfRuns, type CountedRun } from '../../results/manyRuns.ts';
import type { SimFinding } from '../simulation/tasks.ts';

type Finding = Pick<SimFinding, 'outcome' | 'why' | 'cutShort' | 'trial' | 'coded' | 'isUnresponsive'>;

export type ListVerdict =
  | { readonly kind: 'held' }
  /** `at` is the index of the run that costs the points. */
  | { readonly kind: 'failed'; readonly at: number }
  /** The simulator cannot tell, so the trial is left to real processes. */
  | {
      readonly kind: 'undecided';
      readonly why: Phrase;
      /** The index of a run that shows why. */
      readonly at?: number;
      /** The program fell short in a way that the simulator or an assumption might have caused. One real run can confirm that, but not refute it. */
      readonly isSuspect?: true;
    };

/** A mark must not hang on one seed of many, so seeds without a verdict are set aside below this share. */
const setAsideShare = 1 / 3;
/** A list is given up once this many seeds were cut short. Such a seed can take minutes. */
const cutShortMax = 3;

/** Whether the seeds so far make the remaining ones needless. */
export function isListDecided(findings: readonly Finding[]): boolean {
  return isGivenUp(findings) || findings.some((finding) => countedRunOf(finding).outcome === 'failed');
}

export function verdictOfList(findings: readonly Finding[]): ListVerdict {
  const runs = findings.map(countedRunOf);
  const crashed = findings.findIndex(
    ({ trial, cutShort }) => trial.outcome === 'failed' && cutShort !== undefined,
  );
  // A seed that may be a violation, or in which a value crossed a cut, is never set aside.
  const assumed = findings.findIndex(({ trial }) => trial.isAssumed === true);
  const crossed = findings.findIndex(({ trial }) => trial.hasCrossing === true);
  const share = Math.max(crashed, assumed, crossed) >= 0 || isGivenUp(findings) ? 0 : setAsideShare;
  const { valid, hasStoppedServing, hasTooManyUnknown, gaps } = verdictOfRuns(totalsOf(runs), share);
  if (valid === true) return { kind: 'held' };
  if (valid === false) return { kind: 'failed', at: runs.findIndex(({ outcome }) => outcome === 'failed') };
  if (hasStoppedServing) {
    const at = runs.findIndex(({ outcome }) => outcome === 'stuck' || outcome === 'unserved');
    const hasWorked = findings.some(({ isUnresponsive }) => isUnresponsive !== true);
    return hasWorked ? { kind: 'failed', at } : { ...undecidedBy(findings, at), isSuspect: true };
  }
  if (crashed >= 0) return { ...undecidedBy(findings, crashed), isSuspect: true };
  if (assumed >= 0) return { ...undecidedBy(findings, assumed), isSuspect: true };
  const unknown = runs.findIndex(({ outcome }) => isUnknown(outcome));
  if (hasTooManyUnknown) return undecidedBy(findings, crossed >= 0 ? crossed : unknown);
  const gap = gaps[0]!;
  const suspicion = gap.code === 'no-success' && { isSuspect: true as const };
  if (!runs.some(({ outcome }) => outcome === 'passed')) return { ...undecidedBy(findings, 0), ...suspicion };
  return { kind: 'undecided', why: phraseOf(gap, gap.text), ...suspicion };
}

/** A directed test is a single run, whose own outcome decides. */
export function verdictOfTest(finding: Finding): ListVerdict {
  const { outcome } = finding;
  if (outcome === 'held') return { kind: 'held' };
  if (outcome === 'violated' || outcome === 'vacuous') return { kind: 'failed', at: 0 };
  return { ...undecidedBy([finding], 0), ...(finding.trial.isAssumed && { isSuspect: true }) };
}

/** A crash or an endless loop fails `sim`. It costs points only once real processes have confirmed it. */
function countedRunOf({ trial, cutShort }: Finding): CountedRun {
  return cutShort === undefined ? trial : { ...trial, outcome: 'undecided' };
}

function isGivenUp(findings: readonly Finding[]): boolean {
  return findings.filter(({ cutShort }) => cutShort !== undefined).length >= cutShortMax;
}

function undecidedBy(findings: readonly Finding[], at: number): ListVerdict & { kind: 'undecided' } {
  const finding = findings[at]!;
  const { cutShort, why = '' } = finding;
  return {
    kind: 'undecided',
    why: cutShort ?? message('simulated-undecided', { why: phraseOf(finding, textIn(why, 'en')) }),
    at,
  };
}
