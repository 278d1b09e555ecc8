/** Builds the parts of a run and connects them. The `Runner` takes them through its phases. */
import type { NodeId } from '../base/ids.ts';
import { createPrng } from '../base/prng.ts';
import { ClientPool } from '../client/clientPool.ts';
import { serviceOf } from '../client/profile.ts';
import { keyValueProfile } from '../client/profiles/keyValue.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { ConvergenceTiming } from '../contract/claim.ts';
import { testsReferenceModel } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import { stretchOf } from '../contract/pace.ts';
import type { FirstWrite } from '../contract/runtime.ts';
import { isHeld } from '../faults/heldFault.ts';
import { isOfSituation } from '../faults/situationEntries.ts';
import { Absences } from './absences/absences.ts';
import { BackgroundRequests } from './backgroundRequests.ts';
import { BreakpointWatch } from './breakpointWatch.ts';
import type { DirectedRun, Director } from './director.ts';
import { FaultInjection } from './faultInjection.ts';
import { firstWriteOf } from './firstWrite.ts';
import { Overtime } from './overtime.ts';
import { catchUpMs } from './progress/catchUp.ts';
import { ProgressCheck } from './progress/progressCheck.ts';
import { probeOf, Recovery } from './recovery.ts';
import { ResponseFacts } from './responseFacts.ts';
import { RouteCheck } from './routeCheck.ts';
import { checkedLevels, timingsDefault, type RunnerOptions, type RunTimings } from './runnerOptions.ts';
import { RunRefusals } from './runRefusals.ts';
import { RuntimePort } from './runtimePort.ts';
import { sessionsFor } from '../verdict/sessions.ts';
import { randomRunFor, settlingFor } from './sessions.ts';
import { SituationPlayer } from './situations/player.ts';
import { StatePolls } from './state/statePolls.ts';
import { StateWatch } from './state/stateWatch.ts';
import type { WatchingPart } from './watchingPart.ts';

/** What the parts need of the phases. */
interface Phases {
  /** See `Run`. */
  readonly isInEpilogue: () => boolean;
  readonly onHealed: () => void;
}

export class RunParts implements DirectedRun {
  readonly port = new RuntimePort();
  readonly requests = new BackgroundRequests((...request) => this.port.send(...request));
  readonly breakpoint = new BreakpointWatch(this.port);
  readonly history: Op[] = [];
  readonly profile: ApiProfile;
  readonly timings: RunTimings;
  readonly members: readonly NodeId[];
  readonly entrances: readonly NodeId[];
  readonly settling: ConvergenceTiming | undefined;
  readonly firstWrite: FirstWrite | undefined;
  readonly progress: ProgressCheck;
  /** By the pace that the system is known to have at the start. */
  readonly catchUpMs: number;
  readonly clients: ClientPool;
  readonly faults: FaultInjection;
  readonly responses: ResponseFacts;
  readonly routeCheck: RouteCheck;
  readonly recovery: Recovery;
  /** If set, drives the main phase instead of the generator and the schedule. */
  readonly director: Director | undefined;
  /** They inject faults beside the workload: first situations, and then absences. */
  readonly scripts: readonly (SituationPlayer | Absences)[];
  readonly absences: Absences | undefined;
  readonly overtime: Overtime | undefined;
  readonly states: StateWatch | undefined;
  readonly statePolls: StatePolls | undefined;
  /** In the order in which they hear of things, on which a seed's run depends. */
  readonly watching: readonly WatchingPart[];
  private readonly options: RunnerOptions;
  private readonly phases: Phases;

  constructor(options: RunnerOptions, phases: Phases) {
    const { config, description, overtimeMs, profile = keyValueProfile } = options;
    const { claim, roster } = description;
    const { port, requests, history } = this;
    const timings = { ...timingsDefault, ...options.timings };
    this.options = options;
    this.phases = phases;
    this.profile = profile;
    this.timings = timings;
    this.members = roster.nodes;
    this.entrances = roster.entrances;
    this.settling = settlingFor(claim, config.guarantee);
    this.progress = new ProgressCheck({ ...options, port, requests, profile, timings });
    this.catchUpMs = catchUpMs(this.progress, options);
    const refusals = new RunRefusals({ ...options, profile });
    this.firstWrite = refusals.after(this.progress.observing(firstWriteOf({ ...options, profile, timings })));
    const clients = (this.clients = this.createClients(refusals));
    const onStatus = this.progress.watch.onStatus.bind(this.progress.watch);
    this.faults = new FaultInjection(
      { ...phases, port, requests, profile, timings, clients, onStatus },
      options,
    );
    this.responses = new ResponseFacts({ profile, claim, clients, history });
    this.routeCheck = new RouteCheck({ port, requests, clients, timeoutMs: timings.attemptTimeoutMs });
    this.recovery = this.createRecovery();
    this.director = options.lead?.(this);
    this.absences = config.schedule.some(isHeld) ? new Absences(this, options) : undefined;
    const situations = config.schedule.some(isOfSituation)
      ? new SituationPlayer(this, options, this.absences)
      : undefined;
    this.scripts = [situations, this.absences].filter((script) => script !== undefined);
    this.overtime = overtimeMs === undefined || this.director ? undefined : new Overtime(config, overtimeMs);
    this.states = this.watchStates();
    this.statePolls =
      options.sampling === 'polled' && this.states ? new StatePolls(this.states, requests, port) : undefined;
    this.watching = [
      this.responses,
      this.progress,
      this.routeCheck,
      refusals,
      this.statePolls,
      this.states,
      this.overtime,
      ...this.scripts,
      this.director ?? this.faults,
    ].filter((part) => part !== undefined);
  }

  private createClients(refusals: RunRefusals): ClientPool {
    const { config, description, workload, lead } = this.options;
    const { claim, deduplicates } = description;
    const { port, timings } = this;
    return new ClientPool({
      config,
      nodes: this.options.entrances ?? this.entrances,
      workload,
      profile: this.profile,
      refusals: refusals.reader,
      deduplicates,
      sessions: sessionsFor(claim, config.guarantee),
      converges: this.settling,
      ...(lead === undefined && randomRunFor(claim, checkedLevels(this.options))),
      attemptTimeoutMs: timings.attemptTimeoutMs,
      operationTimeoutMs: timings.operationTimeoutMs,
      prng: createPrng(config.seed).fork('run'),
      record: (op) => this.record(op),
      amend: (call, completion, nowNs) => this.director?.amend?.(call, completion, nowNs) ?? completion,
      onWrite: (node, isAccepted, key) => {
        this.faults.leaderWatch.onWrite(node, isAccepted, key);
        if (isAccepted) this.progress.onWriteAccepted(node);
      },
      onResponse: (response) => {
        if (!this.phases.isInEpilogue()) for (const part of this.watching) part.onResponse?.(response);
      },
      send: port.send.bind(port),
      setTimer: (thread, atNs) => port.timers.set(thread, atNs),
    });
  }

  private record(op: Op): void {
    if (this.phases.isInEpilogue()) return;
    this.port.record(op);
    this.history.push(op);
    for (const part of this.watching) part.observe?.(op, this.port.nowNs);
  }

  private createRecovery(): Recovery {
    const { config, description, workload, state } = this.options;
    const { profile } = this;
    const quietMs = this.options.quietMs ?? 0;
    const showsFollowing = state?.raft !== undefined || testsReferenceModel(config);
    return new Recovery({
      nodes: () =>
        this.entrances.length < description.roster.all.length ? this.entrances : this.faults.nodes,
      down: () => this.faults.down,
      profile,
      // A probe is a read, which could refresh what a node has cached.
      probe: quietMs > 0 ? null : probeOf(workload, serviceOf(profile)),
      followed: (node) => this.states?.followedBy(node),
      trustsRefusals: !showsFollowing,
      requests: this.requests,
      onResponse: (node) => this.responses.onProbed(node),
      attemptTimeoutMs: this.timings.attemptTimeoutMs,
      stretch: stretchOf(description.pace.value),
      quietMs,
    });
  }

  private watchStates(): StateWatch | undefined {
    const { state: source, sampling, entrances, description } = this.options;
    if (source === undefined || sampling === undefined) return undefined;
    return new StateWatch({
      source,
      nodes: () => entrances ?? this.faults.nodes.filter((node) => !description.roster.fronts.includes(node)),
      isChecking: () => !this.phases.isInEpilogue(),
      onRaft: (node, raft) => this.faults.leaderWatch.onSample(node, raft),
      onView: (node, view) => this.progress.watch.onView(node, view),
    });
  }
}
