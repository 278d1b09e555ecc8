/** Follows the messages of a simulated cluster, and what its nodes say of themselves, so that a run can wait for them. */
import type { NodeId } from '../../base/ids.ts';
import type { NodeView, Wait, Watcher } from '../../contract/watcher.ts';
import type { NamedLeader } from '../leader/leaderWatch.ts';
import type { RuntimePort } from '../runtimePort.ts';
import { waitUntil, type Waits } from '../waits.ts';
import type { RepeatedMessages } from './repeatedMessages.ts';
import { TrafficLeader } from './trafficLeader.ts';

export class ClusterWatch implements Watcher {
  isWatching = false;
  /** Whether the nodes say which of them leads. */
  hasRoles = false;
  /** Whether a commit index has risen at a node that did not lead. Some programs keep one only at the leader. */
  showsFollowersCommit = false;
  /** Receives the messages while it is set. */
  repeated: RepeatedMessages | undefined;
  waitsFor: Wait | undefined;
  acceptedProbes = 0;
  highestTerm = 0;
  /** Set for a system that names its protocol and shows no state. The answers to the polls for its leader are then its views. */
  readonly followsStatus: boolean;
  readonly traffic = new TrafficLeader();
  readonly views = new Map<NodeId, NodeView>();
  /** The nodes whose last view said that they have no vote, even if they have been killed since. */
  readonly learners = new Set<NodeId>();
  private readonly port: RuntimePort;
  private arrivals = 0;
  private awaited: (() => boolean) | undefined;

  constructor(port: RuntimePort, followsStatus = false) {
    this.port = port;
    this.followsStatus = followsStatus;
  }

  get isOverdue(): boolean {
    return this.repeated !== undefined;
  }

  get seesLeaders(): boolean {
    return this.hasRoles || this.traffic.hasLearned;
  }

  /** The nodes that believe that they lead. */
  get claimants(): readonly NodeId[] {
    if (!this.hasRoles) return [...this.traffic.claimants];
    return [...this.views].filter(([, { isLeader }]) => isLeader).map(([node]) => node);
  }

  /** The member that leads in the highest term that any member knows. */
  leaderOf(group: readonly NodeId[]): NodeId | undefined {
    const { views, traffic } = this;
    if (!this.hasRoles) return group.find((node) => node === traffic.newest && traffic.claimants.has(node));
    let highest = 0;
    for (const node of group) highest = Math.max(highest, views.get(node)?.term ?? 0);
    return group.find((node) => views.get(node)?.isLeader === true && views.get(node)?.term === highest);
  }

  onKilled(node: NodeId): void {
    this.views.delete(node);
    this.traffic.claimants.delete(node);
  }

  /** None of these nodes leads until it says so again. Their terms stay, since those never fall. */
  forgetRoles(nodes: readonly NodeId[]): void {
    for (const [node, view] of this.views)
      if (nodes.includes(node)) this.views.set(node, { ...view, isLeader: false });
  }

  onStatus(node: NodeId, named: NamedLeader): void {
    if (!this.followsStatus) return;
    const term = named.term ?? this.views.get(node)?.term ?? 0;
    const describe = (): string => JSON.stringify(named);
    this.onView(node, { isLeader: named.leader === node, term, sampledNs: this.port.nowNs, describe });
  }

  *until(condition: () => boolean, limitMs: number): Waits {
    this.awaited = condition;
    try {
      yield* waitUntil(this.port, condition, this.port.inMs(Math.ceil(limitMs)));
    } finally {
      this.awaited = undefined;
    }
  }

  /** Waits until this many more messages have arrived. */
  *messages(count: number, limitMs: number): Waits {
    const total = this.arrivals + count;
    yield* this.until(() => this.arrivals >= total, limitMs);
  }

  onSend(from: NodeId, to: NodeId, kind: string, isLearnt: boolean): boolean {
    this.traffic.onSend(from, to, kind, isLearnt);
    return this.isDue;
  }

  onArrival(from: NodeId, to: NodeId, text: () => string): boolean {
    this.arrivals++;
    this.repeated?.add(from, to, text());
    return this.isDue;
  }

  onView(node: NodeId, view: NodeView): boolean {
    this.hasRoles ||= view.isLeader === true;
    this.showsFollowersCommit ||= commitsAsFollower(this.views.get(node), view);
    this.highestTerm = Math.max(this.highestTerm, view.term);
    this.views.set(node, view);
    if (view.isLearner === true) this.learners.add(node);
    else this.learners.delete(node);
    return this.isDue;
  }

  private get isDue(): boolean {
    return this.awaited?.() === true;
  }
}

function commitsAsFollower(before: NodeView | undefined, now: NodeView): boolean {
  if (before?.commit === undefined || now.commit === undefined) return false;
  return !before.isLeader && !now.isLeader && before.term === now.term && now.commit > before.commit;
}
