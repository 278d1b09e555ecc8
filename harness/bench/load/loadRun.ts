/**
 * Runs a load against a cluster. A state machine without I/O (harness/contract/runtime.ts), so it is the same in
 * virtual time and on real processes:
 *
 *   preload → warm-up → measured → ending → done
 *   every key │ until steady │        └ pending operations complete, the failure is healed
 *
 * Completed operations are not stored: they go to the observer, and their events to the history.
 */
import type { NodeId } from '../../base/ids.ts';
import { createPrng } from '../../base/prng.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { Command, Report, Run } from '../../contract/runtime.ts';
import { isLeaderless, type SystemDescription } from '../../contract/systemDescription.ts';
import type { Nemesis, NemesisStep } from '../../faults/nemesis.ts';
import { RuntimePort } from '../../run/runtimePort.ts';
import { Unresponsive } from '../unresponsive.ts';
import { decodeError } from '../../contract/operationError.ts';
import { joined, message } from '../../contract/messages/index.ts';
import { Clients, writeOf, type TimerCallback } from './clients.ts';
import type { NextOperation } from './customOperations.ts';
import { nemesisOf, targetNodes } from './failures.ts';
import { regionPicker } from './geography.ts';
import { Keys } from './keys.ts';
import { preloadTimeoutMs, type LoadObserver, type LoadPlan, type TimedOperation } from './loadPlan.ts';
import { OfferedLoad } from './offeredLoad.ts';
import { Probes } from './probes.ts';
import { Routes } from './routes.ts';
import { Steadiness } from './steadiness.ts';

export interface LoadOptions {
  readonly description: SystemDescription;
  readonly profile: ApiProfile;
  readonly plan: LoadPlan;
  readonly seed: number | string;
  readonly observer: LoadObserver;
  /** The nodes that clients use. Default: those of the roster. */
  readonly entrances?: readonly NodeId[] | undefined;
  /** The leader that a failure kills or spares. Default: the node that last accepted a write. */
  readonly leader?: NodeId | undefined;
  /** Replaces reads and writes. Keys then get no initial value. */
  readonly custom?: NextOperation | undefined;
}

/** The number of concurrent writes during the preload. */
const preloadConcurrency = 16;
/** A failed write is retried when the run is this much older, so a system that rejects them all gets few. */
const preloadBackoff = 1.25;
const steadinessWindowMs = 250;

export class LoadRun implements Run {
  private readonly options: LoadOptions;
  private readonly nodes: readonly NodeId[];
  private readonly port = new RuntimePort<TimerCallback>();
  private readonly timers = this.port.timers;
  private readonly routes: Routes;
  private readonly clients: Clients;
  private readonly load: OfferedLoad;
  private readonly probes: Probes | null = null;
  private readonly steadiness = new Steadiness();
  private nemesis: Nemesis | null = null;
  private isHealing = false;
  private performId: number | null = null;
  private phase: 'preload' | TimedOperation['phase'] | 'ending' | 'done' = 'preload';
  /** Keys whose initial write has not started. */
  private readonly unwritten: string[];
  /** Attempts at initial writes that got no response. */
  private unanswered = 0;
  private measuredFromNs = Infinity;
  private lastValue = 0;

  constructor(options: LoadOptions) {
    const { description, plan, profile, observer, custom } = options;
    const prng = createPrng(options.seed).fork('load');
    const { nodes, fronts, ...roster } = description.roster;
    const entrances = options.entrances ?? roster.entrances;
    const { port, timers } = this;
    const { keyPrefix = '' } = plan;
    const nextValue = (): number => ++this.lastValue;
    this.options = options;
    this.nodes = nodes;
    // Proxies route requests to the leader themselves.
    const hasLeader = !isLeaderless(description) && !roster.isProxied;
    this.routes = new Routes(entrances, hasLeader, prng.fork('routes'));
    const clients = new Clients({
      nodes: entrances,
      routes: this.routes,
      sessions: description.claim.sessions ?? 'roaming',
      profile,
      timeoutMs: plan.timeoutMs,
      prng: prng.fork('clients'),
      timers,
      record: (op) => port.record(op),
      send: (node, request, timeoutMs) => port.send(node, request, timeoutMs),
    });
    this.clients = clients;
    const keys = new Keys(plan.keys, plan.keyChoice, prng.fork('keys'), keyPrefix);
    this.unwritten = custom ? [] : [...keys.names];
    const onOperation = this.onOperation.bind(this);
    const nextRegion = plan.network && regionPicker(plan.network, entrances, prng.fork('regions'));
    this.load = new OfferedLoad({
      plan,
      keys,
      clients,
      timers,
      nextValue,
      onOperation,
      custom,
      nextRegion,
      prng,
    });
    if (plan.probes !== undefined) {
      const onProbe = observer.onProbe?.bind(observer) ?? ((): void => undefined);
      const probePrng = prng.fork('probes');
      this.probes = new Probes({
        plan: plan.probes,
        keyPrefix,
        clients,
        timers,
        nextValue,
        onProbe,
        nextRegion,
        prng: probePrng,
      });
    }
  }

  on(report: Report, nowNs: number): readonly Command[] {
    if (this.phase === 'done') return [];
    const { port, timers } = this;
    port.advance(nowNs);
    this.handle(report);
    for (let callback = timers.takeDue(port.nowNs); callback !== null; callback = timers.takeDue(port.nowNs))
      callback(port.nowNs);
    if (this.phase === 'ending') this.maybeFinish();
    return port.take();
  }

  private handle(report: Report): void {
    switch (report.kind) {
      case 'start':
        return this.preload();
      case 'wake':
        return this.port.onWake();
      case 'outcome':
        return this.clients.onOutcome(report.id, report.outcome, this.port.nowNs);
      case 'performed':
        if (report.id === this.performId && this.nemesis !== null)
          this.applyStep(this.nemesis.performed(report.problems));
        return;
      case 'damaged':
      case 'disk-failed':
      case 'writes':
      case 'held':
      case 'slow-sync':
      case 'thread-pause':
      case 'not-started':
      case 'lease-lost':
      case 'breakpoint-set':
      case 'message':
      case 'trap':
      case 'state':
      case 'from-function':
      case 'violated':
        return;
      case 'exited':
        throw new HarnessError(message('bench-exited-under-load', { node: report.node, why: report.why }));
      case 'interrupt':
        return this.end();
    }
  }

  /** Writes every key once. Unacknowledged writes are retried, because the service may still be starting. */
  private preload(): void {
    this.timers.set(this.onPreloadTimeout, this.port.inMs(preloadTimeoutMs(this.options.plan)));
    if (this.unwritten.length === 0) return this.warmUp();
    for (let width = Math.min(preloadConcurrency, this.unwritten.length); width > 0; width--)
      this.preloadNext();
  }

  private preloadNext(): void {
    const key = this.unwritten.pop();
    if (key === undefined) {
      if (this.clients.open === 0) this.warmUp();
      return;
    }
    this.clients.invoke(writeOf(key, ++this.lastValue), this.port.nowNs, (result) => {
      const next = (): void => {
        if (this.phase === 'preload') this.preloadNext();
      };
      if (result.type === 'ok') return next();
      if (decodeError(result.error).code === 'timeout') this.unanswered++;
      this.unwritten.push(key);
      this.timers.set(next, Math.ceil(this.port.nowNs * preloadBackoff));
    });
  }

  private readonly onPreloadTimeout: TimerCallback = () => {
    const { keys, timeoutMs } = this.options.plan;
    const left = this.unwritten.length + this.clients.open;
    const failed = message('bench-preload-failed', {
      written: keys - left,
      keys,
      seconds: preloadTimeoutMs(this.options.plan) / 1000,
    });
    const hint = message('bench-preload-unanswered', {
      attempts: this.unanswered,
      seconds: timeoutMs / 1000,
    });
    // A few may time out while the service starts.
    throw new Unresponsive(this.unanswered > 2 * preloadConcurrency ? joined([failed, hint], '. ') : failed);
  };

  private warmUp(): void {
    const { atLeastMs, atMostMs } = this.options.plan.warmUp;
    const { timers } = this;
    const { nowNs } = this.port;
    this.phase = 'warm-up';
    timers.set(this.onPreloadTimeout, null);
    this.routes.clearBackoff();
    this.load.start(nowNs);
    timers.set(this.measure, nowNs + atMostMs * 1e6);
    if (atLeastMs < atMostMs) this.awaitSteadyState(nowNs + atLeastMs * 1e6);
  }

  private awaitSteadyState(notBeforeNs: number): void {
    const endWindow: TimerCallback = (nowNs) => {
      if (this.phase !== 'warm-up') return;
      if (this.steadiness.endWindow() && nowNs >= notBeforeNs) this.measure(nowNs);
      else this.timers.set(endWindow, nowNs + steadinessWindowMs * 1e6);
    };
    this.timers.set(endWindow, this.port.inMs(steadinessWindowMs));
  }

  private readonly measure: TimerCallback = (nowNs) => {
    const { plan, observer } = this.options;
    const { timers } = this;
    this.phase = 'measured';
    this.measuredFromNs = nowNs;
    observer.onMeasured?.('begin', nowNs);
    this.probes?.start(nowNs);
    timers.set(this.measure, null);
    timers.set(this.endIfSettled, nowNs + plan.lastsMs * 1e6);
    if (plan.failure !== undefined) timers.set(this.injectFailure, nowNs + plan.failure.atMs * 1e6);
  };

  private readonly injectFailure: TimerCallback = (nowNs) => {
    const { plan, observer } = this.options;
    if (plan.failure === undefined || this.phase !== 'measured') return;
    const { failure, lastsMs } = plan.failure;
    const leader = this.options.leader ?? this.routes.leader;
    const targets = targetNodes(failure, this.nodes, leader);
    this.nemesis = nemesisOf(failure, this.nodes, targets);
    if (failure === 'minority-cut') this.routes.cutOff = targets;
    observer.onFailure?.('begin', nowNs, targets);
    this.applyStep(this.nemesis.advance(0, leader));
    if (lastsMs !== undefined) this.timers.set(this.heal, nowNs + lastsMs * 1e6);
  };

  private readonly heal: TimerCallback = (nowNs) => {
    if (this.nemesis === null || this.isHealing) return;
    this.isHealing = true;
    this.routes.cutOff = [];
    this.options.observer.onFailure?.('heal', nowNs);
    this.applyStep(this.nemesis.heal());
  };

  private applyStep({ events, actions }: NemesisStep): void {
    for (const { f, value } of events) this.clients.recordNemesis(f, value, this.port.nowNs);
    this.performId = actions.length === 0 ? null : this.port.perform(actions);
  }

  private readonly endIfSettled: TimerCallback = (nowNs) => {
    const { plan, observer } = this.options;
    const elapsedNs = nowNs - this.measuredFromNs;
    const leftNs = (plan.lastsMsMax ?? 0) * 1e6 - elapsedNs;
    // Operations that started later may still be in flight.
    if (leftNs <= 0 || observer.isSettled?.(nowNs - plan.timeoutMs * 1e6) !== false) this.end();
    else this.timers.set(this.endIfSettled, nowNs + Math.min(leftNs, Math.ceil(elapsedNs / 4)));
  };

  private readonly end = (): void => {
    if (this.phase === 'measured') this.options.observer.onMeasured?.('end', this.port.nowNs);
    this.phase = 'ending';
    this.load.stop();
    this.probes?.stop();
    for (const callback of [this.onPreloadTimeout, this.measure, this.injectFailure, this.endIfSettled])
      this.timers.set(callback, null);
  };

  private maybeFinish(): void {
    if (this.clients.open > 0 || (this.probes?.waiting ?? 0) > 0) return;
    this.heal(this.port.nowNs);
    if (this.nemesis?.healed === false) return;
    this.phase = 'done';
    this.port.finish();
  }

  private onOperation(operation: Omit<TimedOperation, 'phase'>): void {
    const { intendedNs, startNs, endNs, outcome } = operation;
    const phase = intendedNs < this.measuredFromNs ? 'warm-up' : 'measured';
    if (phase === 'warm-up' && outcome === 'ok') this.steadiness.add(endNs - startNs);
    this.options.observer.onOperation({ ...operation, phase });
  }
}
