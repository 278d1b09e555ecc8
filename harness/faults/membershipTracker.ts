/**
 * Tracks cluster membership under faults: the desired members, the confirmed members, and the nodes that must be
 * running. Pure bookkeeping; harness/run/memberChanges.ts sends the requests.
 *
 *   new node ──runs──▶ outside ──add──▶ member ──remove──▶ outside ──retire──▶ gone
 *
 * Invariants: node names are never reused, so an empty disk never returns under the name of a node that had data. At
 * most one disk is lost at a time, and no other member leaves until that one is replaced, so a majority with complete
 * data always remains. Hooks only remove a node and add it again, and decide themselves what becomes of its data.
 */
import { nodeId, nodeNumber, type NodeId } from '../base/ids.ts';
import type { MemberEffect, MembershipView } from './fault.ts';

/** A node's membership status. `unclear`: a change is in flight, or its outcome is unknown. */
export type MemberStatus = 'member' | 'outside' | 'unclear';

/** A membership change that has yet to be requested. */
export interface DueChange {
  readonly kind: 'add' | 'remove';
  readonly node: NodeId;
}

/** Every pair of nodes has a link, so the node count of a long run must be bounded. */
const nodesMax = 25;

export class MembershipTracker {
  private readonly isFixed: boolean;
  /** The nodes that have `join` and `leave` hooks, if hooks make the changes. */
  readonly hooked: readonly NodeId[] | undefined;
  private readonly initialSize: number;
  /** The desired members. */
  private readonly desired: Set<NodeId>;
  /** The status of every node, including former and pending members. */
  private readonly statuses: Map<NodeId, MemberStatus>;
  /** A node's status before the change that is in flight. */
  private readonly before = new Map<NodeId, MemberStatus>();
  /** Nodes that were destroyed along with their disks. */
  private readonly lost = new Set<NodeId>();
  /** Nodes that are leaving permanently. */
  private readonly retiring = new Set<NodeId>();
  /** The effects of the active entries, by entry id. */
  private readonly effects = new Map<number, MemberEffect>();
  /** The entry that last affected each node. */
  private readonly causes = new Map<NodeId, number>();
  private lastNumber: number;
  /** The cached result of `nodes`; null if stale. */
  private running: readonly NodeId[] | null;

  /** `nodes` must be in numeric order. `isFixed`: the cluster does not support membership changes. */
  constructor(nodes: readonly NodeId[], isFixed: boolean, hooked?: readonly NodeId[]) {
    this.hooked = hooked;
    this.isFixed = isFixed;
    this.initialSize = nodes.length;
    this.desired = new Set(nodes);
    this.statuses = new Map(nodes.map((node) => [node, 'member']));
    this.lastNumber = Math.max(0, ...nodes.map(nodeNumber));
    this.running = nodes;
  }

  /** The nodes that must be running, unless a fault has taken them down, in numeric order. */
  get nodes(): readonly NodeId[] {
    if (this.running !== null) return this.running;
    const running = [...this.statuses].filter(([node, status]) => this.mustRun(node, status));
    return (this.running = inOrder(running.map(([node]) => node)));
  }

  /** The members once all requested changes have been applied. */
  get members(): readonly NodeId[] {
    return inOrder(this.desired);
  }

  /** The members that the cluster has confirmed. */
  get confirmed(): readonly NodeId[] {
    return inOrder([...this.statuses.keys()].filter((node) => this.lastKnown(node) === 'member'));
  }

  /** Whether all requested changes have been applied. */
  get isSettled(): boolean {
    return this.unsettled.length === 0;
  }

  /** The view for faults; undefined if the membership is fixed. */
  get view(): MembershipView | undefined {
    if (this.isFixed) return undefined;
    const effects = [...this.effects.values()];
    const involved = new Set(effects.flatMap(({ leaves, joins }) => [leaves, joins]));
    const size = this.desired.size;
    // Temporary members do not count: they may leave before a removed member returns.
    const temporaryCount = effects.filter(
      ({ leaves, isPermanent }) => leaves === null && !isPermanent,
    ).length;
    const majority = (of: number): number => Math.floor(of / 2) + 1;
    return {
      fresh: this.lastNumber < nodesMax ? nodeId(this.lastNumber + 1) : null,
      free: this.members.filter((node) => !involved.has(node) && !this.lost.has(node)),
      known: [...this.statuses.keys()],
      mayShrink: size - temporaryCount - 1 >= majority(this.initialSize),
      mayLoseDisk: this.isSettled && !this.hasLostMember && size - 1 >= majority(size),
      ...(this.hooked && { hooks: { nodes: this.hooked, isBusy: effects.length > 0 || !this.isSettled } }),
    };
  }

  /** Starts an entry. Changes apply immediately, except that a lost node is replaced when its entry ends. */
  start(entry: number, effect: MemberEffect): void {
    this.running = null;
    this.effects.set(entry, effect);
    const { leaves, joins, isLost } = effect;
    if (joins !== null) this.lastNumber = Math.max(this.lastNumber, nodeNumber(joins));
    if (isLost && leaves !== null) this.lost.add(leaves);
    else this.applyChange(entry, effect);
  }

  /** Ends an entry, and undoes its change if that was temporary. */
  end(entry: number): void {
    const effect = this.effects.get(entry);
    if (effect === undefined) return;
    this.running = null;
    this.effects.delete(entry);
    const { leaves, joins, isLost, isPermanent } = effect;
    if (isLost) this.applyChange(entry, effect);
    else if (!isPermanent) this.applyChange(entry, { leaves: joins, joins: leaves });
    const gone = isPermanent ? leaves : joins;
    if (gone !== null) this.retiring.add(gone);
  }

  /** The changes to request now. There may be several at once; the cluster must serialise them. */
  get dueChanges(): readonly DueChange[] {
    const due = this.unsettled.map((node): DueChange => ({
      kind: this.desired.has(node) ? 'add' : 'remove',
      node,
    }));
    return this.hasLostMember ? due.filter(({ kind, node }) => kind === 'add' || this.lost.has(node)) : due;
  }

  /** Records that a change for this node was requested. Its status is unknown until the cluster responds. */
  requested(node: NodeId): void {
    this.before.set(node, this.lastKnown(node));
    this.setStatus(node, 'unclear');
  }

  /**
   * Records the outcome of a change: confirmed, indeterminate, or rejected (null). Returns the entry that caused it.
   */
  recordOutcome(node: NodeId, status: MemberStatus | null): number | undefined {
    this.setStatus(node, status ?? this.lastKnown(node));
    this.before.delete(node);
    return this.causes.get(node);
  }

  private setStatus(node: NodeId, status: MemberStatus): void {
    this.running = null;
    this.statuses.set(node, status);
  }

  private lastKnown(node: NodeId): MemberStatus {
    return this.before.get(node) ?? this.statuses.get(node) ?? 'outside';
  }

  get unsettled(): readonly NodeId[] {
    return [...this.statuses]
      .filter(([node, status]) => status !== (this.desired.has(node) ? 'member' : 'outside'))
      .map(([node]) => node);
  }

  private get hasLostMember(): boolean {
    return [...this.lost].some((node) => this.statuses.get(node) !== 'outside');
  }

  private mustRun(node: NodeId, status: MemberStatus): boolean {
    return !this.lost.has(node) && !(this.retiring.has(node) && status === 'outside');
  }

  private applyChange(entry: number, { leaves, joins }: Pick<MemberEffect, 'leaves' | 'joins'>): void {
    if (leaves !== null) this.desired.delete(leaves);
    if (joins !== null) {
      this.desired.add(joins);
      if (!this.statuses.has(joins)) this.statuses.set(joins, 'outside');
    }
    for (const node of [leaves, joins]) if (node !== null) this.causes.set(node, entry);
  }
}

function inOrder(nodes: Iterable<NodeId>): readonly NodeId[] {
  // A longer name has a higher number.
  return [...nodes].sort((left, right) => left.length - right.length || (left < right ? -1 : 1));
}
