/**
 * Chooses the node for each request. A client starts at its home node and then sticks to the node that last
 * responded, until that node fails. Reads and writes are tracked separately: a system may serve reads anywhere but
 * writes only at its leader, and a client that keeps reading from the same node is the one that sees a deposed
 * leader's stale state. Single operations visit the nodes that would otherwise be spared (coverage.ts).
 *
 * Some guarantees hold only for sticky sessions (Sessions in harness/contract/claim.ts). In that case a process is either
 * bound to the first node that responded, until a redirect ends its session, or it reads only from its home node.
 */
import type { NodeId } from '../base/ids.ts';
import type { Sessions } from '../contract/claim.ts';
import type { Prng } from '../base/prng.ts';

/** Fraction of operations sent to the home node instead of the remembered one, so that clients spread out again. */
const homeRatio = 0.02;
export const pauseMinMs = 5;
const pauseMaxMs = 200;
/** A client that keeps to one side of a cut is there to meet a new leader in its first moments. */
const sidePauseMaxMs = 40;

/** When an operation may go to another node than its client's: at `any` time, only in a new session, or never. */
export type Freedom = 'any' | 'between-sessions' | 'none';

export class NodeChoice {
  /** The only nodes that the current operation may go to, unless it is bound to a node (sides.ts). */
  side: readonly NodeId[] | null = null;
  private nodes: readonly NodeId[];
  private home: NodeId;
  private readonly prng: Prng;
  private readNode: NodeId;
  private writeNode: NodeId;
  /** The node to which a `one-node` session is bound, once it has started. */
  private boundNode: NodeId | null = null;
  private readonly sessions: Sessions;
  /** The node that gets all updates, if the others would not pass them on or name it. */
  private readonly writer: NodeId | undefined;
  /** Consecutive failed attempts. */
  private failures = 0;
  /** What the client returns to after a visit. */
  private beforeVisit: { readNode: NodeId; writeNode: NodeId; failures: number } | null = null;

  constructor(
    nodes: readonly NodeId[],
    home: NodeId,
    prng: Prng,
    sessions: Sessions = 'roaming',
    writer?: NodeId,
  ) {
    this.writer = writer;
    this.sessions = sessions;
    this.nodes = nodes;
    this.home = home;
    this.prng = prng;
    this.readNode = home;
    this.writeNode = home;
  }

  /**
   * Applies a membership change. `home` replaces a home node that has left. Returns true if the process was bound to
   * a node that has left.
   */
  setNodes(nodes: readonly NodeId[], home: NodeId): boolean {
    const isGone = (node: NodeId | null): boolean => node !== null && !nodes.includes(node);
    const isStranded = isGone(this.boundNode) || (this.sessions === 'reads-at-one-node' && isGone(this.home));
    this.nodes = nodes;
    const { beforeVisit } = this;
    if (beforeVisit !== null && [beforeVisit.readNode, beforeVisit.writeNode].some(isGone))
      this.beforeVisit = null;
    if (isGone(this.home)) this.home = home;
    if (isGone(this.readNode)) this.readNode = this.home;
    if (isGone(this.writeNode)) this.writeNode = this.home;
    if (isGone(this.boundNode)) this.boundNode = null;
    return isStranded;
  }

  /** The node to try first for a new operation. */
  entry(isObserver: boolean): NodeId {
    if (this.isSticky(isObserver) || (!isObserver && this.writer !== undefined)) return this.next(isObserver);
    return this.prng.chance(homeRatio) ? this.onSide(this.home) : this.next(isObserver);
  }

  /** The remembered node. */
  next(isObserver: boolean): NodeId {
    if (this.boundNode !== null) return this.boundNode;
    if (this.isSticky(isObserver)) return this.home;
    return isObserver ? this.onSide(this.readNode) : (this.writer ?? this.onSide(this.writeNode));
  }

  /** Whether it is a member, and on the current operation's side. */
  mayGoTo(node: NodeId): boolean {
    return this.nodes.includes(node) && (this.side?.includes(node) ?? true);
  }

  private onSide(node: NodeId): NodeId {
    return this.side === null || this.side.includes(node) ? node : this.prng.pick(this.side);
  }

  /** Whether operations of this kind are bound to one node. */
  isSticky(isObserver: boolean): boolean {
    return this.boundNode !== null || (isObserver && this.sessions === 'reads-at-one-node');
  }

  freedom(isObserver: boolean): Freedom {
    if (this.sessions === 'one-node') return this.writer === undefined ? 'between-sessions' : 'none';
    if (isObserver) return this.sessions === 'roaming' ? 'any' : 'between-sessions';
    return this.writer === undefined ? 'any' : 'none';
  }

  /** The node of a session that stays at one, or at which the next will start. */
  get sessionNode(): NodeId {
    return this.sessions === 'one-node' ? (this.boundNode ?? this.readNode) : this.home;
  }

  /** Whether the latest attempt was executed, even if its precondition failed. */
  get wasServed(): boolean {
    return this.failures === 0;
  }

  /** Until `endVisit`, nothing is learnt. So a client neither loses the leader, nor leaves a deposed one that it reads from. */
  startVisit(): void {
    const { readNode, writeNode, failures } = this;
    this.beforeVisit = { readNode, writeNode, failures };
    this.failures = 0;
  }

  endVisit(): void {
    if (this.beforeVisit === null) return;
    this.readNode = this.beforeVisit.readNode;
    this.writeNode = this.beforeVisit.writeNode;
    this.failures = this.beforeVisit.failures;
    this.beforeVisit = null;
  }

  /** Makes a node the client's home. The session must then end. Returns false if the node is no longer a member. */
  moveTo(node: NodeId): boolean {
    if (!this.nodes.includes(node)) return false;
    this.home = node;
    this.failures = 0;
    this.remember(true, node);
    return true;
  }

  /** Called when a new process takes over the thread. */
  endSession(): void {
    this.boundNode = null;
  }

  /** Exponential backoff, from 5 ms to 200 ms. */
  get pauseMs(): number {
    const maxMs = this.side === null ? pauseMaxMs : sidePauseMaxMs;
    return Math.min(maxMs, pauseMinMs * 2 ** Math.max(0, this.failures - 1));
  }

  onResponse(isObserver: boolean, node: NodeId): void {
    this.failures = 0;
    if (this.sessions === 'one-node') this.boundNode ??= node;
    this.remember(isObserver, node);
  }

  /** A pinned operation got a response: resets the backoff, but keeps the remembered nodes. */
  resetBackoff(): void {
    this.failures = 0;
  }

  /** A pinned operation failed: increases the backoff. */
  increaseBackoff(): void {
    this.failures++;
  }

  /** A node named another node as the leader. */
  redirected(isObserver: boolean, leader: NodeId): void {
    this.remember(isObserver, leader);
  }

  /** Falls back to the home node after the first failure, then tries all nodes round-robin. */
  failed(isObserver: boolean, node: NodeId): void {
    this.failures++;
    const after = this.nodes[(this.nodes.indexOf(node) + 1) % this.nodes.length] ?? this.home;
    this.remember(isObserver, this.failures === 1 && node !== this.home ? this.home : after);
  }

  private remember(isObserver: boolean, node: NodeId): void {
    // The first operation of a session, read or write, determines the node for all of them.
    const isOneNode = this.sessions === 'one-node';
    if (isObserver || isOneNode) this.readNode = node;
    if (!isObserver || isOneNode) this.writeNode = node;
  }
}
