/** Signs that a program which gives no indexes has dropped the start of a log. Its entries' indexes are then unknown. */
import type { NodeId } from '../../base/ids.ts';
import type { Fact, Sample } from './facts.ts';
import type { Finding } from './finding.ts';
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
  /** The log has been short, or may have lost entries. */
  readonly hasShrunk: boolean;
  /** It has contradicted a log that it would fit after a snapshot. */
  readonly hasRival: boolean;
  /** The highest commit index at the latest sign. */
  readonly signAt: number | undefined;
}

/**
 * A compacted log never again holds all that is committed. So a sign is void if the log ends at a later commit index in the end.
 * A follower's commit index may lag, so it is also enough that its log starts where another does that has never shown a sign. A log
 * with a sign vouches for no other, since its commit index may lag by just as many entries as all have dropped.
 *
 * A snapshot need not shorten a log, as when an empty follower gets one. So it is also a sign if a log contradicts another only as
 * long as it is taken for whole. A true conflict can look like that for the rest of a run, which may end while every commit index lags.
 * So without other signs, only a log's first contradiction counts, and is void as soon as the log ends at a later commit index.
 */
export function compactionSigns(
  samples: readonly Sample[],
  findings: readonly Finding[] = [],
): CompactionSigns {
  const nodes = new Map<NodeId, Watched>();
  const rivals = Map.groupBy(findings.flatMap(rivalsIn), ([{ timeNs }]) => timeNs);
  for (const { node, terms, commit, timeNs } of samples) {
    if (terms === undefined || commit === undefined) continue;
    const before = nodes.get(node);
    const highestCommit = Math.max(commit, before?.highestCommit ?? 0);
    const fitsLater = ([own, other]: Rivals): boolean =>
      own.node === node && fitsAfterSnapshot(terms, other.log!.terms, highestCommit);
    const isShrunk = terms.last < commit || (before !== undefined && mayHaveMoved(before.terms, terms));
    const hasShrunk = isShrunk || before?.hasShrunk === true;
    const hadRival = before?.hasRival === true;
    const isRival = (hasShrunk || !hadRival) && rivals.get(timeNs)?.some(fitsLater) === true;
    let signAt = before?.signAt;
    if (isShrunk || isRival) signAt = highestCommit;
    else if (!hasShrunk && commit === terms.last && commit > (signAt ?? 0)) signAt = undefined;
    nodes.set(node, { terms, commit, highestCommit, hasShrunk, hasRival: hadRival || isRival, signAt });
  }
  const last = [...nodes.values()];
  const witnesses = last.filter(({ hasShrunk, hasRival }) => !hasShrunk && !hasRival);
  const isInDoubt = ({ terms, commit, signAt }: Watched): boolean => {
    if (signAt === undefined) return false;
    if (commit <= signAt) return true;
    return commit !== terms.last && !witnesses.some((witness) => startTogether(terms, witness.terms));
  };
  return {
    endsShort: last.some(({ terms, commit }) => terms.last < commit),
    hasAny: last.some(isInDoubt),
  };
}

type Rivals = readonly [own: Fact, other: Fact];

/** The facts of a finding about two nodes, in both orders. */
function rivalsIn({ facts: [one, other] }: Finding): readonly Rivals[] {
  if (one === undefined || other === undefined || one.node === other.node) return [];
  return [
    [one, other],
    [other, one],
  ];
}

/** Whether the logs agree if the first has dropped some of its committed entries. Terms never decrease along a log. */
function fitsAfterSnapshot(terms: Terms, other: Terms, committed: number): boolean {
  for (let dropped = 1; dropped <= Math.min(committed, other.last); dropped++) {
    const isInOrder = other.at(dropped)! <= (terms.at(1) ?? Infinity);
    if (isInOrder && terms.startingAt(dropped + 1).firstDifference(other) === undefined) return true;
  }
  return false;
}

/**
 * A log has not moved if it has only grown, or if its second term starts where it did. Nor has it if the same term starts later,
 * since dropping entries can only bring it forward.
 */
function mayHaveMoved(before: Terms, after: Terms): boolean {
  if (after.last >= before.last && before.firstDifference(after) === undefined) return false;
  const [one, other] = [before.runs[1], after.runs[1]];
  if (one === undefined || other === undefined || before.at(1) !== after.at(1)) return true;
  return one.term === other.term ? other.first < one.first : other.first !== one.first;
}

/**
 * A term starts at the same index in every log. So two logs have dropped equally many entries if it also has the same place in both.
 * A log with a single term cannot show that.
 */
function startTogether(one: Terms, other: Terms): boolean {
  const second = one.runs[1];
  return other.runs.slice(1).some(({ first, term }) => first === second?.first && term === second.term);
}
