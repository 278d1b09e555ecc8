/** Signs that a program which gives no indexes has dropped the start of a log. Its entries' indexes are then unknown. */
import type { NodeId } from '../../base/ids.ts';
import type { Sample } from './facts.ts';
import type { Terms } from './terms.ts';

export interface CompactionSigns {
  /** Some node's last log ends before its commit index. */
  readonly endsShort: boolean;
  /** Some log has been short or has lost entries, and has not been seen whole since. */
  readonly hasAny: boolean;
}

interface Watched {
  readonly terms: Terms;
  readonly commit: number;
  readonly highestCommit: number;
  /** The highest commit index at the latest sign. */
  readonly signAt: number | undefined;
  /** Since that sign, the log has once ended at a later commit index. */
  readonly hasLookedWhole: boolean;
}

/**
 * A compacted log never again holds all that is committed. So a sign is void if the log ends at a later commit index in the end.
 *
 * A follower's commit index may lag in the end. Then it is enough that its log has ended so before, and starts where another does
 * that ends so now. Either alone can be chance, when a commit index lags by just as many entries as were dropped.
 */
export function compactionSigns(samples: readonly Sample[]): CompactionSigns {
  const nodes = new Map<NodeId, Watched>();
  for (const { node, terms, commit } of samples)
    if (terms !== undefined && commit !== undefined) nodes.set(node, watched(nodes.get(node), terms, commit));
  const last = [...nodes.values()];
  const whole = last.filter(looksWhole);
  const isCleared = (each: Watched): boolean =>
    looksWhole(each) || (each.hasLookedWhole && whole.some(({ terms }) => startTogether(each.terms, terms)));
  return {
    endsShort: last.some(({ terms, commit }) => terms.last < commit),
    hasAny: last.some((each) => each.signAt !== undefined && !isCleared(each)),
  };
}

function watched(before: Watched | undefined, terms: Terms, commit: number): Watched {
  const highestCommit = Math.max(commit, before?.highestCommit ?? 0);
  const isSign = terms.last < commit || (before !== undefined && mayHaveMoved(before.terms, terms));
  if (isSign) return { terms, commit, highestCommit, signAt: highestCommit, hasLookedWhole: false };
  const now = { terms, commit, highestCommit, signAt: before?.signAt };
  return { ...now, hasLookedWhole: looksWhole(now) || before?.hasLookedWhole === true };
}

function looksWhole({ terms, commit, signAt = 0 }: Omit<Watched, 'hasLookedWhole'>): boolean {
  return commit > signAt && commit === terms.last;
}

/** A log has not moved if it has only grown, or if its second term starts where it did. */
function mayHaveMoved(before: Terms, after: Terms): boolean {
  if (after.last >= before.last && before.firstDifference(after) === undefined) return false;
  const [one, other] = [before.runs[1], after.runs[1]];
  return one === undefined || one.first !== other?.first || before.at(1) !== after.at(1);
}

/**
 * A term starts at the same index in every log. So two logs have dropped equally many entries if it also has the same place in both.
 * A log with a single term cannot show that.
 */
function startTogether(one: Terms, other: Terms): boolean {
  const second = one.runs[1];
  return other.runs.slice(1).some(({ first, term }) => first === second?.first && term === second.term);
}
