/**
 * One operation of a directed test and its attempts, each of which is a separate operation in the history. A write
 * with an unknown outcome is retried with a new value, so that every value is written once.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import { isWithin, type Expected } from '../checkers/expectations.ts';
import type { Op, Operation } from '../contract/event.ts';
import { message } from '../contract/messages/index.ts';
import type { Next } from '../run/director.ts';
import { nameOfValue } from '../specs/describe.ts';
import type { OperationStep } from './directedTest.ts';

interface Attempt {
  readonly node: NodeId;
  readonly value: Json;
  readonly timeoutMs: number;
}

export interface RetryingOperationOptions {
  readonly step: OperationStep;
  /** The target nodes, tried in turn. */
  readonly nodes: readonly NodeId[];
  readonly value: Json;
  /** The result to wait for, or undefined if any result will do. */
  readonly until: Json | undefined;
  readonly deadlineNs: number;
  /** How long the first attempt at each node waits for its response. */
  readonly timeoutMs: number;
  /** The limit for an `answer`, if speed counts. */
  readonly withinMs: number | undefined;
  /** Invokes an operation immediately. Its events are passed to `handle` as they are recorded. */
  readonly invoke: (attempt: Attempt) => void;
  readonly expected: (expected: Expected) => void;
}

const pauseNs = 50e6;
const slowPauseNs = 200e6;
/** After a few seconds, pauses grow with the time already spent, so that a long wait takes few requests. */
const pauseShare = 1 / 50;
/** An attempt that took this share of its timeout has timed out: real timers may fire a little early. */
const timeoutShareMin = 0.9;
const reads: readonly string[] = ['read', 'get', 'leader'];
/** Added to a retried write's value, to keep it clear of the values that tests use. */
const retryValueOffset = 100;
const mustRespond = message('must-respond');

export class RetryingOperation {
  /** The operation that succeeded, if one has. */
  success: Required<Operation> | undefined;
  /** The value of the last attempt. */
  value: Json;
  private readonly options: RetryingOperationOptions;
  private attempts = 0;
  private invocation: Op | undefined;
  private completion: Op | undefined;
  private nextNs = 0;
  private startNs: number | undefined;
  /** The duration of the last failed attempt, if it timed out. */
  private timedOutNs = 0;
  /** How long after the first attempt the last one that failed was sent. */
  private lastFailedAfterNs = 0;
  /** The timeouts of the nodes that have been too slow for an attempt. */
  private readonly timeoutsMs = new Map<NodeId, number>();
  /** Whether the last attempt was a read that came too early. */
  private isEarly = false;
  /** When the first attempt was sent, or the one after the last early read. */
  private waitingSinceNs = 0;
  /** The longest that the client has waited to be served. An early read was served too. */
  private longestWaitNs = 0;

  constructor(options: RetryingOperationOptions) {
    this.options = options;
    this.value = options.value;
  }

  get step(): OperationStep {
    return this.options.step;
  }

  get nodes(): readonly NodeId[] {
    return this.options.nodes;
  }

  get isWrite(): boolean {
    return this.options.step.ask === 'write';
  }

  get isRead(): boolean {
    return reads.includes(this.options.step.ask);
  }

  /** Whether the last attempt has completed. */
  get hasCompleted(): boolean {
    return this.completion !== undefined;
  }

  get isFirstAttempt(): boolean {
    return this.attempts === 1;
  }

  /** Whether the last attempt certainly had no effect. */
  get wasRejected(): boolean {
    return this.completion?.type === 'fail';
  }

  /** Whether it has succeeded, with the result that the step waits for. */
  get hasAwaitedResult(): boolean {
    const { until } = this.options;
    if (this.success === undefined) return false;
    const { value } = this.success.completion;
    return until === undefined || nameOf(value) === nameOf(until) || isWithin(this.step.bound, value, until);
  }

  /** The value specified by the test. */
  get intended(): Json {
    return this.options.step.value ?? null;
  }

  /** Whether it was served, but missed the result that its step demands at once or by a deadline. */
  get hasWrongResult(): boolean {
    const { expect, withinMs } = this.step;
    const isDemanded = expect === 'result' || (expect === 'repair' && withinMs !== undefined);
    return isDemanded && this.success !== undefined && !this.hasAwaitedResult;
  }

  proceed(nowNs: number): Next {
    const { step, deadlineNs } = this.options;
    if (this.invocation !== undefined && this.completion === undefined) return { untilNs: null };
    if (this.completion !== undefined && this.isFinished(this.completion, nowNs, deadlineNs))
      return this.end();
    if (nowNs < this.nextNs) return { untilNs: this.nextNs };
    if (this.startNs === undefined || this.isEarly) this.waitingSinceNs = nowNs;
    this.startNs ??= nowNs;
    this.attempt(nowNs);
    return step.isLeftOpen === true ? 'done' : { untilNs: null };
  }

  owns(invocation: Op): boolean {
    return this.invocation?.index === invocation.index;
  }

  /** Whether a read may be repeated until the last write appears. */
  mayWait(isAlwaysLate: boolean): boolean {
    const { expect, until, isLeftOpen, interrupt, isPrompt } = this.step;
    if (isLeftOpen === true || interrupt !== undefined) return false;
    if (expect === 'repair' || expect === 'result') return false;
    const isProbe = isPrompt === true || (expect === 'anything' && until === undefined);
    return isAlwaysLate || !isProbe;
  }

  /** Repeats the current attempt at the same node, since another node's response would hide that this one lacks a write. */
  readAgain(): void {
    this.isEarly = true;
    this.attempts -= 1;
  }

  /** Receives an event of the history. */
  handle(op: Op): void {
    const { invocation } = this;
    if (invocation === undefined && op.type === 'invoke') this.invocation = op;
    else if (invocation?.process === op.process && this.completion === undefined) {
      this.completion = op;
      this.nextNs = op.timeNs + Math.max(this.pauseNs, Math.floor(pauseShare * (op.timeNs - this.startNs!)));
      if (op.type === 'ok' || this.isEarly) this.endWait(op.timeNs);
      if (op.type === 'ok') this.success = { invocation, completion: op };
      else {
        this.lastFailedAfterNs = invocation.timeNs - this.startNs!;
        this.learnTimeout(invocation.node!, op.timeNs - invocation.timeNs);
      }
    }
  }

  /** A last timeout is left out: another request might have been served meanwhile. */
  private endWait(nowNs: number): void {
    this.longestWaitNs = Math.max(this.longestWaitNs, nowNs - this.waitingSinceNs - this.timedOutNs);
  }

  /** Waiting for a value that never comes takes seconds, and each read costs CPU time. */
  private get pauseNs(): number {
    const { expect, withinMs } = this.step;
    // A pause across a deadline lengthens its margin.
    const pauseMaxNs = withinMs === undefined ? 2e9 : 1e9;
    if (expect === 'repair') return Math.min(this.attempts * slowPauseNs, pauseMaxNs);
    return this.isEarly ? slowPauseNs : pauseNs;
  }

  /** A node may be slow, or stuck on this one request. Doubling its timeout suits both. */
  private learnTimeout(node: NodeId, tookNs: number): void {
    const timeoutMs = this.timeoutsMs.get(node) ?? this.options.timeoutMs;
    const hasTimedOut = tookNs >= timeoutShareMin * timeoutMs * 1e6;
    this.timedOutNs = hasTimedOut ? tookNs : 0;
    if (hasTimedOut) this.timeoutsMs.set(node, 2 * timeoutMs);
  }

  /** An update that cannot be retried gets all the time in its one attempt. */
  private timeoutMsAt(node: NodeId, nowNs: number): number {
    const { step, timeoutMs, deadlineNs } = this.options;
    const { expect = 'done' } = step;
    if (expect === 'refusal') return step.withinMs ?? timeoutMs;
    const isAwaited = (expect === 'done' || expect === 'answer') && step.isLeftOpen !== true;
    if (isAwaited && !this.isRetriable && !this.isRead)
      return Math.max(timeoutMs, Math.floor((deadlineNs - nowNs) / 1e6));
    return this.timeoutsMs.get(node) ?? timeoutMs;
  }

  /** After an unknown outcome, only a numeric write is safe to retry. Anything else might be applied twice. */
  private get isRetriable(): boolean {
    return this.isWrite && typeof this.value === 'number';
  }

  private attempt(nowNs: number): void {
    const { nodes, invoke } = this.options;
    const node = nodes[this.attempts++ % nodes.length];
    if (node === undefined) throw new RangeError('an operation needs at least one target node');
    if (this.completion?.type === 'info') this.value = (this.value as number) + retryValueOffset;
    this.invocation = undefined;
    this.completion = undefined;
    this.isEarly = false;
    invoke({ node, value: this.value, timeoutMs: this.timeoutMsAt(node, nowNs) });
  }

  private isFinished({ type }: Op, nowNs: number, deadlineNs: number): boolean {
    const { expect = 'done', withinMs, isSentOnce, awaitsFailover } = this.step;
    if (this.isEarly) return false;
    if (isSentOnce === true) return true;
    // A slow response may show what the node held before the deadline.
    const isJudgedAtStart = awaitsFailover === true || (expect === 'repair' && withinMs !== undefined);
    const judgedNs = isJudgedAtStart ? this.invocation!.timeNs : nowNs;
    if (expect === 'refusal' || expect === 'anything' || judgedNs >= deadlineNs) return true;
    if (type === 'ok') return expect === 'result' || this.hasAwaitedResult;
    return type === 'info' && !this.isRetriable;
  }

  /** How long it took to succeed, without the time that the test chose to wait for a late write. */
  private get tookMs(): number {
    // Only an attempt that failed shows that no leader had been found when it was sent.
    if (this.step.awaitsFailover === true) return Math.round(this.lastFailedAfterNs / 1e6);
    return Math.round(this.longestWaitNs / 1e6);
  }

  /** Whether a step that is about something else got no usable response by its deadline. */
  private get isUnanswered(): boolean {
    const { expect, withinMs } = this.step;
    const { invocation, completion } = this;
    if (this.success !== undefined || invocation === undefined || completion === undefined) return false;
    if (expect === 'result') return true;
    if (withinMs === undefined) return false;
    if (expect === 'refusal')
      return completion.timeNs - invocation.timeNs >= timeoutShareMin * withinMs * 1e6;
    return expect === 'repair';
  }

  private end(): Next {
    const { step, expected, withinMs, until = null } = this.options;
    const { expect = 'done', since = message('unhindered') } = step;
    const isMissing = expect === 'done' && this.success === undefined && step.otherwise === undefined;
    const reportedOp = this.success?.invocation ?? this.invocation;
    if (expect === 'anything' || expect === 'eventually') return 'done';
    if (expect === 'refusal' && step.until !== undefined && !this.hasAwaitedResult) return 'done';
    if (reportedOp !== undefined && this.isUnanswered)
      expected({ op: reportedOp.index, outcome: 'answer', since: mustRespond.text });
    else if (reportedOp !== undefined && (isMissing || expect !== 'done'))
      expected({
        op: reportedOp.index,
        outcome: expect,
        since: since.text,
        ...((expect === 'repair' || expect === 'result') && { value: until }),
        ...(step.bound !== undefined && { bound: step.bound }),
        ...(expect !== 'refusal' && this.hasAwaitedResult && { tookMs: this.tookMs }),
        ...(expect === 'answer' && withinMs !== undefined && { withinMs }),
      });
    return 'done';
  }
}

/** A canonical name for a response, ignoring the order of a set's elements. */
function nameOf(output: Json): string {
  return Array.isArray(output) ? (output as readonly Json[]).map(nameOf).sort().join() : nameOfValue(output);
}
