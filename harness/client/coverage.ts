/**
 * Sees to it that every node gets every kind of operation. Clients keep to the nodes that serve them (nodeChoice.ts), and some
 * only read. Left alone, they would never write at some nodes, nor return to one that has restarted.
 *
 * A node is *due* for a kind of operation if it has gone without one for long, or if a fault has touched it since. The next such
 * operation then *visits* that node. Waits are counted in operations of the kind, so they suit every rate. No random number is
 * drawn. O(nodes) per operation.
 */
import type { NodeId } from '../base/ids.ts';
import type { ClusterAction } from '../contract/runtime.ts';

/** How long a node may go without an operation, in multiples of the wait that it has if all nodes get the same number. */
const patience = {
  /** For its first one. */
  first: 1,
  served: 4,
  /** It doubles from `first` with each operation that the node fails or passes on, up to this. */
  unservedMax: 16,
  /** A session has to end before its client can move, and long sessions show more. Chance alone almost never exceeds this. */
  session: 12,
} as const;

/** An operation that timed out has held up its client, so it counts as this many that were not served. */
const timeoutWeight = 3;

/** After a visit that no node served, so many operations of its kind stay with their clients. This bounds the added failures. */
const restOperations = 8;
/** A visit may hang until it times out. At most this share of the clients are on one with a read, and as many with an update. */
const visitorsShare = 0.1;

/** What a node has had of one kind of operation. */
interface Account {
  /** The kind's `count` at the node's latest operation. Undefined before its first. */
  askedAt: number | undefined;
  /** Consecutive operations that it did not serve. */
  unserved: number;
  /** How hard the faults since its latest operation have hit it; 0 if none has. */
  urgency: number;
}

interface Kind {
  /** The operations of this kind so far. */
  count: number;
  restsUntil: number;
  readonly accounts: Map<NodeId, Account>;
}

/** An operation that is about to be sent. */
export interface Errand {
  readonly thread: number;
  readonly f: string;
  readonly isObserver: boolean;
  /** Where its client would send it. */
  readonly node: NodeId;
}

export class Coverage {
  private readonly kinds = new Map<string, Kind>();
  /** The nodes that are down or paused. */
  private readonly stopped = new Set<NodeId>();
  /** The operation in progress on each thread. */
  private readonly open = new Map<number, Errand & { readonly isVisit: boolean }>();
  private readonly visitorsMax: number;
  private nodes: readonly NodeId[];

  constructor(nodes: readonly NodeId[], concurrency: number) {
    this.nodes = nodes;
    this.visitorsMax = Math.ceil(visitorsShare * concurrency);
  }

  setNodes(nodes: readonly NodeId[]): void {
    this.nodes = nodes;
  }

  /** The node that an operation should visit, if any. `isAllowed` says where it may go. */
  nodeToVisit(errand: Errand, isAllowed: (node: NodeId) => boolean): NodeId | undefined {
    const kind = this.kindOf(errand.f);
    if (kind.count < kind.restsUntil) return undefined;
    const due = this.mostDue(kind, (node, account) => isAllowed(node) && this.isDue(kind, account));
    if (due === undefined || this.visitors(errand.isObserver) >= this.visitorsMax) return undefined;
    // The operation is needed as much where it would go anyway.
    const own = accountOf(kind, errand.node);
    const isNeeded = this.isDue(kind, own) && own.urgency >= accountOf(kind, due).urgency;
    return isNeeded && !this.stopped.has(errand.node) ? undefined : due;
  }

  /**
   * For an operation of a session that stays at its node: the node at which the client should start a new one afterwards, if any.
   * `sessions` has the node of every client's session.
   */
  nodeToMoveTo(errand: Errand, sessions: readonly NodeId[]): NodeId | undefined {
    const kind = this.kindOf(errand.f);
    if (kind.count < kind.restsUntil) return undefined;
    const isShared = (node: NodeId): boolean => sessions.indexOf(node) !== sessions.lastIndexOf(node);
    const isSpare = isShared(errand.node) || this.stopped.has(errand.node);
    // A client that is alone at its node leaves it only if no other can be spared.
    const mayLeave = isSpare || !sessions.some(isShared);
    const due = this.mostDue(kind, (node, account) => {
      if (node === errand.node) return false;
      const isOverdue = waitOf(kind, account) >= patience.session * this.nodes.length;
      if (sessions.includes(node)) return isOverdue && account.unserved === 0;
      if (isSpare) return this.isDue(kind, account);
      const isUnasked = account.askedAt === undefined && this.isDue(kind, account);
      return mayLeave && (isOverdue || isUnasked || account.urgency > accountOf(kind, errand.node).urgency);
    });
    if (due !== undefined) kind.restsUntil = kind.count + restOperations;
    return due;
  }

  /** `errand.node` is the node that gets the operation first. */
  onInvoked(errand: Errand, isVisit: boolean): void {
    const kind = this.kindOf(errand.f);
    const account = accountOf(kind, errand.node);
    kind.count++;
    account.askedAt = kind.count;
    account.urgency = 0;
    this.open.set(errand.thread, { ...errand, isVisit });
  }

  /** `server` is the node that executed the thread's operation, if one is known to have. */
  onCompleted(thread: number, server: NodeId | undefined, hasTimedOut: boolean): void {
    const errand = this.open.get(thread);
    if (errand === undefined) return;
    this.open.delete(thread);
    const kind = this.kindOf(errand.f);
    const account = accountOf(kind, errand.node);
    account.unserved = server === errand.node ? 0 : account.unserved + (hasTimedOut ? timeoutWeight : 1);
    if (errand.isVisit && server === undefined) kind.restsUntil = kind.count + restOperations;
  }

  /** Takes note of actions that have taken effect. A node that they have started is ready. */
  onPerformed(actions: readonly ClusterAction[]): void {
    for (const action of actions) {
      if (action.kind === 'kill' || action.kind === 'stop' || action.kind === 'pause')
        this.stopped.add(action.node);
      if (action.kind === 'start' || action.kind === 'resume') this.stopped.delete(action.node);
    }
    for (const [node, urgency] of urgenciesOf(actions, this.nodes.length))
      for (const kind of this.kinds.values()) {
        const account = accountOf(kind, node);
        account.urgency = Math.max(account.urgency, urgency);
        account.unserved = 0;
        kind.restsUntil = 0;
      }
  }

  private isDue(kind: Kind, account: Account): boolean {
    return account.urgency > 0 || waitOf(kind, account) >= patienceOf(account) * this.nodes.length;
  }

  /** Among the running nodes that qualify, the most urgent, and then the one that has waited longest. */
  private mostDue(kind: Kind, qualifies: (node: NodeId, account: Account) => boolean): NodeId | undefined {
    let best: { readonly node: NodeId; readonly account: Account } | undefined;
    for (const node of this.nodes) {
      const account = accountOf(kind, node);
      if (this.stopped.has(node) || !qualifies(node, account)) continue;
      if (best === undefined || precedes(account, best.account)) best = { node, account };
    }
    return best?.node;
  }

  private visitors(isObserver: boolean): number {
    return [...this.open.values()].filter((one) => one.isVisit && one.isObserver === isObserver).length;
  }

  private kindOf(f: string): Kind {
    const kind = this.kinds.get(f) ?? { count: 0, restsUntil: 0, accounts: new Map() };
    this.kinds.set(f, kind);
    return kind;
  }
}

function accountOf({ accounts }: Kind, node: NodeId): Account {
  const known = accounts.get(node);
  if (known !== undefined) return known;
  const account = { askedAt: undefined, unserved: 0, urgency: 0 };
  accounts.set(node, account);
  return account;
}

function waitOf({ count }: Kind, { askedAt = 0 }: Account): number {
  return count - askedAt;
}

function patienceOf({ askedAt, unserved }: Account): number {
  if (askedAt === undefined) return patience.first;
  return unserved === 0 ? patience.served : Math.min(patience.unservedMax, patience.first * 2 ** unserved);
}

function precedes(one: Account, other: Account): boolean {
  if (one.urgency !== other.urgency) return one.urgency > other.urgency;
  return (one.askedAt ?? 0) < (other.askedAt ?? 0);
}

/** A link that changes counts for both its ends, and twice if it is cut. A return to service outweighs the loss of all links. */
function urgenciesOf(actions: readonly ClusterAction[], nodes: number): ReadonlyMap<NodeId, number> {
  const urgencies = new Map<NodeId, number>();
  const add = (node: NodeId, urgency: number): void => {
    urgencies.set(node, (urgencies.get(node) ?? 0) + urgency);
  };
  for (const action of actions) {
    if (action.kind === 'link')
      for (const end of [action.from, action.to]) add(end, action.rule.mode === 'pass' ? 1 : 2);
    else if (action.kind === 'start' || action.kind === 'resume' || action.kind === 'custom')
      add(action.node, 4 * nodes);
  }
  return urgencies;
}
