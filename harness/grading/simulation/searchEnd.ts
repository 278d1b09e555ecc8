/** Says when the runs of a search have decided it. */
import { message, phraseOf, type Phrase } from '../../contract/messages/index.ts';
import { totalsOf, verdictOfRuns } from '../../results/manyRuns.ts';
import { searchCallsPerRun } from './cost.ts';
import type { SimFinding } from './tasks.ts';

export type SearchFinding = Pick<
  SimFinding,
  'outcome' | 'brokenPromise' | 'crashOutput' | 'calls' | 'storm' | 'cutShort' | 'trial'
>;

export type SearchEnd =
  | { readonly kind: 'held' }
  /** By the last run. */
  | { readonly kind: 'broken'; readonly rule: string }
  /** A node crashed in the run with this index, and no run broke a promise. */
  | { readonly kind: 'crashed'; readonly at: number }
  | { readonly kind: 'cut-short'; readonly why: Phrase };

/**
 * `findings` are those of the first of `planned` runs. Undefined if the next run is needed. After a crash that breaks no
 * promise, a later run may still break one. After a storm, each could take as long.
 */
export function searchEnd(findings: readonly SearchFinding[], planned: number): SearchEnd | undefined {
  const { outcome, brokenPromise } = findings.at(-1)!;
  if (outcome === 'violated' && brokenPromise !== undefined)
    return { kind: 'broken', rule: brokenPromise.rule };
  const end = endWithoutBreach(findings, planned);
  const at = findings.findIndex(({ crashOutput }) => crashOutput !== undefined);
  return end !== undefined && at >= 0 ? { kind: 'crashed', at } : end;
}

function endWithoutBreach(findings: readonly SearchFinding[], planned: number): SearchEnd | undefined {
  const { storm } = findings.at(-1)!;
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
