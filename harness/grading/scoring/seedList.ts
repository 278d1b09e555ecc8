/**
 * Maps the simulated runs of one trial to its outcome. `sim` is unknown if any seed is. A mark must not hang on one seed
 * of many, so a few without a verdict are set aside, and the others must pass as a campaign of their own.
 */
import { textIn } from '../../contract/grading.ts';
import { message, phraseOf, type Phrase } from '../../contract/messages/index.ts';
import { stallKind } from '../../contract/results.ts';
import { Tally } from '../../campaign/trials/tally.ts';
import type { SimFinding } from '../simulation/tasks.ts';

type Finding = Pick<SimFinding, 'outcome' | 'why' | 'cutShort' | 'trial' | 'coded'>;

export type ListVerdict =
  | { readonly kind: 'held' }
  /** `at` is the index of the run that costs the points. */
  | { readonly kind: 'failed'; readonly at: number }
  /** The simulator cannot tell, so the trial is left to real processes. `at` is the index of a run that shows why. */
  | { readonly kind: 'undecided'; readonly why: Phrase; readonly at?: number };

/** A list is given up once this many seeds were cut short. Such a seed can take minutes. */
const cutShortMax = 3;

/** The verdict, if the runs so far make the remaining ones needless. */
export function earlyVerdictOf(findings: readonly Finding[]): ListVerdict | undefined {
  const violated = findings.findIndex(
    ({ outcome, trial }) => outcome === 'violated' || trial.kind === stallKind,
  );
  if (violated >= 0) return { kind: 'failed', at: violated };
  const cutShort = findings.filter((finding) => finding.cutShort !== undefined);
  return cutShort.length >= cutShortMax ? undecidedBy(cutShort[0]!, findings) : undefined;
}

/** There must be at least one finding. A directed test is no list: it is a single run, which needs no tally. */
export function verdictOfRuns(findings: readonly Finding[], isList: boolean): ListVerdict {
  const early = earlyVerdictOf(findings);
  if (early !== undefined) return early;
  const held = findings.filter(({ outcome }) => outcome === 'held');
  // A correct program may be slow to recover in one seed of many, but not in every third.
  const areTooMany = (others: readonly Finding[]): boolean =>
    others.length > 0 && 2 * others.length >= held.length;
  const stuck = findings.filter(({ outcome }) => outcome === 'vacuous');
  if (areTooMany(stuck)) return { kind: 'failed', at: findings.indexOf(stuck[0]!) };
  const unknown = findings.filter(({ outcome, trial }) => outcome === 'undecided' && !trial.vacuous);
  if (areTooMany(unknown)) return undecidedBy(unknown[0]!, findings);
  if (held.length === 0) return undecidedBy(findings[0]!, findings);
  if (!isList) return { kind: 'held' };
  const tally = new Tally();
  // A seed that is set aside still says which faults were wanted.
  for (const { outcome, trial } of findings) tally.add({ ...trial, vacuous: outcome !== 'held' });
  const [gap] = tally.summary().gaps;
  return gap === undefined ? { kind: 'held' } : { kind: 'undecided', why: phraseOf(gap, gap.text) };
}

function undecidedBy(finding: Finding, findings: readonly Finding[]): ListVerdict {
  const { cutShort, why = '' } = finding;
  return {
    kind: 'undecided',
    why: cutShort ?? message('simulated-undecided', { why: phraseOf(finding, textIn(why, 'en')) }),
    at: findings.indexOf(finding),
  };
}
