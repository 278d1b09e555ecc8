/**
 * Learns from clients' writes whether only one node at a time accepts them, and which. An acknowledgement alone says
 * nothing, because followers may forward. Nor does a refusal, because during an election or a fault any node may refuse.
 */
import type { NodeId } from '../../base/ids.ts';

export class Writers {
  /** The node that acknowledged the latest write. */
  last: NodeId | null = null;
  /** Several nodes were seen to accept writes side by side. */
  isShared = false;
  /** The other nodes were seen to refuse writes while one accepted them. */
  private isExclusive: boolean;
  /** Nothing suggests that `last` has stopped accepting writes. */
  private isCurrent = false;
  /** The nodes that have refused since `last` took over. */
  private readonly refusing = new Set<NodeId>();
  /** The nodes that accepted their latest write, since the last fault. */
  private readonly accepting = new Set<NodeId>();
  private readonly nodes: () => readonly NodeId[];

  /** `isDeclared`: the program says that it has a single writer, so clients try no other. */
  constructor(nodes: () => readonly NodeId[], isDeclared: boolean) {
    this.nodes = nodes;
    this.isExclusive = isDeclared;
  }

  /** The only node that accepts writes; null if there is none, or if that is not established. */
  get sole(): NodeId | null {
    return this.isExclusive && !this.isShared && this.isCurrent ? this.last : null;
  }

  /** `isCalm`: no fault is active. */
  onAccepted(node: NodeId, isCalm: boolean): void {
    const { refusing, accepting, last } = this;
    const isAgain = node === last && this.isCurrent;
    // Earlier refusals may date from a time without a leader.
    if (refusing.has(node) || (last !== null && !isAgain)) refusing.clear();
    if (isCalm) {
      this.isShared ||= last !== null && last !== node && accepting.has(node) && accepting.has(last);
      this.isExclusive ||= isAgain && this.nodes().every((other) => other === node || refusing.has(other));
      accepting.add(node);
    }
    this.last = node;
    this.isCurrent = true;
  }

  onRefused(node: NodeId, isCalm: boolean): void {
    this.accepting.delete(node);
    if (isCalm) this.refusing.add(node);
    if (node === this.last) this.doubt();
  }

  onFault(): void {
    this.accepting.clear();
  }

  /** Until the next acknowledgement, no node counts as the writer. */
  doubt(): void {
    this.isCurrent = false;
  }
}
