/** Says when the runs of a search have decided it. */
import type { Cause } from '../../contract/cause.ts';
import { message, phraseOf, type Phrase } from '../../contract/messages/index.ts';
import { totalsOf, verdictOfRuns, type CountedRun } from '../../results/manyRuns.ts';
import { searchCallsPerRun, stormsMax } from './cost.ts';
import type { SimFinding } from './tasks.ts';

export type SearchFinding = Pick<
  SimFinding,
  'outcome' | 'brokenPromise' | 'crashOutput' | 'calls' | 'storm' | 'cutShort' | 'trial'
>;

export type SearchEnd =
  | { readonly kind: 'held' }
  /** By the last run. */
  | { readonly kind: 'broken' }
  /** A node crashed or hung in the run with this index, and no run broke a promise. */
  | { readonly kind: 'crashed'; readonly at: number }
  /** With a `cause`, real processes would do no better. */
  | { readonly kind: 'cut-short'; readonly why: Phrase; readonly cause?: Cause };

const withoutEvidence: CountedRun = { outcome: 'vacuous' };

/**
 * `findings` are those of the first of `planned` runs. Undefined if the next run is needed. After a crash that breaks no
 * promise, or a storm, a later run may still break one.
 */
export function searchEnd(findings: readonly SearchFinding[], planned: number): SearchEnd | undefined {
  const { outcome, brokenPromise } = findings.at(-1)!;
  if (outcome === 'violated' && brokenPromise !== undefined) return { kind: 'broken' };
  const end = endWithoutBreach(findings, planned);
  const at = findings.findIndex(({ crashOutput }) => crashOutput !== undefined);
  return end !== undefined && at >= 0 ? { kind: 'crashed', at } : end;
}

function endWithoutBreach(findings: readonly SearchFinding[], planned: number): SearchEnd | undefined {
  const storms = findings.flatMap(({ storm }) => (storm === undefined ? [] : [storm]));
  const limit = searchCallsPerRun * planned;
  const isSpent = findings.reduce((sum, { calls }) => sum + calls, 0) > limit;
  const hasMore = findings.length < planned;
  if (hasMore && !isSpent && storms.length < stormsMax) return undefined;
  const runs = findings.map(({ storm, trial }) => (storm === undefined ? trial : withoutEvidence));
  const { valid, gaps } = verdictOfRuns(totalsOf(runs));
  if (storms[0] !== undefined) {
    const isRare = !hasMore && storms.length < stormsMax && valid === true;
    return { kind: 'cut-short', why: storms[0], cause: { kind: 'storm', ...(isRare && { isRare }) } };
  }
  if (hasMore) return { kind: 'cut-short', why: message('promise.too-costly', { limit }) };
  if (valid === true) return { kind: 'held' };
  const [why] = findings.flatMap(({ cutShort }) => cutShort ?? []);
  const cause = { kind: 'search' } as const;
  if (why !== undefined) return { kind: 'cut-short', why, cause };
  const [gap] = valid === 'unknown' ? gaps : [];
  return { kind: 'cut-short', why: gap ? phraseOf(gap, gap.text) : message('promise.other-failure'), cause };
}
