/**
 * Tells whose logs have the indexes that they seem to have. They are wrong if a program has compacted its log without
 * saying so. Such a log stays shorter than the commit index, whereas one that has lost entries gets them again.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Fact } from './facts.ts';

interface Alignment {
  highestCommitted: number;
  /** When the log last ended at the commit index, and that index. */
  matchedNs: number;
  matchedAt: number;
  /** It has been shorter than the commit index since. */
  isShort: boolean;
  /** The commit index when it was first shorter. */
  firstShortAt?: number;
}

export class Alignments {
  private readonly nodes = new Map<NodeId, Alignment>();

  /** Facts arrive in order of time. */
  add({ node, timeNs, log }: Fact): void {
    if (log === undefined) return;
    const { end, committed } = log;
    const alignment = this.nodes.get(node) ?? {
      highestCommitted: 0,
      matchedNs: -1,
      matchedAt: 0,
      isShort: false,
    };
    this.nodes.set(node, alignment);
    alignment.highestCommitted = Math.max(alignment.highestCommitted, committed);
    // A leader under load is rarely seen with every entry committed.
    const isLevel = committed > 0 && committed === alignment.highestCommitted && end <= committed + 1;
    if (end < committed) {
      alignment.isShort = true;
      alignment.firstShortAt ??= committed;
    } else if (isLevel) Object.assign(alignment, { matchedNs: timeNs, matchedAt: committed, isShort: false });
  }

  /** Whether the node's log has matched its commit index since. */
  confirms({ node, timeNs }: Fact): boolean {
    return (this.nodes.get(node)?.matchedNs ?? -1) >= timeNs;
  }

  /**
   * The nodes that may have compacted, if some log ends short. Uncommitted entries can make a compacted log look whole, so
   * a node is cleared only if its log was never short, and was whole at a commit index at which that one no longer was.
   */
  doubtfulNodes(): ReadonlySet<NodeId> {
    const all = [...this.nodes];
    const shortFrom = all.flatMap(([, { isShort, firstShortAt }]) => (isShort ? [firstShortAt!] : []));
    if (shortFrom.length === 0) return new Set();
    const isWhole = ({ firstShortAt, matchedAt }: Alignment): boolean =>
      firstShortAt === undefined && matchedAt >= Math.min(...shortFrom);
    return new Set(all.filter(([, alignment]) => !isWhole(alignment)).map(([node]) => node));
  }
}
