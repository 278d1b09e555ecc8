/**
 * Counts the acknowledged writes that one partition loses. A state machine without I/O, like a load:
 *
 *   writing → cut → ending → healed → reading → done
 *              └ the leader is cut off until it is replaced, while both sides get writes
 *
 * Every counted write has a key of its own, so no later write can hide its loss.
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf } from '../../base/json.ts';
import { createPrng } from '../../base/prng.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { LostWrites } from '../../contract/bench.ts';
import { nsPerMs } from '../../contract/event.ts';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import type { Command, Report, Run, WireOutcome } from '../../contract/runtime.ts';
import { isLeaderless, type SystemDescription } from '../../contract/systemDescription.ts';
import type { Nemesis, NemesisStep } from '../../faults/nemesis.ts';
import { RuntimePort } from '../../run/runtimePort.ts';
import { Clients, writeOf, type TimerCallback } from '../load/clients.ts';
import { nemesisOf } from '../load/failures.ts';
import { Routes, type Route } from '../load/routes.ts';
import { ReadBack, readBackFactor, type Written } from './readBack.ts';

export interface CutPlan {
  /** The nodes that clients use. */
  readonly nodes: readonly NodeId[];
  /** How many are cut off, including the leader. */
  readonly size: number;
  /** False if the system states that its leader is never replaced. */
  readonly hasFailover: boolean;
  /** Counted writes. */
  readonly perSecond: number;
  /** The shortest cut. */
  readonly atLeastMs: number;
  /** How long to wait for a new leader, and for the nodes to agree afterwards. */
  readonly patienceMs: number;
  /** Concurrent reads at the end. */
  readonly readers: number;
  /** Per operation. */
  readonly timeoutMs: number;
}

export interface CutOptions {
  readonly description: SystemDescription;
  readonly profile: ApiProfile;
  readonly plan: CutPlan;
  readonly seed: number | string;
}

/** Enough to have some in flight, and to see which node takes them. */
const writesBeforeCut = 20;
/** For the first election and those writes. */
const startMs = 60_000;
/** Both sides take writes for this long after the leader is replaced. Held messages get as long to arrive. */
const lingerMs = 500;

/** A run that takes longer has hung. */
export function cutDeadlineMs({ patienceMs, timeoutMs, nodes }: CutPlan): number {
  return 2 * startMs + (1 + readBackFactor) * patienceMs + 2 * nodes.length * timeoutMs;
}

interface Cut {
  readonly nodes: readonly NodeId[];
  readonly nemesis: Nemesis;
  /** The leader wrote it last, and it is not counted. A write to another shard's key would be no takeover. */
  readonly takeoverKey: string;
  /** No leader was named, and several nodes acknowledged writes. Any of them may only have forwarded those. */
  readonly isGuess: boolean;
  /** When the links were down. */
  sinceNs?: number;
  /** When another node first acknowledged `takeoverKey`. */
  replacedNs?: number;
  /** Whether the nodes that are cut off acknowledged a write that was sent meanwhile. */
  hasAcknowledged: boolean;
}

export class CutRun implements Run {
  private readonly options: CutOptions;
  private readonly hasLeader: boolean;
  private readonly port = new RuntimePort<TimerCallback>();
  private readonly clients: Clients;
  private readonly acknowledged: (Written & { readonly node: NodeId })[] = [];
  private readonly leaderRequests = new Set<number>();
  private phase: 'writing' | 'cut' | 'ending' | 'healed' | 'reading' | 'done' = 'writing';
  private namedLeader: NodeId | undefined;
  private cut: Cut | undefined;
  private readBack: ReadBack | undefined;
  private ticks = 0;
  private lastValue = 0;

  constructor(options: CutOptions) {
    const { description, profile, plan } = options;
    const { port } = this;
    const prng = createPrng(options.seed).fork('cut');
    this.options = options;
    this.hasLeader = !isLeaderless(description);
    this.clients = new Clients({
      nodes: plan.nodes,
      routes: new Routes(plan.nodes, this.hasLeader, prng.fork('routes')),
      // Keys are written once, so no operation depends on a session.
      sessions: 'roaming',
      profile,
      timeoutMs: plan.timeoutMs,
      prng: prng.fork('clients'),
      timers: port.timers,
      record: (op) => port.record(op),
      send: (node, request, timeoutMs) => port.send(node, request, timeoutMs),
    });
  }

  /** After the run. */
  results(): LostWrites {
    const { cut, readBack } = this;
    const acknowledged = this.acknowledged.length;
    if (cut?.sinceNs === undefined || readBack === undefined)
      return { lost: null, acknowledged, outageMs: null };
    const { sinceNs, replacedNs, hasAcknowledged, isGuess } = cut;
    if (isGuess && readBack.lost === 0) return { lost: null, acknowledged, outageMs: null };
    // A leader that acknowledged writes on its own, and came back before it was replaced, was only lucky.
    const tookEffect = replacedNs !== undefined || !hasAcknowledged || !this.options.plan.hasFailover;
    const isCounted = readBack.lost > 0 || (tookEffect && readBack.undecided === 0);
    return {
      lost: isCounted ? readBack.lost : null,
      acknowledged,
      outageMs: replacedNs === undefined ? null : (replacedNs - sinceNs) / nsPerMs,
    };
  }

  on(report: Report, nowNs: number): readonly Command[] {
    if (this.phase === 'done') return [];
    const { port } = this;
    port.advance(nowNs);
    this.handle(report);
    for (let due = port.timers.takeDue(port.nowNs); due !== null; due = port.timers.takeDue(port.nowNs))
      due(port.nowNs);
    if (this.phase === 'ending' && this.clients.open === 0) this.heal();
    if (this.readBack?.isDone) this.finish();
    return port.take();
  }

  private handle(report: Report): void {
    const { port } = this;
    if (report.kind === 'exited')
      throw new HarnessError(message('bench-exited-under-load', { node: report.node, why: report.why }));
    if (report.kind === 'start') {
      port.start();
      this.tick(port.nowNs);
    } else if (report.kind === 'wake') port.onWake();
    else if (report.kind === 'interrupt') this.finish();
    else if (report.kind === 'performed') this.onPerformed(report.problems);
    else if (report.kind === 'outcome') {
      if (this.leaderRequests.delete(report.id)) this.onLeaderNamed(report.outcome);
      else this.clients.onOutcome(report.id, report.outcome, port.nowNs);
    }
  }

  private readonly tick: TimerCallback = () => {
    const { port, cut } = this;
    this.ticks++;
    if (cut === undefined) this.beforeCut();
    else this.duringCut(cut);
    if (this.phase === 'writing' || this.phase === 'cut')
      port.timers.set(this.tick, Math.ceil(port.inMs(1000 / this.options.plan.perSecond)));
  };

  private beforeCut(): void {
    const { profile, plan } = this.options;
    if (this.acknowledged.length >= writesBeforeCut) return this.cutOff();
    if (this.port.elapsedMs() > startMs) return this.finish();
    const node = this.inTurn(plan.nodes);
    this.write({ node });
    // Followers may forward writes, so that acknowledgements do not show the leader.
    if (this.hasLeader && profile.leader !== undefined && this.leaderRequests.size === 0)
      this.leaderRequests.add(this.port.send(node, profile.leader, plan.timeoutMs));
  }

  private onLeaderNamed(outcome: WireOutcome): void {
    const named = outcome.kind === 'answer' ? fieldsOf(outcome.body)['leader'] : undefined;
    this.namedLeader = this.options.plan.nodes.find((node) => node === named) ?? this.namedLeader;
  }

  private cutOff(): void {
    const { description, plan } = this.options;
    const { acknowledged } = this;
    const writesAt = (node: NodeId): number => acknowledged.filter((write) => write.node === node).length;
    const leader = this.namedLeader ?? plan.nodes.toSorted((a, b) => writesAt(b) - writesAt(a))[0]!;
    const nodes = [leader, ...plan.nodes.filter((node) => node !== leader)].slice(0, plan.size);
    const isGuess =
      this.hasLeader && this.namedLeader === undefined && writesAt(leader) < acknowledged.length;
    const lastAtLeader = acknowledged.findLastIndex(({ node }) => node === leader);
    const takeoverKey = acknowledged.splice(lastAtLeader, 1)[0]!.key;
    const nemesis = nemesisOf('minority-cut', description.roster.nodes, nodes);
    this.phase = 'cut';
    this.cut = { nodes, nemesis, takeoverKey, isGuess, hasAcknowledged: false };
    this.apply(nemesis.advance(0, leader));
  }

  private duringCut(cut: Cut): void {
    if (this.isOver(cut)) {
      this.phase = 'ending';
      return;
    }
    const others = this.options.plan.nodes.filter((node) => !cut.nodes.includes(node));
    // Each of the others gets two ticks in a row, one of which is for its side.
    const other = others[Math.floor(this.ticks / 2) % others.length]!;
    this.write({ node: this.ticks % 2 === 0 ? cut.nodes[0]! : other, isPinned: true });
    if (cut.sinceNs === undefined || cut.replacedNs !== undefined) return;
    const route = { node: other, isPinned: true } as const;
    const takeover = { ...writeOf(cut.takeoverKey, ++this.lastValue), route };
    this.clients.invoke(takeover, this.port.nowNs, ({ type }, nowNs) => {
      if (type === 'ok') cut.replacedNs ??= nowNs;
    });
  }

  private isOver({ sinceNs, replacedNs, hasAcknowledged }: Cut): boolean {
    const { atLeastMs, patienceMs, hasFailover } = this.options.plan;
    const msSince = (ns = Infinity): number => (this.port.nowNs - ns) / nsPerMs;
    if (msSince(sinceNs) < atLeastMs) return false;
    const awaitsFailover = hasFailover && (this.hasLeader || hasAcknowledged);
    return !awaitsFailover || msSince(replacedNs) >= lingerMs || msSince(sinceNs) >= patienceMs;
  }

  private inTurn(nodes: readonly NodeId[]): NodeId {
    return nodes[this.ticks % nodes.length]!;
  }

  private write(route: Route): void {
    const value = ++this.lastValue;
    const key = `w${value}`;
    const cut = this.cut?.sinceNs === undefined ? undefined : this.cut;
    this.clients.invoke({ ...writeOf(key, value), route }, this.port.nowNs, ({ type, node }) => {
      if (type !== 'ok') return;
      this.acknowledged.push({ key, value, node });
      if (cut?.nodes.includes(node)) cut.hasAcknowledged = true;
    });
  }

  private heal(): void {
    this.phase = 'healed';
    this.apply(this.cut!.nemesis.heal());
  }

  private onPerformed(problems: readonly string[]): void {
    const { cut, port } = this;
    // Links that were not all cut, or not all opened, leave nothing to conclude.
    if (cut === undefined || problems.length > 0) return this.finish();
    this.apply(cut.nemesis.performed(problems));
    cut.sinceNs ??= port.nowNs;
    if (this.phase === 'healed') port.timers.set(this.read, port.inMs(lingerMs));
  }

  private apply({ events, actions }: NemesisStep): void {
    for (const { f, value } of events) this.clients.recordNemesis(f, value, this.port.nowNs);
    if (actions.length > 0) this.port.perform(actions);
  }

  private readonly read: TimerCallback = () => {
    const { clients, port, hasLeader } = this;
    const { nodes, readers, patienceMs } = this.options.plan;
    this.phase = 'reading';
    this.readBack = new ReadBack(this.acknowledged, { nodes, readers, patienceMs, hasLeader, clients, port });
  };

  private finish(): void {
    this.phase = 'done';
    this.port.finish();
  }
}
