/**
 * Tells whose logs have the indexes that they seem to have. They are wrong if a program has compacted its log without
 * saying so. Such a log stays shorter than the commit index, whereas one that has lost entries gets them again.
 *
 * So a log that matches its commit index has the right indexes, and had them before. A cluster that stalls or crashes may
 * never match again, so two other signs count too:
 *
 * - A term starts at the same index as when the log last matched. Compaction would have moved it.
 * - The log says that it is compacted, and such a log has matched. The program then reports its compactions.
 *
 * In a stall, uncommitted entries can pile up until a compacted log matches by chance. So no sign counts while a node
 * seems to have compacted (hiddenCompaction.ts).
 */
import type { NodeId } from '../../base/ids.ts';
import type { Fact } from './facts.ts';
import { HiddenCompaction } from './hiddenCompaction.ts';
import type { Terms } from './terms.ts';

interface Alignment {
  highestCommitted: number;
  /** When its indexes were last known to be right. */
  confirmedNs: number;
  /** The log that last ended at the commit index, and that index. */
  matched?: Terms;
  matchedAt: number;
  /** It has been shorter than the commit index since, or has been seen to compact. */
  isShort: boolean;
  /** The commit index when it was first shorter. */
  firstShortAt?: number;
  /** Its latest log has entries beyond the commit index. */
  hasUncommitted: boolean;
  readonly compaction: HiddenCompaction;
}

export class Alignments {
  private readonly nodes = new Map<NodeId, Alignment>();
  private reportsCompaction = false;
  /** Some sample says where its log starts. */
  private readonly givesLogFrom: boolean;

  constructor({ givesLogFrom = false } = {}) {
    this.givesLogFrom = givesLogFrom;
  }

  /** Facts arrive in order of time. */
  add(fact: Fact): void {
    const { node, timeNs, log } = fact;
    if (log === undefined) return;
    const { terms, end, committed } = log;
    const alignment = this.nodes.get(node) ?? {
      highestCommitted: 0,
      confirmedNs: -1,
      matchedAt: 0,
      isShort: false,
      hasUncommitted: false,
      compaction: new HiddenCompaction(),
    };
    this.nodes.set(node, alignment);
    alignment.highestCommitted = Math.max(alignment.highestCommitted, committed);
    // A leader under load is rarely seen with every entry committed.
    const isLevel = committed > 0 && committed === alignment.highestCommitted && end <= committed + 1;
    alignment.hasUncommitted = end > committed;
    if (!this.givesLogFrom) alignment.compaction.add({ ...fact, log });
    if (end < committed || alignment.compaction.isSeen) {
      alignment.isShort = true;
      alignment.firstShortAt ??= committed;
    } else if (isLevel) {
      Object.assign(alignment, { confirmedNs: timeNs, matched: terms, matchedAt: committed, isShort: false });
      this.reportsCompaction ||= isCompacted(terms);
    } else if (this.isStillAligned(terms, alignment)) alignment.confirmedNs = timeNs;
  }

  private isStillAligned(terms: Terms, { matched }: Alignment): boolean {
    if (this.reportsCompaction && isCompacted(terms)) return true;
    return matched !== undefined && shareTermStart(matched, terms);
  }

  /** Whether the node's indexes were known to be right then, or later. */
  confirms({ node, timeNs }: Fact): boolean {
    return (this.nodes.get(node)?.confirmedNs ?? -1) >= timeNs;
  }

  /**
   * The nodes that may have compacted, if some log ends short. Uncommitted entries can make a compacted log look whole, so
   * a node is cleared only if its log was never short, and was whole at a commit index at which that one no longer was.
   * If the program is known to compact, the log must have been whole at a later index, and have no uncommitted entry in the end.
   */
  doubtfulNodes(): ReadonlySet<NodeId> {
    const all = [...this.nodes];
    const shortFrom = all.flatMap(([, { isShort, firstShortAt }]) => (isShort ? [firstShortAt!] : []));
    if (shortFrom.length === 0) return new Set();
    const earliest = Math.min(...shortFrom);
    const compacts = all.some(([, { compaction }]) => compaction.isSeen);
    const isWhole = ({ firstShortAt, matchedAt, hasUncommitted }: Alignment): boolean => {
      if (firstShortAt !== undefined) return false;
      return compacts ? matchedAt > earliest && !hasUncommitted : matchedAt >= earliest;
    };
    return new Set(all.filter(([, alignment]) => !isWhole(alignment)).map(([node]) => node));
  }
}

function isCompacted({ first }: Terms): boolean {
  return first > 1;
}

/** The first term of a log does not count, since it may have started before the entries that are shown. */
function shareTermStart(one: Terms, other: Terms): boolean {
  const starts = new Map(one.runs.slice(1).map(({ term, first }) => [term, first]));
  return other.runs.slice(1).some(({ term, first }) => starts.get(term) === first);
}
