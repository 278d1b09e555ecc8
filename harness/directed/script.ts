/**
 * Drives a run through one attempt at a directed test: one operation at a time, with faults in between. A step ends
 * when its operation completes or its fault has taken effect.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import type { NodeResponse } from '../client/client.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { WireRequest } from '../contract/wire.ts';
import { expectedEvent, type Expected } from '../checkers/expectations.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { BreakpointReport } from '../contract/runtime.ts';
import { fromFunction, limit } from '../generator/index.ts';
import type { Completion } from '../generator/interpreter.ts';
import type { DirectedRun, Next } from '../run/director.ts';
import type { Waits } from '../run/waits.ts';
import { requestLevel } from './requestLevel.ts';
import { RetryingOperation } from './retryingOperation.ts';
import { playCall } from './call.ts';
import { Heartbeats } from './heartbeats.ts';
import { Interruption } from './interruption.ts';
import type { LateReads } from './lateReads.ts';
import { DuplicateRequest } from './duplicateRequest.ts';
import { ReturnedClocks } from './returnedClocks.ts';
import { closingLook, secondLook } from './secondLook.ts';
import type { Situation } from './situation.ts';
import { SweepRounds } from './sweepRounds.ts';
import { stepsOfTurns } from './turns.ts';
import type { Patience } from './patience.ts';
import type { PromiseRecord } from './promiseRecord.ts';
import type {
  AnyOf,
  Call,
  DirectedTest,
  OperationStep,
  RunCondition,
  Group,
  Hold,
  Repeat,
  Start,
  Step,
  Stop,
} from './directedTest.ts';

/** Whether the system has a leader and, if so, whether its word is enough (`reported`) or not (`observed`). */
export type Leadership = 'none' | 'reported' | 'observed';

export interface ScriptOptions {
  readonly leadership: Leadership;
  /** Node 1. If leadership is `observed` and it does not serve the first operation, the node that does takes its place. */
  readonly candidate: NodeId;
  /** Keeps this attempt's keys apart from those of earlier ones. */
  readonly keySuffix: string;
  /** Null if reads do not wait for the last write to appear. */
  readonly lateReads: LateReads | null;
  /** A read that misses a write is followed by a `secondLook`. */
  readonly looksAgain: boolean;
  readonly situation: Situation;
  readonly patience: Patience;
  /** The system has a leader that it does not claim to replace. */
  readonly hasFixedLeader: boolean;
  /** The test checks only its expectations, so later steps add nothing to one that was not met. */
  readonly endsWhenUnmet: boolean;
  /** How long a client waits for a response at first. */
  readonly timeoutMs: number;
  /** The limit for an operation that must be served, if speed counts. */
  readonly withinMs: number | undefined;
  readonly conditions: readonly RunCondition[];
  /** They give a request its consistency level. */
  readonly modelOptions?: RunConfig['options'];
  /** Present if promises judge the test. */
  readonly record?: PromiseRecord | undefined;
  readonly reliesOn?: DirectedTest['reliesOn'];
  readonly warn: (warning: Phrase) => void;
}

/** Time for a few heartbeats of a program with an ordinary pace. */
const heartbeatsMs = 1500;

const lateWarning = message('late-write');
const fillerWarning = message('fillers-left-out');

export class Script {
  private readonly run: DirectedRun;
  private readonly steps: Step[];
  private readonly options: ScriptOptions;
  private isFinished = false;
  /** The nodes in the order of the test's node numbers. */
  private numbered: readonly NodeId[];
  /** Node 1 is only a candidate, so an operation goes on to the other nodes if it fails there. */
  private isTentative: boolean;
  private retrying: RetryingOperation | null = null;
  private duplicate: DuplicateRequest | null = null;
  private call: Waits | null = null;
  private interruption: Interruption | null = null;
  private heartbeats: Heartbeats | null = null;
  private sweepRounds: SweepRounds | null = null;
  /** The remaining steps of the sweep's current round. */
  private round: Step[] = [];
  private sweptKeys = 0;
  /** The node that served the last successful operation. */
  private lastServedBy: NodeId | null = null;
  /** The number of reported elections when the test moved on to another leader. Until the next, the report is stale. */
  private outdatedElections: number | null = null;
  /** Whether the next successful operation identifies the leader. */
  private isRenumbering = false;
  private untilNs = 0;
  private isAwaitingResponses = false;
  /** The outcome of the last operation that was not skipped. */
  private hasSucceeded = false;
  /** When the current operation started. */
  private sinceNs = 0;
  /** When the last update or fault ended. Null from then until the next step, since a fault takes time to stop. */
  private changedNs: number | null = null;
  /** Maps each value in the test to the value that was actually written. */
  private readonly written = new Map<Json, Json>();
  /** Maps each value in the test to the request that was sent for it. */
  private readonly sent = new Map<Json, WireRequest>();
  private readonly clocks = new ReturnedClocks();

  constructor(steps: readonly Step[], run: DirectedRun, options: ScriptOptions) {
    this.run = run;
    this.steps = [...steps];
    this.options = options;
    this.numbered = this.withLeaderFirst(options.candidate);
    this.isTentative = options.leadership === 'observed';
  }

  dispatch(nowNs: number): Next {
    const { clients, faults } = this.run;
    for (;;) {
      const current = this.interruption ?? this.retrying ?? this.duplicate ?? this.heartbeats;
      const next = current?.proceed(nowNs) ?? this.call?.next().value ?? 'done';
      if (next !== 'done') return next;
      this.endInterruption();
      this.endOperation();
      this.endListening();
      if (nowNs < this.untilNs) return { untilNs: this.untilNs };
      if (nowNs < faults.restartsDueNs) return { untilNs: faults.restartsDueNs };
      if (faults.isBusy || (this.isAwaitingResponses && clients.busy > 0)) return { untilNs: null };
      this.isAwaitingResponses = false;
      const step = this.nextStep();
      this.isFinished = step === undefined;
      if (step === undefined) return 'done';
      this.startStep(step);
    }
  }

  handle(op: Op): void {
    if (op.process === 'nemesis') return;
    this.options.lateReads?.handle(op);
    const { operation } = this;
    operation?.handle(op);
    if (op.type === 'invoke' && operation !== null) this.options.record?.onInvocation(op, operation.step);
  }

  onResponse(response: NodeResponse): void {
    this.clocks.onResponse(response);
  }

  amend(invocation: Op, completion: Completion, nowNs: number): Completion {
    const { lateReads, warn } = this.options;
    const own = this.operation?.owns(invocation) === true ? this.operation : null;
    if (own?.step.isUnjudged === true && completion.type === 'ok')
      return { ...completion, type: 'info', error: message('unjudged-ack').text };
    if (lateReads === null) return completion;
    // A proxy does not tell which node served a request.
    const isAlwaysLate = this.run.members.some((node) => lateReads.lateWriters.has(node));
    if (!(own?.mayWait(isAlwaysLate) ?? this.isFinished)) return completion;
    const excused = lateReads.excuse(invocation, completion, nowNs);
    if (excused === undefined) return completion;
    own?.readAgain();
    warn(lateWarning);
    return excused;
  }

  private get operation(): RetryingOperation | null {
    return this.interruption?.operation ?? this.retrying;
  }

  onBreakpoint(report: BreakpointReport): void {
    (this.interruption ?? this.heartbeats)?.onReport(report);
  }

  private nextStep(): Step | undefined {
    if (this.sweepRounds !== null && this.round.length === 0) this.startRound(this.sweepRounds);
    return this.round.shift() ?? this.steps.shift();
  }

  private startRound(sweepRounds: SweepRounds): void {
    const steps = sweepRounds.nextRound(`x${this.sweptKeys + 1}`, this.run.port.nowNs);
    if (steps === null) {
      const { swept, total } = sweepRounds.coverage;
      if (swept < total) this.options.warn(message('sweep-stopped', { swept, total }));
      this.sweepRounds = null;
      return;
    }
    this.sweptKeys += 1;
    this.round = [{ wait: 'answers' }, ...steps];
    if (this.options.leadership === 'none' || sweepRounds.isRecording) return;
    this.renumber(this.likelyLeader);
    this.isRenumbering = true;
  }

  /** Node 1 may have been deposed without knowing it yet. */
  private get likelyLeader(): NodeId | null {
    const { reported: leader, elections } = this.run.faults.leaderWatch;
    if (elections === this.outdatedElections) return this.lastServedBy;
    return leader === null || leader === this.numbered[0] ? this.lastServedBy : leader;
  }

  /** If followers forward, the node that served the last operation need not lead. */
  private findLeader(): void {
    const { likelyLeader, numbered, run } = this;
    const { reported, source, hasSeveralWriters } = run.faults.leaderWatch;
    if (!hasSeveralWriters || source === 'state' || likelyLeader === reported)
      return this.followLeader(likelyLeader);
    // Node 1 may just have been cut off, and one other node before it.
    const listeners = numbered.slice(1, 3);
    this.heartbeats = new Heartbeats(run.port, listeners, heartbeatsMs * this.options.patience.stretch);
  }

  private endListening(): void {
    if (this.heartbeats !== null) this.followLeader(this.heartbeats.sender ?? this.likelyLeader);
    this.heartbeats = null;
  }

  private followLeader(leader: NodeId | null): void {
    const { numbered } = this;
    const { reported, elections } = this.run.faults.leaderWatch;
    if (leader !== reported) this.outdatedElections = elections;
    if (leader !== null && numbered.includes(leader))
      this.numbered = [leader, ...numbered.filter((node) => node !== leader)];
  }

  private hold({ hold }: Hold): void {
    const node = hold === null ? undefined : this.numbered[hold.node - 1];
    if (hold === null || node === undefined) this.run.port.clearBreakpoint();
    else this.run.port.setBreakpoint({ node, after: hold.after });
  }

  private renumber(leader: NodeId | null): void {
    if (leader !== null && this.run.members.includes(leader)) this.numbered = this.withLeaderFirst(leader);
  }

  private startStep(step: Step): void {
    const { port, members } = this.run;
    const { patience, leadership, hasFixedLeader } = this.options;
    this.changedNs ??= port.nowNs;
    if ('ask' in step) this.startOperation(step);
    else if ('call' in step) this.startCall(step);
    else if ('repeat' in step) this.repeat(step);
    else if ('start' in step || 'stop' in step) this.changeFault(step);
    else if ('sweep' in step)
      this.sweepRounds = new SweepRounds({ ...step, seconds: step.seconds * patience.stretch }, port.nowNs);
    else if ('withoutEachNode' in step)
      this.steps.unshift(...stepsOfTurns(step, members.length, leadership !== 'none', hasFixedLeader));
    else if ('renumber' in step) this.findLeader();
    else if ('hold' in step) this.hold(step);
    else if (step.wait === 'answers') this.isAwaitingResponses = true;
    else this.untilNs = port.inMs(patience.durationMsOf(step));
  }

  /** A proxy may pass the request to any node, so no status can be required of it. */
  private startCall(step: Call): void {
    const node = this.entranceOf(step.at);
    if (this.run.members.includes(node)) this.call = playCall(step, node, this.run);
  }

  /** Skips a fault if the cluster is too small to have any of its target nodes. */
  private changeFault(step: Start | Stop): void {
    if ('stop' in step) {
      this.changedNs = null;
      this.options.record?.onEnding();
      return this.run.faults.stop(step.stop, step.isFirst, step.as);
    }
    const params = this.paramsOf(step);
    if (Object.values(params).some((value) => Array.isArray(value) && value.length === 0)) return;
    this.isTentative = false;
    this.options.situation.onFault(step, this.numbered[0]!);
    this.run.faults.inject(step.start, params);
  }

  private startOperation(step: OperationStep): void {
    const { port, clients, entrances } = this.run;
    const { patience, timeoutMs, warn } = this.options;
    const { ask: f, value = null, at, by, until, interrupt, omits, level, isOfLog } = step;
    const key = step.key === null ? null : `${step.key ?? 'x'}${this.options.keySuffix}`;
    if (step.needsSuccess === true && !this.hasSucceeded) return;
    if (step.onlyIf !== undefined && !this.options.conditions.includes(step.onlyIf)) return;
    if (step.isFiller === true && !patience.mayFill) return warn(fillerWarning);
    if (at === 'each') return this.playNext(entrances.map((_, index) => ({ ...step, at: index + 1 })));
    const nodes = this.nodesAt(at);
    // Behind a proxy, a different node may serve the request. So a refusal can be required only if no node may serve it.
    const isBehindProxy = nodes.some((node) => !this.run.members.includes(node));
    const isWaived = step.expect === 'refusal' && isBehindProxy && at !== 'any';
    this.sinceNs = port.nowNs;
    const retrying: RetryingOperation = new RetryingOperation({
      step: isWaived ? { ...step, expect: 'anything' } : step,
      nodes,
      value: this.asWritten(value),
      until: until === undefined ? undefined : this.asWritten(until),
      deadlineNs: this.deadlineNsOf(step, nodes),
      timeoutMs: step.timeoutMs ?? timeoutMs,
      withinMs: step.withinMs ?? this.options.withinMs,
      invoke: (attempt) => {
        // Sessions stay with one node, so each node has threads of its own.
        const index = entrances.indexOf(by === undefined ? attempt.node : this.entranceOf(by));
        const op = fromFunction(({ free }) => {
          const thread = free.find((each) => each % entrances.length === index);
          const request = { f, ...(key !== null && { key }) };
          const marks = {
            ...(omits !== undefined && { omits }),
            ...(level !== undefined && { level }),
            ...(isOfLog && { isOfLog }),
          };
          return { ...request, ...marks, ...attempt, ...(thread !== undefined && { thread }) };
        });
        clients.play(limit(1, op));
        clients.dispatch(port.nowNs);
      },
      expected: (expected) =>
        this.expect({ ...expected, ...requestLevel(step, this.options.modelOptions) }, retrying),
    });
    const [node] = this.numbered;
    if (interrupt === undefined || node === undefined) {
      this.retrying = retrying;
      return;
    }
    const after = interrupt.after === 'each' ? (this.sweepRounds?.boundary ?? null) : interrupt.after;
    const faults = interrupt.by.map((fault) => () => this.changeFault(fault));
    const operation = interrupt.by.some((fault) => 'start' in fault) ? { f, key: key ?? '' } : null;
    this.interruption = new Interruption({ run: this.run, asking: retrying, operation, node, after, faults });
  }

  /** When a step stops trying. */
  private deadlineNsOf(step: OperationStep, nodes: readonly NodeId[]): number {
    const { port } = this.run;
    const { patience, leadership, withinMs = 0 } = this.options;
    if (step.withinMs !== undefined) {
      const startNs = step.expect === 'repair' ? (this.changedNs ?? port.nowNs) : port.nowNs;
      return startNs + step.withinMs * 1e6;
    }
    const limitMs = patience.limitMsOf(step, leadership !== 'none' && nodes.length === 1);
    return port.inMs(Math.max(limitMs, withinMs));
  }

  /** If a program is slow to recover from a sweep's many faults, the sweep ends early. Earlier rounds still count. */
  private expect(expected: Expected, operation: RetryingOperation): void {
    const { sweepRounds, run } = this;
    const isMet = (operation.success === undefined) === (expected.outcome === 'refusal');
    if (sweepRounds !== null && !sweepRounds.isRecording && expected.outcome === 'done') {
      sweepRounds.abandon();
      this.round = this.round.filter((step) => 'stop' in step);
      return;
    }
    const isVoid = !isMet && this.options.situation.onUnmet(expected, operation);
    if (!isVoid) run.clients.recordNemesis(expectedEvent(expected), run.port.nowNs);
    const isJudged = this.options.record !== undefined;
    // A promise may explain a repair without a deadline too.
    const isUnrepaired = isJudged && expected.outcome === 'repair' && !operation.hasAwaitedResult;
    const hasFailed = !isMet || operation.hasWrongResult || isUnrepaired;
    if (isVoid || (hasFailed && this.options.endsWhenUnmet)) this.skipRest();
    if (hasFailed && isJudged) this.lookForCause(operation);
  }

  private lookForCause(failed: RetryingOperation): void {
    const { members, entrances } = this.run;
    const { reliesOn = [], hasFixedLeader } = this.options;
    const direct = hasFixedLeader ? 'log' : 'read';
    const access = members.includes(entrances[0]!) ? direct : 'proxy';
    const nodes = members.map((_, index) => index + 1);
    this.playNext(closingLook(failed, reliesOn, access, nodes));
  }

  private skipRest(): void {
    this.steps.length = 0;
    this.round = [];
    this.sweepRounds = null;
  }

  private endInterruption(): void {
    if (this.interruption !== null) this.hasSucceeded = this.interruption.operation.hasAwaitedResult;
    if (this.interruption?.isRecording === true) this.sweepRounds?.record(this.interruption.messages);
    this.interruption = null;
  }

  /** Skips requests without a Request-Id, since a node could not recognize them as duplicates. */
  private repeat({ repeat, at }: Repeat): void {
    const request = this.sent.get(repeat);
    if (request === undefined) return;
    const { port, requests } = this.run;
    const deadlineNs = port.inMs(this.options.patience.availabilityMs);
    this.duplicate = new DuplicateRequest({ request, nodes: this.nodesAt(at), deadlineNs, requests });
  }

  private endOperation(): void {
    const { retrying } = this;
    this.retrying = null;
    this.duplicate = null;
    this.call = null;
    if (retrying === null) return;
    const { step } = retrying;
    const isServed = retrying.success !== undefined;
    this.hasSucceeded = retrying.hasAwaitedResult;
    if (!retrying.isRead) this.changedNs = null;
    this.options.patience.onEnd(step, (this.run.port.nowNs - this.sinceNs) / 1e6, isServed);
    if (step.expect === 'eventually' && !retrying.hasAwaitedResult) {
      this.options.situation.onStall(step);
      this.skipRest();
    }
    if (!isServed && step.otherwise !== undefined) {
      this.skipRest();
      this.playNext(step.otherwise);
    }
    if (retrying.success === undefined) return;
    const { replayableRequest } = this.run.clients;
    if (replayableRequest !== undefined) this.sent.set(retrying.intended, replayableRequest);
    if (retrying.isWrite) this.written.set(retrying.intended, retrying.value);
    const comparison = this.clocks.onSuccess(retrying);
    if (comparison !== undefined)
      this.run.clients.recordNemesis(expectedEvent(comparison), this.run.port.nowNs);
    this.options.situation.onSuccess(retrying);
    this.lastServedBy = retrying.success.completion.node ?? null;
    if (this.isRenumbering || this.isTentative) this.renumber(this.lastServedBy);
    this.isTentative = false;
    this.isRenumbering = false;
    if (!this.options.looksAgain) return;
    const targets = this.numbered.map((_, index) => this.entranceOf(index + 1));
    this.playNext(secondLook(retrying, this.options.lateReads, targets));
  }

  private playNext(steps: readonly Step[]): void {
    (this.sweepRounds === null ? this.steps : this.round).unshift(...steps);
  }

  private withLeaderFirst(leader: NodeId): readonly NodeId[] {
    return [leader, ...this.run.members.filter((node) => node !== leader)];
  }

  /** The target nodes of an operation, to be tried in turn. */
  private nodesAt(given: number | AnyOf): readonly NodeId[] {
    const { members } = this.run;
    const at = this.isTentative && given === 1 ? 'any' : given;
    if (typeof at === 'number') return [this.entranceOf(at)];
    if (typeof at !== 'string') return at.map((number) => this.entranceOf(number));
    const numbers = members.map((_, index) => index + 1).slice(at === 'any' ? 0 : 1);
    return numbers.map((number) => this.entranceOf(number));
  }

  /** Behind proxies, numbers refer to the proxies, of which there may be fewer. */
  private entranceOf(number: number): NodeId {
    const { entrances } = this.run;
    const node = this.numbered[number - 1];
    const entrance = entrances.find((one) => one === node) ?? entrances[(number - 1) % entrances.length];
    if (entrance === undefined) throw new RangeError('no node accepts client requests');
    return entrance;
  }

  private paramsOf({ start: _, nodes, from, to, ...others }: Start): ScheduleEntry['params'] {
    const named = (group: Group): readonly NodeId[] =>
      typeof group === 'string'
        ? this.numbered.slice(group === 'all' ? 0 : 1)
        : group.flatMap((number) => this.numbered[number - 1] ?? []);
    return {
      ...others,
      ...(nodes && { nodes: named(nodes) }),
      ...(from && { from: named(from) }),
      ...(to && { to: named(to) }),
    };
  }

  /** Replaces a value in the test with the one that was actually written, including inside a cas. */
  private asWritten(value: Json): Json {
    return Array.isArray(value)
      ? (value as readonly Json[]).map((one) => this.asWritten(one))
      : (this.written.get(value) ?? value);
  }
}
