/**
 * The interpreter turns a generator into a history. It is a state machine without I/O: it takes times and
 * completions, and returns dispatches. It maintains the history's invariants: which threads are free, which process
 * runs on each thread, and the index of every event.
 *
 *   next(now)      → a dispatch (record its op, then send it), a time to wait for, or done
 *   complete(…)    → the completion to record; the thread is free again
 *
 * Report completions before calling `next`, so that generators see the latest state.
 */
import { assert } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import type { Json } from '../base/json.ts';
import type { Generator, GeneratorContext, Invocation } from './generator.ts';
import type { AssumedRefusal, Op, Refusal } from '../contract/event.ts';

export interface InterpreterOptions {
  readonly generator: Generator;
  /** Number of client threads. */
  readonly concurrency: number;
  readonly prng: Prng;
  /** Shown to generators. It may grow during the run. */
  readonly spared?: ReadonlySet<string> | undefined;
}

/** An operation to be sent by a thread. `op` is its recorded invocation. */
export interface Dispatch {
  readonly kind: 'dispatch';
  readonly thread: number;
  readonly process: number;
  readonly invocation: Invocation;
  readonly op: Op;
}

/** No operation yet: call `next` again after a completion, or at `untilNs` if given. */
export interface Wait {
  readonly kind: 'wait';
  readonly untilNs?: number;
}

export type Next = Dispatch | Wait | { readonly kind: 'done' };

/** The outcome of a thread's operation. */
export interface Completion {
  readonly type: 'ok' | 'fail' | 'info';
  /** The value to record: the result for `ok`; otherwise usually the invocation's value. */
  readonly value: Json;
  readonly error?: string;
  readonly refusal?: Refusal | undefined;
  readonly assumed?: AssumedRefusal | undefined;
  /** The node that received the last attempt. */
  readonly node?: NodeId;
  /** Retires the process, whatever the operation's outcome. */
  readonly endsSession?: boolean;
}

/** A generator returned an invalid operation, or is waiting for an event that cannot happen. */
export class GeneratorError extends Error {
  override name = 'GeneratorError';
}

export class Interpreter {
  readonly concurrency: number;
  private generator: Generator;
  private readonly prng: Prng;
  private readonly threadPrng: Prng;
  private readonly spared: ReadonlySet<string>;
  private readonly threads: readonly number[];
  /** Ascending. Never mutated, because contexts share it. */
  private free: readonly number[];
  /** The process in each thread; process % concurrency is the thread. */
  private readonly processes: number[];
  /** The operation in flight on each thread. */
  private readonly open: (Dispatch | undefined)[];
  /** The number of `info` completions per key, in order of first invocation. */
  private readonly crashesByKey = new Map<string, number>();
  /** The cached `wait` result of `next`, until an event occurs that generators can observe. */
  private waiting: Wait | null = null;
  private nextIndex = 0;
  private lastTimeNs = 0;
  // Bound once, and shared by all contexts.
  private readonly processOf = (thread: number): number => {
    const process = this.processes[thread];
    assert(process !== undefined, `there is no thread ${thread}`);
    return process;
  };
  private readonly threadOf = (process: number): number => process % this.concurrency;

  constructor(options: InterpreterOptions) {
    assert(
      Number.isInteger(options.concurrency) && options.concurrency > 0,
      'at least one client thread is required',
    );
    this.concurrency = options.concurrency;
    this.generator = options.generator;
    this.prng = options.prng.fork('generator');
    this.threadPrng = options.prng.fork('threads');
    this.spared = options.spared ?? new Set();
    this.threads = Array.from({ length: options.concurrency }, (_, thread) => thread);
    this.free = this.threads;
    this.processes = [...this.threads];
    this.open = this.threads.map(() => undefined);
  }

  /** Number of threads with an operation in flight. */
  get busy(): number {
    return this.concurrency - this.free.length;
  }

  /** All keys used so far, in order of first invocation. */
  get keys(): readonly string[] {
    return [...this.crashesByKey.keys()];
  }

  /** How many operations on this key ended in `info` so far. */
  crashes(key: string): number {
    return this.crashesByKey.get(key) ?? 0;
  }

  /** The next step at this time. Call again after every dispatch, until it returns `wait` or `done`. */
  next(nowNs: number): Next {
    this.advance(nowNs);
    if (this.waiting !== null && nowNs < (this.waiting.untilNs ?? Infinity)) return this.waiting;
    const next = this.pollGenerator();
    this.waiting = next.kind === 'wait' ? next : null;
    return next;
  }

  private pollGenerator(): Next {
    if (this.free.length === 0) return { kind: 'wait' };
    const step = this.generator.next(this.context());
    switch (step.kind) {
      case 'exhausted':
        return this.busy > 0 ? { kind: 'wait' } : { kind: 'done' };
      case 'pending':
        this.generator = step.rest;
        if (step.untilNs !== undefined) return { kind: 'wait', untilNs: step.untilNs };
        if (this.busy === 0)
          throw new GeneratorError('the generator is waiting, but no operation is pending');
        return { kind: 'wait' };
      case 'op':
        this.generator = step.rest;
        return this.dispatch(step.op);
    }
  }

  /** Completes a thread's operation. The process is retired if the outcome is `info` or its session ends. */
  complete(thread: number, completion: Completion, nowNs: number): Op {
    this.advance(nowNs);
    const dispatch = this.open[thread];
    assert(dispatch !== undefined, `thread ${thread} has no pending operation`);
    const { f, key } = dispatch.invocation;
    const op = this.record({
      process: dispatch.process,
      type: completion.type,
      f,
      key,
      value: completion.value,
      error: completion.error,
      refusal: completion.refusal,
      assumed: completion.assumed,
      node: completion.node,
    });
    this.open[thread] = undefined;
    this.free = this.threads.filter((other) => this.open[other] === undefined);
    this.waiting = null;
    // Update the generator before the thread's process is replaced.
    this.generator = this.generator.update(this.context(), op);
    if (key !== undefined && completion.type === 'info') this.crashesByKey.set(key, this.crashes(key) + 1);
    const endsSession = completion.endsSession === true || dispatch.invocation.endsSession === true;
    if (completion.type === 'info' || endsSession)
      this.processes[thread] = dispatch.process + this.concurrency;
    return op;
  }

  /** Records a nemesis event. Generators do not see it. */
  nemesis(event: { readonly f: string; readonly value: Json; readonly error?: string }, nowNs: number): Op {
    this.advance(nowNs);
    return this.record({
      process: 'nemesis',
      type: 'info',
      f: event.f,
      value: event.value,
      error: event.error,
    });
  }

  /** Switches to another generator (main phase → final reads). Operations in flight complete normally. Returns the previous one. */
  swap(generator: Generator): Generator {
    const previous = this.generator;
    this.generator = generator;
    this.waiting = null;
    return previous;
  }

  /** Replaces the process on every thread. No operation may be in flight. */
  renewProcesses(): void {
    for (const thread of this.threads) this.renewProcess(thread);
  }

  /** Replaces the process on an idle thread. */
  renewProcess(thread: number): void {
    assert(this.free.includes(thread), 'a process can only be replaced between operations');
    this.processes[thread] = this.processOf(thread) + this.concurrency;
    this.waiting = null;
  }

  private dispatch(invocation: Invocation): Dispatch {
    const problems = invocationProblems(invocation, this.context());
    if (problems.length > 0)
      throw new GeneratorError(
        `a generator returned an invalid operation ${JSON.stringify(invocation)}: ${problems.join('; ')}`,
      );
    const thread = invocation.thread ?? this.threadPrng.pick(this.free);
    const process = this.processOf(thread);
    const { f, key, value } = invocation;
    const op = this.record({ process, type: 'invoke', f, key, value });
    const dispatch: Dispatch = { kind: 'dispatch', thread, process, invocation, op };
    if (key !== undefined && !this.crashesByKey.has(key)) this.crashesByKey.set(key, 0);
    this.open[thread] = dispatch;
    this.free = this.free.filter((other) => other !== thread);
    this.generator = this.generator.update(this.context(), op);
    return dispatch;
  }

  /**
   * Creates the event with the next index. Properties are added in the order in which they appear in a history file.
   */
  private record(event: {
    readonly process: Op['process'];
    readonly type: Op['type'];
    readonly f: string;
    readonly key?: string | undefined;
    readonly value: Json;
    readonly error?: string | undefined;
    readonly refusal?: Refusal | undefined;
    readonly assumed?: AssumedRefusal | undefined;
    readonly node?: NodeId | undefined;
  }): Op {
    const { process, type, f, key, value, error, refusal, assumed, node } = event;
    const [index, timeNs] = [this.nextIndex++, this.lastTimeNs];
    const op: { -readonly [name in keyof Op]: Op[name] } =
      key === undefined
        ? { index, timeNs, process, type, f, value }
        : { index, timeNs, process, type, f, key, value };
    if (error !== undefined) op.error = error;
    if (refusal !== undefined) op.refusal = refusal;
    if (assumed !== undefined) op.assumed = assumed;
    if (node !== undefined) op.node = node;
    return op;
  }

  private context(): GeneratorContext {
    return {
      timeNs: this.lastTimeNs,
      threads: this.threads,
      free: this.free,
      processOf: this.processOf,
      threadOf: this.threadOf,
      prng: this.prng,
      spared: this.spared,
    };
  }

  private advance(nowNs: number): void {
    assert(nowNs >= this.lastTimeNs, 'time must not go backwards');
    this.lastTimeNs = nowNs;
  }
}

/** Validates an operation that a generator returned. Returns all problems found. */
function invocationProblems(invocation: Invocation, context: GeneratorContext): string[] {
  const { f, key, value } = invocation as { [name in keyof Invocation]: unknown };
  const { thread } = invocation;
  const problems: string[] = [];
  if (typeof f !== 'string' || f === '') problems.push('f must be the name of an operation');
  if (key !== undefined && typeof key !== 'string') problems.push('key must be a string');
  if (value === undefined) problems.push('value is missing (use null if there is none)');
  if (thread !== undefined && !context.free.includes(thread))
    problems.push(
      context.threads.includes(thread) ? `thread ${thread} is busy` : `there is no thread ${thread}`,
    );
  return problems;
}
