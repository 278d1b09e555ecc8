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
import type { Boundary } from '../contract/breakpoint.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { Completion } from '../generator/interpreter.ts';
import { awaitAnswers, awaitFaults, awaitRestarts, invoke, record } from '../run/actions.ts';
import type { DirectedRun } from '../run/director.ts';
import { dispatching, sleep, type Waits } from '../run/waits.ts';
import type { AttemptWatch } from './attemptWatch.ts';
import { boundariesOf } from './boundaries.ts';
import { requestLevel } from './requestLevel.ts';
import { RetryingOperation } from './retryingOperation.ts';
import { heartbeatSender } from './heartbeats.ts';
import { playInterrupted } from './interruption.ts';
import type { LateReads } from './lateReads.ts';
import { nodeListsOf, withFirst } from './numbering.ts';
import { playCall, sendDuplicate } from './plainRequests.ts';
import { ReturnedClocks } from './returnedClocks.ts';
import { closingLook, secondLook } from './secondLook.ts';
import { stepsOfTurns } from './turns.ts';
import type { Patience } from './patience.ts';
import type { PromiseRecord } from './promiseRecord.ts';
import type {
  AnyOf,
  Call,
  DirectedTest,
  OperationStep,
  RunCondition,
  Hold,
  Repeat,
  Start,
  Step,
  Stop,
  Sweep,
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
  readonly attempt: AttemptWatch;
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

/** A sweep that is under way. Sweeps do not nest. It can be abandoned only once `boundary` is one of `recorded`. */
interface Sweeping {
  /** That of the current round. Null in the first, which records the messages and injects the faults after the response. */
  boundary: Boundary | null;
  /** Set once, by the first round. */
  recorded?: readonly Boundary[];
  isAbandoned?: true;
}

export class Script {
  private readonly run: DirectedRun;
  /** Those that are still to come. During a sweep, only those of its current round. */
  private steps: Step[];
  private readonly options: ScriptOptions;
  private isFinished = false;
  /** The members in the order of the test's node numbers, each exactly once. */
  private numbered: readonly NodeId[];
  /** Node 1 is only a candidate, so an operation goes on to the other nodes if it fails there. */
  private isTentative: boolean;
  /** Set while the current step is an operation. */
  private operation: RetryingOperation | null = null;
  private sweeping: Sweeping | null = null;
  private sweptKeys = 0;
  /** The node that served the last successful operation. */
  private lastServedBy: NodeId | null = null;
  /** The number of reported elections when the test moved on to another leader. Until the next, the report is stale. */
  private outdatedElections: number | null = null;
  /** Whether the next successful operation identifies the leader. */
  private isRenumbering = false;
  /** The outcome of the last operation that was not skipped. */
  private hasSucceeded = false;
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
    this.numbered = withFirst(options.candidate, run.members);
    this.isTentative = options.leadership === 'observed';
  }

  *play(): Waits {
    yield* this.playSteps();
    this.isFinished = true;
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

  private *playSteps(): Waits {
    for (;;) {
      yield* awaitRestarts(this.run);
      const step = this.steps.shift();
      if (step === undefined) return;
      yield* this.playStep(step);
    }
  }

  private *playStep(step: Step): Waits {
    const { run } = this;
    const { patience, leadership, hasFixedLeader } = this.options;
    this.changedNs ??= run.port.nowNs;
    if ('ask' in step) yield* this.ask(step);
    else if ('call' in step) yield* this.call(step);
    else if ('repeat' in step) yield* this.repeat(step);
    else if ('start' in step || 'stop' in step) yield* this.changeFaults([step]);
    else if ('sweep' in step) yield* this.sweep(step);
    else if ('withoutEachNode' in step)
      this.steps.unshift(...stepsOfTurns(step, run.members.length, leadership !== 'none', hasFixedLeader));
    else if ('renumber' in step) yield* this.findLeader();
    else if ('hold' in step) this.hold(step);
    else yield* step.wait === 'answers' ? awaitAnswers(run) : sleep(run.port, patience.durationMsOf(step));
  }

  /** The first boundary is swept even when time is up. Those that remain are skipped with a warning, and the test can still pass. */
  private *sweep({ sweep: steps, seconds }: Sweep): Waits {
    const { port } = this.run;
    const { patience, leadership, warn } = this.options;
    const endNs = port.inMs(1000 * seconds * patience.stretch);
    const rest = this.steps;
    const sweeping: Sweeping = (this.sweeping = { boundary: null });
    yield* this.playRound(steps);
    const { recorded = [] } = sweeping;
    let swept = 0;
    for (const boundary of recorded) {
      if (this.sweeping === null || (swept > 0 && port.nowNs >= endNs)) break;
      sweeping.boundary = boundary;
      if (leadership !== 'none') {
        this.renumber(this.likelyLeader);
        this.isRenumbering = true;
      }
      yield* this.playRound(steps);
      if (sweeping.isAbandoned) break;
      swept++;
    }
    if (this.sweeping === null) return;
    if (swept < recorded.length) warn(message('sweep-stopped', { swept, total: recorded.length }));
    this.sweeping = null;
    this.steps = rest;
  }

  /** Each round has a fresh key. */
  private playRound(steps: Sweep['sweep']): Waits {
    const key = `x${++this.sweptKeys}`;
    this.steps = [{ wait: 'answers' }, ...steps.map((step) => ('ask' in step ? { ...step, key } : step))];
    return this.playSteps();
  }

  /** Node 1 may have been deposed without knowing it yet. */
  private get likelyLeader(): NodeId | null {
    const { reported: leader, elections } = this.run.faults.leaderWatch;
    if (elections === this.outdatedElections) return this.lastServedBy;
    return leader === null || leader === this.numbered[0] ? this.lastServedBy : leader;
  }

  /** If followers forward, the node that served the last operation need not lead. */
  private *findLeader(): Waits {
    const { numbered, run } = this;
    const watch = run.faults.leaderWatch;
    const isUnclear =
      watch.hasSeveralWriters && watch.source !== 'state' && this.likelyLeader !== watch.reported;
    const limitMs = heartbeatsMs * this.options.patience.stretch;
    // Node 1 may just have been cut off, and one other node before it.
    const sender = isUnclear ? yield* heartbeatSender(run, numbered.slice(1, 3), limitMs) : undefined;
    const leader = sender ?? this.likelyLeader;
    if (leader !== watch.reported) this.outdatedElections = watch.elections;
    if (leader !== null && numbered.includes(leader)) this.numbered = withFirst(leader, numbered);
  }

  private hold({ hold }: Hold): void {
    const node = hold === null ? undefined : this.numbered[hold.node - 1];
    if (hold === null || node === undefined) this.run.breakpoint.clear();
    else this.run.breakpoint.set({ node, after: hold.after });
  }

  private renumber(leader: NodeId | null): void {
    const { members } = this.run;
    if (leader !== null && members.includes(leader)) this.numbered = withFirst(leader, members);
  }

  /** A proxy may pass the request to any node, so no status can be required of it. */
  private *call(step: Call): Waits {
    const node = this.entranceOf(step.at);
    if (this.run.members.includes(node)) yield* playCall(this.run, step, node);
  }

  private *changeFaults(steps: readonly (Start | Stop)[]): Waits {
    for (const step of steps) {
      if ('start' in step) this.startFault(step);
      else {
        this.changedNs = null;
        this.options.record?.onEnding();
        this.run.faults.stop(step.stop, step.isFirst, step.as);
      }
      yield* awaitFaults(this.run);
    }
  }

  private startFault(step: Start): void {
    const { start, ...params } = step;
    const lists = nodeListsOf(step, this.numbered);
    if (lists === undefined) return;
    this.isTentative = false;
    this.options.attempt.onFault(step, this.numbered[0]!);
    this.run.faults.inject(start, { ...params, ...lists });
  }

  private *ask(step: OperationStep): Waits {
    const { port, entrances } = this.run;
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
    const sinceNs = port.nowNs;
    const request = {
      f,
      ...(key !== null && { key }),
      ...(omits !== undefined && { omits }),
      ...(level !== undefined && { level }),
      ...(isOfLog && { isOfLog }),
    };
    const retrying: RetryingOperation = new RetryingOperation({
      step: isWaived ? { ...step, expect: 'anything' } : step,
      nodes,
      value: this.asWritten(value),
      until: until === undefined ? undefined : this.asWritten(until),
      deadlineNs: this.deadlineNsOf(step, nodes),
      timeoutMs: step.timeoutMs ?? timeoutMs,
      withinMs: step.withinMs ?? this.options.withinMs,
      invoke: (attempt) =>
        invoke(this.run, { ...request, ...attempt }, by === undefined ? attempt.node : this.entranceOf(by)),
      expected: (expected) =>
        this.expect({ ...expected, ...requestLevel(step, this.options.modelOptions) }, retrying),
    });
    this.operation = retrying;
    if (interrupt === undefined) {
      yield* dispatching(() => retrying.proceed(port.nowNs));
      this.endOperation(retrying, (port.nowNs - sinceNs) / 1e6);
    } else yield* this.interrupt(retrying, interrupt, key ?? '');
    this.operation = null;
  }

  /** The operation gets one attempt, and nothing is expected of it. */
  private *interrupt(
    retrying: RetryingOperation,
    { after: given, by }: NonNullable<OperationStep['interrupt']>,
    key: string,
  ): Waits {
    const { run, sweeping } = this;
    const after = given === 'each' ? (sweeping?.boundary ?? null) : given;
    yield* playInterrupted(run, {
      node: this.numbered[0]!,
      after,
      invoke: () => void retrying.proceed(run.port.nowNs),
      hasCompleted: () => retrying.hasCompleted,
      changes: this.changeFaults(by),
      operation: by.some((fault) => 'start' in fault) ? { f: retrying.step.ask, key } : null,
    });
    this.hasSucceeded = retrying.hasAwaitedResult;
    if (sweeping !== null && after === null)
      sweeping.recorded ??= boundariesOf(run.breakpoint.heard.map((each) => each.message));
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
    const { sweeping } = this;
    const isMet = (operation.success === undefined) === (expected.outcome === 'refusal');
    if (sweeping !== null && sweeping.boundary !== null && expected.outcome === 'done') {
      sweeping.isAbandoned = true;
      this.steps = this.steps.filter((step) => 'stop' in step);
      return;
    }
    const isVoid = !isMet && this.options.attempt.onUnmet(expected, operation);
    if (!isVoid) record(this.run, expectedEvent(expected));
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
    this.steps = [];
    this.sweeping = null;
  }

  /** Skips requests without a Request-Id, since a node could not recognize them as duplicates. */
  private *repeat({ repeat, at }: Repeat): Waits {
    const request = this.sent.get(repeat);
    if (request !== undefined)
      yield* sendDuplicate(this.run, request, this.nodesAt(at), this.options.patience.availabilityMs);
  }

  private endOperation(retrying: RetryingOperation, tookMs: number): void {
    const { step } = retrying;
    const isServed = retrying.success !== undefined;
    this.hasSucceeded = retrying.hasAwaitedResult;
    if (!retrying.isRead) this.changedNs = null;
    this.options.patience.onEnd(step, tookMs, isServed);
    if (step.expect === 'eventually' && !retrying.hasAwaitedResult) {
      this.options.attempt.onStall(step);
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
    if (comparison !== undefined) record(this.run, expectedEvent(comparison));
    this.options.attempt.onSuccess(retrying);
    this.lastServedBy = retrying.success.completion.node ?? null;
    if (this.isRenumbering || this.isTentative) this.renumber(this.lastServedBy);
    this.isTentative = false;
    this.isRenumbering = false;
    if (!this.options.looksAgain) return;
    const targets = this.numbered.map((_, index) => this.entranceOf(index + 1));
    this.playNext(secondLook(retrying, this.options.lateReads, targets));
  }

  private playNext(steps: readonly Step[]): void {
    this.steps.unshift(...steps);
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

  /** Replaces a value in the test with the one that was actually written, including inside a cas. */
  private asWritten(value: Json): Json {
    return Array.isArray(value)
      ? (value as readonly Json[]).map((one) => this.asWritten(one))
      : (this.written.get(value) ?? value);
  }
}
