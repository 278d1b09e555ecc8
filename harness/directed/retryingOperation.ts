/**
 * One operation of a directed test and its attempts, each of which is a separate operation in the history. A write
 * with an unknown outcome is retried with a new value, so that every value is written once.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import type { Expected } from '../checkers/expectations.ts';
import type { Op, Operation } from '../contract/event.ts';
import type { Next } from '../run/director.ts';
import { nameOfValue } from '../specs/describe.ts';
import type { OperationStep } from './directedTest.ts';

export interface RetryingOperationOptions {
  readonly step: OperationStep;
  /** The target nodes, tried in turn. */
  readonly nodes: readonly NodeId[];
  readonly value: Json;
  /** The result to wait for, or undefined if any result will do. */
  readonly until: Json | undefined;
  readonly deadlineNs: number;
  /** Invokes an operation immediately. Its events are passed to `handle` as they are recorded. */
  readonly invoke: (attempt: { readonly node: NodeId; readonly value: Json }) => void;
  readonly expected: (expected: Expected) => void;
}

const pauseNs = 50e6;
const slowPauseNs = 200e6;
/** Added to a retried write's value, to keep it clear of the values that tests use. */
const retryValueOffset = 100;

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
  /** Whether the last attempt was a read that came too early. */
  private isEarly = false;

  constructor(options: RetryingOperationOptions) {
    this.options = options;
    this.value = options.value;
  }

  get step(): OperationStep {
    return this.options.step;
  }

  get isWrite(): boolean {
    return this.options.step.ask === 'write';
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

  /** The value specified by the test. */
  get intended(): Json {
    return this.options.step.value ?? null;
  }

  proceed(nowNs: number): Next {
    const { step, deadlineNs } = this.options;
    if (this.invocation !== undefined && this.completion === undefined) return { untilNs: null };
    if (this.completion !== undefined && this.isFinished(this.completion, nowNs, deadlineNs))
      return this.end();
    if (nowNs < this.nextNs) return { untilNs: this.nextNs };
    this.attempt();
    return step.isLeftOpen === true ? 'done' : { untilNs: null };
  }

  owns(invocation: Op): boolean {
    return this.invocation?.index === invocation.index;
  }

  /** Whether a read may be repeated until the last write appears. */
  mayWait(isAlwaysLate: boolean): boolean {
    const { expect, until, isLeftOpen, interrupt, isPrompt } = this.step;
    if (isLeftOpen === true || interrupt !== undefined || expect === 'repair') return false;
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
      this.nextNs = op.timeNs + this.pauseNs;
      if (op.type === 'ok') this.success = { invocation, completion: op };
    }
  }

  /** Waiting for a value that never comes takes seconds, and each read costs CPU time. */
  private get pauseNs(): number {
    if (this.step.expect === 'repair') return Math.min(this.attempts * slowPauseNs, 2e9);
    return this.isEarly ? slowPauseNs : pauseNs;
  }

  private attempt(): void {
    const { nodes, invoke } = this.options;
    const node = nodes[this.attempts++ % nodes.length];
    if (node === undefined) throw new RangeError('an operation needs at least one target node');
    if (this.completion?.type === 'info') this.value = (this.value as number) + retryValueOffset;
    this.invocation = undefined;
    this.completion = undefined;
    this.isEarly = false;
    invoke({ node, value: this.value });
  }

  private isFinished({ type, value }: Op, nowNs: number, deadlineNs: number): boolean {
    const { step, until } = this.options;
    const { expect = 'done' } = step;
    if (this.isEarly) return false;
    if (expect === 'refusal' || expect === 'anything' || nowNs >= deadlineNs) return true;
    if (type === 'ok') return until === undefined || nameOf(value) === nameOf(until);
    // After an unknown outcome, only a numeric write is safe to retry. Anything else might be applied twice.
    return type === 'info' && (step.ask !== 'write' || typeof this.value !== 'number');
  }

  private end(): Next {
    const { step, expected, until = null } = this.options;
    const { expect = 'done', since = 'no fault was preventing the node from responding' } = step;
    const isMissing = expect === 'done' && this.success === undefined;
    const reportedOp = this.success?.invocation ?? this.invocation;
    if (expect === 'anything' || expect === 'eventually') return 'done';
    if (reportedOp !== undefined && (isMissing || expect !== 'done'))
      expected({
        op: reportedOp.index,
        outcome: expect,
        since,
        ...(expect === 'repair' && { value: until }),
      });
    return 'done';
  }
}

/** A canonical name for a response, ignoring the order of a set's elements. */
function nameOf(output: Json): string {
  return Array.isArray(output) ? (output as readonly Json[]).map(nameOf).sort().join() : nameOfValue(output);
}
