/**
 * Knows who leads, and how it knows:
 * - `state`: the nodes' roles in samples of their state, or the status of a reference model, a database or a user's test.
 *   The highest term wins.
 * - `writes`: it is the only node that accepts writes. That overrules a state which keeps saying otherwise.
 * - `route`: the same, and the program's leader route agrees. By itself, that route is only a hint.
 *
 * Otherwise the leader is unknown. Faults then aim at a guess, which is never reported as a fact. The route is polled
 * periodically for display, and shortly before each fault. Polls are not part of the history.
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf } from '../../base/json.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { LeaderObservations } from '../../contract/failover.ts';
import type { LeaderSource } from '../../contract/faultEvent.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { RaftState } from '../../contract/trace.ts';
import type { BackgroundRequests } from '../backgroundRequests.ts';
import { KeyOwners } from './keyOwners.ts';
import { nodeNamed, RouteHint } from './routeHint.ts';
import { Succession, type Claim } from './succession.ts';
import { Writers } from './writers.ts';

/**
 * How far the leader route is believed.
 * - `certain`: writes are not examined, because the nodes are Ordeal's own or have no leader.
 * - `status`: the tester wrote it, so it counts as state.
 * - `hint`: it is part of the program under test.
 */
export type RouteTrust = 'certain' | 'status' | 'hint';

/** What a node has answered when asked who leads. */
export interface NamedLeader {
  readonly leader: NodeId | null;
  readonly term: number | undefined;
}

export interface LeaderWatchOptions {
  /** The current nodes. */
  readonly nodes: () => readonly NodeId[];
  readonly profile: ApiProfile;
  /** The polling interval when no fault needs the leader. */
  readonly pollMs: number;
  readonly trust: RouteTrust;
  /** Whether `onSample` will be called. */
  readonly isSampled: boolean;
  /** The node that the program is told to make its first leader. */
  readonly assumed?: NodeId | undefined;
  readonly requests: BackgroundRequests;
  /** When the leader is next needed: in the past if a fault is waiting, and infinite if it is not needed. */
  readonly wantedNs: () => number;
  /** Called when the target changes. */
  readonly onChange?: () => void;
  /** Called with each answer to a poll. */
  readonly onStatus?: (node: NodeId, named: NamedLeader) => void;
}

const pollTimeoutMs = 1000;
/** Poll this long before the leader is needed: responses take time to arrive, but also go stale. */
const aheadMs = 40;
/** Statuses that mean the route does not exist. */
const noRouteStatuses: readonly number[] = [404, 405, 501];
/** The polling interval while a fault is waiting for a leader. */
const urgentPollMs = 60;
/** State may lag behind a new leader's first acknowledgement, but is wrong after this many. */
const contradictionsMax = 2;

export class LeaderWatch {
  /** The number of leader changes, by the source that shows the most, and of reported terms with a leader. */
  changes = 0;
  elections = 0;
  /** A leader has accepted a write and then lost its term, with no fault in between. */
  hadCalmElection = false;
  readonly keyOwners = new KeyOwners();
  /** The stated leader has accepted a write since the last fault. */
  private hasServedInCalm = false;
  private changesByTerm = 0;
  private readonly byStatus = new Succession();
  private readonly byWrites = new Succession();
  private hadSoleWriter = false;
  private readonly options: LeaderWatchOptions;
  private readonly writers: Writers;
  private readonly route: RouteHint;
  /** The leader according to the state, and its term. */
  private stated: NodeId | null = null;
  private statedTerm: number | null = null;
  /** The node whose status first had that term. */
  private statedBy: NodeId | null = null;
  /** The stated leader has since shown another role in its term, or is no longer named by `statedBy`. */
  private isDisowned = false;
  /** The writes that another node has accepted since, as the only writer and without faults. */
  private contradictions = 0;
  private polledNs = -Infinity;
  /** The samples of the nodes' state include their roles. */
  private hasRoles = false;
  private lacksRoute = false;
  private isCalm = true;
  /** The number of faults that were aimed at a guess. */
  private guesses = 0;
  private announced: NodeId | null;

  constructor(options: LeaderWatchOptions) {
    this.options = options;
    this.writers = new Writers(options.nodes, options.profile.writesAtFirst === true);
    this.route = new RouteHint(options.nodes);
    this.announced = this.target;
  }

  /** Null if the leader is unknown. */
  get leader(): NodeId | null {
    return this.believed ?? this.writers.sole;
  }

  /**
   * The leader, with a number that rises at each takeover. If roles have no terms, `leader` alternates for as long as a deposed
   * leader keeps its role, so the newer claim counts.
   */
  get latestClaim(): Claim {
    const lacksTerms = this.hasRoles && this.statedTerm === null && this.believed !== null;
    if (lacksTerms && !this.byStatus.isDisputed) return this.byStatus.latestClaim;
    return { leader: this.leader, number: this.changes };
  }

  get observed(): LeaderObservations {
    const isNamed = this.stated !== null && (this.statedTerm !== null || !this.byStatus.isDisputed);
    // Without terms, a route's changes are not counted.
    const isHinted = this.route.node !== null && this.route.term !== null;
    const isKnown = isNamed || ((this.hadSoleWriter || isHinted) && !this.writers.isShared);
    return { isNamed, isKnown, changes: this.changes };
  }

  get source(): LeaderSource {
    if (this.believed !== null || this.options.trust === 'certain') return 'state';
    if (this.writers.sole === null) return 'unknown';
    return this.route.isConfirmed === true ? 'route' : 'writes';
  }

  get term(): number | null {
    if (this.source === 'state') return this.statedTerm;
    return this.source === 'route' ? this.route.term : null;
  }

  /** The node that the state or the route names, unless writes contradict it. */
  get reported(): NodeId | null {
    return this.believed ?? this.route.node;
  }

  /** Whether several nodes accept writes, as they do if followers forward. */
  get hasSeveralWriters(): boolean {
    return this.writers.isShared;
  }

  /** Whether the nodes have yet to name their first leader, and may still do so. */
  get awaitsReport(): boolean {
    const { profile, isSampled, trust } = this.options;
    if (this.stated !== null) return false;
    if (isSampled && trust === 'hint') return true;
    return this.hasRoles || (profile.leader !== undefined && !this.lacksRoute && this.route.name === null);
  }

  /** The node at which to aim a fault that is meant for the leader; null if the fault should wait. */
  get target(): NodeId | null {
    const { nodes, assumed, trust } = this.options;
    const { last, isShared } = this.writers;
    const likely = this.leader ?? (isShared ? null : this.route.node);
    if (likely !== null || trust === 'certain') return likely;
    if (last !== null && !isShared) return last;
    if (last === null && this.awaitsReport) return assumed ?? null;
    // A hint that no write can confirm gets every second fault. The other nodes take turns.
    const hint = this.route.node ?? assumed;
    if (hint !== undefined && this.guesses % 2 === 0) return hint;
    const others = nodes().filter((node) => node !== hint);
    return others[(hint === undefined ? this.guesses : this.guesses >> 1) % others.length] ?? hint ?? null;
  }

  private get believed(): NodeId | null {
    return this.contradictions < contradictionsMax ? this.stated : null;
  }

  /**
   * Polls every node that has no poll in flight. Returns the time of the next poll, or null if there is no leader
   * route.
   */
  poll(nowNs: number): number | null {
    const { nodes, profile, requests } = this.options;
    const { leader: request } = profile;
    if (request === undefined || (this.hasRoles && this.lacksRoute)) return null;
    this.polledNs = nowNs;
    for (const node of nodes()) {
      const onOutcome = (outcome: WireOutcome): void => this.onPollOutcome(node, outcome);
      requests.request(
        { purpose: `leader ${node}`, node, request, timeoutMs: pollTimeoutMs, onOutcome },
        nowNs,
      );
    }
    return this.nextNs;
  }

  /** The time of the next poll, which comes early if the leader is needed now or soon. */
  get nextNs(): number | null {
    const { profile, pollMs, wantedNs } = this.options;
    if (profile.leader === undefined || (this.hasRoles && this.lacksRoute)) return null;
    const wantedPollNs = Math.max(this.polledNs + urgentPollMs * 1e6, wantedNs() - aheadMs * 1e6);
    return Math.min(this.polledNs + pollMs * 1e6, wantedPollNs);
  }

  /** Receives the outcome of one attempt to write. */
  onWrite(node: NodeId, isAccepted: boolean, key?: string): void {
    const { writers, isCalm, options } = this;
    this.hasServedInCalm ||= isAccepted && isCalm && node === this.stated;
    // A proxy does not tell which node served a request.
    if (options.trust === 'certain' || !options.nodes().includes(node)) return;
    if (isCalm && key !== undefined) this.keyOwners.onWrite(node, key, isAccepted);
    if (this.keyOwners.isSharded) this.onSharded();
    if (isAccepted) writers.onAccepted(node, isCalm);
    else writers.onRefused(node, isCalm);
    if (!isAccepted) this.byWrites.onStatement(node, null);
    if (writers.sole === node) {
      this.hadSoleWriter = true;
      this.byWrites.onStatement(node, node);
      this.route.compare(node, isCalm);
      if (node === this.stated) this.contradictions = 0;
      // During a fault, a deposed leader may still acknowledge writes.
      else if (isCalm) this.contradictions++;
    }
    this.announce();
  }

  /** The nodes divide the keys, so writes show no leader, and what looked like its changes were changes of key. */
  onSharded(): void {
    this.keyOwners.isSharded = true;
    this.writers.isShared = true;
    this.announce();
  }

  setCalm(isCalm: boolean): void {
    this.isCalm = isCalm;
    if (isCalm) return;
    this.hasServedInCalm = false;
    this.writers.onFault();
    this.keyOwners.onFault();
    this.byStatus.onFault();
    this.byWrites.onFault();
  }

  /** A fault has hit the leader, which may therefore be replaced. */
  onLeaderHit(): void {
    this.writers.doubt();
  }

  /** A fault was aimed at `target` while the leader was unknown. */
  onGuess(): void {
    this.guesses++;
  }

  onSample(node: NodeId, { role, term }: RaftState): void {
    if (role === undefined) return;
    this.hasRoles = true;
    if (term === undefined) this.byStatus.onStatement(node, role === 'leader' ? node : null);
    if (role === 'leader') this.claim(node, term);
    // A sample from the middle of an update can show the old leader in the new term.
    else if (node === this.stated && term === this.statedTerm) this.isDisowned = true;
  }

  private onPollOutcome(polled: NodeId, outcome: WireOutcome): void {
    if (outcome.kind !== 'answer') return;
    const { nodes, trust } = this.options;
    const { leader, term: given } = outcome.status === 200 ? fieldsOf(outcome.body) : {};
    const term = typeof given === 'number' ? given : undefined;
    // Programs also say "no leader" with -1 or an empty string.
    const name = typeof leader === 'string' || (typeof leader === 'number' && leader >= 0) ? `${leader}` : '';
    const node = nodeNamed(name, nodes());
    if (node === null)
      this.lacksRoute ||=
        noRouteStatuses.includes(outcome.status) || (outcome.status === 200 && leader !== null);
    this.options.onStatus?.(polled, { leader: node, term });
    // Terms alone miss a change: a Redis Sentinel gives the new term before it names the new leader.
    const isCurrent = term === undefined || term >= (this.statedTerm ?? -1);
    if (trust !== 'hint') this.byStatus.onStatement(polled, isCurrent ? node : null);
    if (trust === 'hint' && name !== '') this.hint(name, term);
    else if (node !== null) this.onNamed(polled, node, term);
    this.announce();
  }

  /** The node that was first to name the leader of a term may correct itself, as that Sentinel does once its failover ends. */
  private onNamed(polled: NodeId, node: NodeId, term: number | undefined): void {
    const { stated, statedTerm } = this;
    const isRetracted = polled === this.statedBy && node !== stated && term === statedTerm;
    if (isRetracted) this.isDisowned = true;
    this.claim(node, term);
    if (this.statedTerm !== statedTerm) this.statedBy = polled;
  }

  private hint(name: string, term: number | undefined): void {
    const { route, writers } = this;
    const { name: before, isConfirmed } = route;
    if (!route.onResponse(name, term)) return;
    const isChange = before !== null && before !== name;
    // A route that was right so far knows of a new leader before any write does.
    if (isChange && isConfirmed === true) writers.doubt();
    if (this.stated !== null) return;
    this.elections++;
    if (isChange && term !== undefined) this.changesByTerm++;
  }

  /** A claim without a term overrides earlier ones. */
  private claim(node: NodeId, term: number | undefined): void {
    const isNew = this.stated !== node;
    const isCorrection = this.isDisowned && isNew && term === this.statedTerm;
    if (term === undefined ? !isNew : term <= (this.statedTerm ?? -1) && !isCorrection) return;
    // The route may have reported the first election already.
    if (this.stated !== null || this.elections === 0) this.elections++;
    if (this.statedTerm !== null && isNew) this.changesByTerm++;
    this.hadCalmElection ||= this.hasServedInCalm;
    this.isDisowned = false;
    this.contradictions = 0;
    this.stated = node;
    if (term !== undefined) this.statedTerm = term;
    this.announce();
  }

  private announce(): void {
    const byWrites = this.keyOwners.isSharded ? 0 : this.byWrites.changes;
    this.changes = Math.max(this.changesByTerm, this.byStatus.changes, byWrites);
    const { target } = this;
    if (target === this.announced) return;
    this.announced = target;
    this.options.onChange?.();
  }
}
