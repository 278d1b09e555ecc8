/** Says when the runs of a search have decided it. */
import { message, phraseOf, type Phrase } from '../../contract/messages/index.ts';
import { totalsOf, verdictOfRuns } from '../../results/manyRuns.ts';
import { searchCallsPerRun } from './cost.ts';
import type { SimFinding } from './tasks.ts';

export type SearchFinding = Pick<
  SimFinding,
  'outcome' | 'brokenPromise' | 'calls' | 'storm' | 'cutShort' | 'trial'
>;

export type SearchEnd =
  | { readonly kind: 'held' }
  /** By the last run. */
  | { readonly kind: 'broken'; readonly rule: string }
  | { readonly kind: 'cut-short'; readonly why: Phrase };

/**
 * `findings` are those of the first of `planned` runs. Undefined if the next run is needed. After a crash, a later run may still
 * break a promise. After a storm, each could take as long.
 */
export function searchEnd(findings: readonly SearchFinding[], planned: number): SearchEnd | undefined {
  const { outcome, brokenPromise, storm } = findings.at(-1)!;
  if (outcome === 'violated' && brokenPromise !== undefined)
    return { kind: 'broken', rule: brokenPromise.rule };
  if (storm !== undefined) return { kind: 'cut-short', why: storm };
  if (findings.length < planned) {
    const limit = searchCallsPerRun * planned;
    const isSpent = findings.reduce((sum, { calls }) => sum + calls, 0) > limit;
    return isSpent ? { kind: 'cut-short', why: message('promise.too-costly', { limit }) } : undefined;
  }
  const { valid, gaps } = verdictOfRuns(totalsOf(findings.map(({ trial }) => trial)));
  if (valid === true) return { kind: 'held' };
  const [why] = findings.flatMap(({ cutShort }) => cutShort ?? []);
  if (why !== undefined) return { kind: 'cut-short', why };
  const [gap] = valid === 'unknown' ? gaps : [];
  return { kind: 'cut-short', why: gap ? phraseOf(gap, gap.text) : message('promise.other-failure') };
}
