/**
 * Decides whether a connected group has stalled. No finite wait proves that, so the limit is a generous multiple of the
 * system's own pace. On real processes, a disturbance of the machine withholds the verdict (results/disturbed.ts).
 */
import type { NodeId } from '../../base/ids.ts';
import type { Action } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import { testsReferenceModel, type RunConfig } from '../../contract/config.ts';
import type { ProbeWrites, RunObservations } from '../../contract/evidence.ts';
import { joined, listOf, message, phrase, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import { slowestMsOf } from '../../contract/pace.ts';
import { whyNoProgress } from '../../contract/replication.ts';
import { stallKind, type InternalFailure } from '../../contract/results.ts';
import type { Roster } from '../../contract/roster.ts';
import type { FirstWrite, WireOutcome } from '../../contract/runtime.ts';
import type { StateSource } from '../../contract/state.ts';
import type { SystemDescription } from '../../contract/systemDescription.ts';
import { openingMsOf } from '../../faults/schedule.ts';
import type { Workload } from '../../generator/workload.ts';
import type { BackgroundRequests } from '../backgroundRequests.ts';
import type { RuntimePort } from '../runtimePort.ts';
import type { Waits } from '../waits.ts';
import { ClusterWatch } from './clusterWatch.ts';
import { probeAction, Probes, probeWrites } from './probes.ts';
import { RepeatedMessages } from './repeatedMessages.ts';

/** How a run looks for stalls. */
export interface StallSearch {
  /** When the healed cluster has to accept a write after the final reads. By default, only a director demands progress. */
  readonly atEnd?: 'if-stuck' | 'always';
  /** Reports a stall early, which then proves nothing. A run that does not stall is the same without it. */
  readonly isHurried?: boolean;
}

export interface ProgressCheckOptions {
  readonly config: RunConfig;
  readonly description: SystemDescription;
  readonly profile: ApiProfile;
  readonly workload: Workload;
  readonly state?: StateSource | undefined;
  readonly stalls?: StallSearch | undefined;
  readonly port: RuntimePort;
  readonly requests: BackgroundRequests;
  readonly timings: { readonly attemptTimeoutMs: number };
}

/** The pace of a system until it has shown a slower one. */
const assumedPaceMs = { withLeader: 1000, leaderless: 250 };
/** If every second election fails, this many fail in a row once in a million times. */
const pacesMax = 20;
/** A program may have timers that no earlier wait has shown, such as a back-off between connections. */
const programLimitMinMs = 60_000;
/** Until a program has replaced a leader, its election timeout is unknown. */
const unmeasuredLimitMs = 150_000;
/** The share of the limit that a hurried check waits. */
const hurriedShare = 0.125;
const probesPerPace = 3;
/** After this many paces, what remains of the faults has arrived, and the messages are those of the stall. */
const usualPaces = 2;
/** A try may meet a fault. A program that rejects this many does not take the write's key. */
const postponedTriesMax = 10;
const stateLengthMax = 200;
/** A node that runs and answers is sampled several times within this. */
const currentStateNs = 2e9;

export class ProgressCheck {
  readonly watch: ClusterWatch;
  readonly canProbe: boolean;
  /** Nothing is demanded of a system that has never accepted a probe, since it may just not understand them. */
  hasServed: boolean;
  /** The longest that the system is known to need before it serves again. */
  paceMs: number;
  /** Once it is set, nothing more is demanded. */
  stall: InternalFailure | undefined;
  /** The limit of the demand that ends a run, once that has begun. */
  finalLimitMs: number | undefined;
  /** What the checks could not decide. These are warnings that a campaign's summary shows too, and are not part of the hash. */
  readonly caveats: Phrase[] = [];
  /** The probes that later checks sent to keys of their own. */
  readonly otherWrites: ProbeWrites[] = [];
  private readonly options: ProgressCheckOptions;
  private readonly roster: Roster;
  private isPaceKnown: boolean;
  private postponed: { readonly write: FirstWrite; triesLeft: number } | undefined;
  private waits = 0;
  private sent = 0;

  constructor(options: ProgressCheckOptions) {
    const { port, description, config } = options;
    this.options = options;
    this.watch = new ClusterWatch(port, description.protocol !== undefined && options.state === undefined);
    this.roster = description.roster;
    this.canProbe = probeAction(options, 0) !== undefined;
    this.hasServed = testsReferenceModel(config);
    const failoverMs = description.failoverTimeoutMs.value;
    const leadership = description.leadership.value;
    const assumedMs = leadership === 'none' ? assumedPaceMs.leaderless : assumedPaceMs.withLeader;
    const { convergenceSeconds: _, ...pace } = description.pace.value ?? {};
    // A reference model draws its timeouts from up to twice its option.
    this.paceMs = failoverMs === undefined ? Math.max(assumedMs, slowestMsOf(pace)) : 2 * failoverMs;
    this.isPaceKnown = leadership !== 'elected' || pace.failoverSeconds !== undefined;
  }

  get observed(): Pick<RunObservations, 'probeWrites'> {
    const writes = [...probeWrites(this.sent), ...this.otherWrites];
    return writes.length === 0 ? {} : { probeWrites: writes };
  }

  /**
   * The same write. If it is accepted, the system also understands probes. Undefined if the run opens with a fault, which no write
   * may precede: it then follows the first writes of the workload.
   */
  observing(write: FirstWrite | undefined): FirstWrite | undefined {
    if (write === undefined) return undefined;
    if (openingMsOf(this.options.config.schedule) !== undefined) {
      this.postponed = { write, triesLeft: postponedTriesMax };
      return undefined;
    }
    const isAccepted: FirstWrite['isAccepted'] = (outcome) => {
      this.hasServed = write.isAccepted(outcome);
      return this.hasServed;
    };
    return { ...write, isAccepted };
  }

  /** A test or a database gets no first write. Its client has no routes to misunderstand, so until a probe is sent, any write counts. */
  onWriteAccepted(node: NodeId): void {
    this.hasServed ||= this.options.config.system !== undefined && this.sent === 0;
    if (!this.hasServed) this.sendPostponed(node);
  }

  private sendPostponed(node: NodeId): void {
    const { postponed } = this;
    const { requests, port } = this.options;
    if (postponed === undefined || postponed.triesLeft === 0) return;
    const { request, timeoutMs } = postponed.write;
    const onOutcome = (outcome: WireOutcome): void => {
      postponed.triesLeft = Math.max(0, postponed.triesLeft - 1);
      this.hasServed ||= postponed.write.isAccepted(outcome);
    };
    requests.request({ purpose: 'first write', node, request, timeoutMs, onOutcome }, port.nowNs);
  }

  /** How long a group may take to serve. */
  get limitMs(): number {
    const { config } = this.options;
    const pacedMs = pacesMax * Math.max(this.paceMs, assumedPaceMs.withLeader);
    const leastMs = this.isPaceKnown ? programLimitMinMs : unmeasuredLimitMs;
    return testsReferenceModel(config) ? pacedMs : Math.max(pacedMs, leastMs);
  }

  /** The part of a limit after which this run reports a stall. */
  hurried(limitMs: number): number {
    return this.options.stalls?.isHurried === true ? Math.ceil(hurriedShare * limitMs) : limitMs;
  }

  isDemandedOf(group: readonly NodeId[]): boolean {
    if (!this.canProbe || !this.hasServed) return false;
    return whyNoProgress(this.options.description, group) === undefined && !this.lacksVoters(group);
  }

  /** With learners, a majority of the nodes need not be a majority of those that vote. */
  private lacksVoters(group: readonly NodeId[]): boolean {
    const { learners } = this.watch;
    const voters = this.roster.nodes.filter((node) => !learners.has(node));
    const absent = voters.filter((node) => !group.includes(node));
    return learners.size > 0 && absent.length > 0 && 2 * absent.length >= voters.length;
  }

  /** Whether progress would be demanded of the whole cluster, had it accepted a probe. */
  get lacksOnlyProbe(): boolean {
    const wasNeverSent = this.postponed?.triesLeft === postponedTriesMax;
    return (
      this.canProbe &&
      !this.hasServed &&
      !wasNeverSent &&
      whyNoProgress(this.options.description) === undefined
    );
  }

  /** Learns from the time that a group took to serve. */
  onServed(tookMs: number, isAfterFailover: boolean): void {
    if (testsReferenceModel(this.options.config)) return;
    this.paceMs = Math.max(this.paceMs, Math.ceil(tookMs));
    this.isPaceKnown ||= isAfterFailover;
  }

  /** Returns the node that accepted a write within the limit, if any did. */
  *awaitService(group: readonly NodeId[], limitMs: number, key?: string): Waits<NodeId | undefined> {
    if (!this.canProbe) return undefined;
    const probes = this.newProbes(key);
    yield* this.probe(probes, group, limitMs);
    return probes.servedBy;
  }

  /** Sends the node one write of this key. Undefined if there is no such write, or no response within a pace. */
  *accepts(node: NodeId, key: string): Waits<boolean | undefined> {
    if (!this.canProbe) return undefined;
    const probes = this.newProbes(key);
    probes.send(node, 2 * this.paceMs, this.options.port.nowNs);
    yield* this.watch.until(() => probes.isAnswered, this.paceMs);
    return probes.isAnswered ? probes.servedBy !== undefined : undefined;
  }

  /** Sends the node this many probes at once, or as many as its manifest has clients. Each times out after so many `paces`. */
  flood(node: NodeId, count: number, paces: number): readonly Probes[] {
    const { concurrency = count } = this.options.config.submission?.manifest.random ?? {};
    return Array.from({ length: this.canProbe ? Math.min(count, concurrency) : 0 }, () => {
      const probes = this.newProbes();
      probes.send(this.entrancesOf([node])[0]!, paces * this.paceMs, this.options.port.nowNs);
      return probes;
    });
  }

  /**
   * Like `awaitService`, but sets `stall` if no node accepts. Progress must be demanded of the group. If a member may lack many
   * `entries`, each adds a pace to the limit: a leader may need one heartbeat to search back past it, and another to send it.
   */
  demand(group: readonly NodeId[], entries = 0): Waits<NodeId | undefined> {
    return this.demandAfter(group, 0, this.limitMs + entries * this.paceMs);
  }

  /** The same for a group that has accepted no client's write for `waitedMs`, and gets `furtherMs` more. */
  *demandAfter(
    group: readonly NodeId[],
    waitedMs: number,
    furtherMs = this.limitMs,
  ): Waits<NodeId | undefined> {
    const { watch } = this;
    const limitMs = this.hurried(furtherMs);
    const probes = this.newProbes();
    const repeated = new RepeatedMessages();
    watch.isWatching = true;
    yield* this.probe(probes, group, usualPaces * this.paceMs);
    watch.repeated = repeated;
    yield* this.probe(probes, group, limitMs - usualPaces * this.paceMs);
    watch.repeated = undefined;
    if (probes.servedBy !== undefined) return probes.servedBy;
    const seconds = Math.round((waitedMs + limitMs) / 1000);
    const although = group.length === 1 ? message('needs-no-peer') : message('were-connected');
    const finding = message('stall', { group: listOf(group, 'and'), seconds, although });
    // Only the simulator shows the run its messages.
    const messages = this.options.stalls === undefined ? [] : messageLines(repeated);
    const lines = [finding, ...this.stateLines(group, probes.errors), ...messages];
    this.stall = this.stallAt(watch.leaderOf(group) ?? group[0]!, lines);
    return undefined;
  }

  /** Sets `stall`, because the node does not catch up with the others. */
  onLeftBehind(node: NodeId, finding: Phrase, repeated: RepeatedMessages): void {
    const lines = [finding, ...this.stateLines(this.roster.nodes, new Map()), ...messageLines(repeated)];
    this.stall = { ...this.stallAt(node, lines), isLeftBehind: true };
  }

  private newProbes(key?: string): Probes {
    const { requests, profile } = this.options;
    const nextAction = (): Action => probeAction(this.options, this.sent++, key)!;
    const onAccepted = (): void => {
      this.watch.acceptedProbes++;
    };
    return new Probes({ requests, profile, nextAction, onAccepted, name: `progress ${this.waits++}` });
  }

  /** A group whose leaders last only a moment is not stalled, so each new leader is asked at once. */
  private *probe(probes: Probes, group: readonly NodeId[], limitMs: number): Waits {
    const { watch } = this;
    const { port, timings } = this.options;
    const startMs = port.elapsedMs();
    const outer = watch.waitsFor;
    watch.waitsFor ??= { what: 'write', group };
    for (let spentMs = 0; probes.servedBy === undefined && spentMs < limitMs;) {
      // The timeouts grow, so that a slow response is heard in the end, and a lost one does not use up the limit.
      const timeoutMs = Math.max(timings.attemptTimeoutMs, this.paceMs, 2 * spentMs);
      for (const node of this.entrancesOf(group)) probes.send(node, timeoutMs, port.nowNs);
      const leader = watch.leaderOf(group);
      const isDue = (): boolean =>
        probes.servedBy !== undefined || (watch.leaderOf(group) ?? leader) !== leader;
      yield* watch.until(isDue, this.paceMs / probesPerPace);
      spentMs = port.elapsedMs() - startMs;
    }
    watch.waitsFor = outer;
  }

  private entrancesOf(group: readonly NodeId[]): readonly NodeId[] {
    const { entrances, isProxied } = this.roster;
    if (this.options.profile.writesAtFirst === true) return entrances.slice(0, 1);
    return isProxied ? entrances : group;
  }

  private stateLines(group: readonly NodeId[], errors: Probes['errors']): readonly Phrase[] {
    const lines: Phrase[] = [];
    for (const node of this.roster.all) {
      const facts = [
        this.roster.nodes.includes(node) && !group.includes(node) && message('outside-group'),
        this.stateOf(node),
        errors.has(node) && message('last-write', { error: storedPhrase(errors.get(node)!) }),
      ].flatMap((fact) => fact || []);
      if (facts.length > 0) lines.push(phrase`${node}: ${joined(facts, '; ')}`);
    }
    return lines;
  }

  private stateOf(node: NodeId): Phrase | undefined {
    const view = this.watch.views.get(node);
    if (view === undefined) return undefined;
    const { nowNs } = this.options.port;
    const { sampledNs = nowNs } = view;
    const state = view.describe().slice(0, stateLengthMax);
    if (nowNs - sampledNs <= currentStateNs) return state;
    return message('last-known-state', { state, ms: Math.round(sampledNs / 1e6) });
  }

  private stallAt(node: NodeId, lines: readonly Phrase[]): InternalFailure {
    const timeNs = this.options.port.nowNs;
    return withCoded({ kind: stallKind, node, timeNs, explanation: joined(lines, '\n') });
  }
}

function messageLines(repeated: RepeatedMessages): readonly Phrase[] {
  if (repeated.isEmpty) return [message('no-more-messages')];
  const repeats = repeated.lines();
  return repeats.length === 0 ? [] : [message('repeating-messages'), ...repeats];
}
