/**
 * A generator is an immutable value that produces the next operation. `next` has no side effects: it returns the
 * operation together with the successor generator. All randomness comes from the context.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import type { Prng } from '../base/prng.ts';
import type { Op } from '../contract/event.ts';

/** The state that is visible to a generator. */
export interface GeneratorContext {
  readonly timeNs: number;
  /** All client threads. A thread is a slot whose process is replaced when an operation completes with `info`. */
  readonly threads: readonly number[];
  /** The idle threads: a subset of `threads`, in ascending order. */
  readonly free: readonly number[];
  processOf(thread: number): number;
  /** The thread of a client process, retired ones included. */
  threadOf(process: number): number;
  readonly prng: Prng;
  /** The keys that a workload must leave alone until its final reads (sparedKeys.ts). */
  readonly spared: ReadonlySet<string>;
}

/** An operation to be invoked. */
export interface Invocation {
  readonly f: string;
  readonly key?: string;
  readonly value: Json;
  /** The thread that must invoke it; any free one when absent. */
  readonly thread?: number;
  /** The only node to which the request may go. By default the client chooses. */
  readonly node?: NodeId;
  /** The node to try first, which may redirect the client. By default the client chooses. */
  readonly entry?: NodeId;
  /** Replaces the client's timeouts, both for one request and for the operation. */
  readonly timeoutMs?: number;
  /** A field of the body, or a query parameter, that the request leaves out. */
  readonly omits?: string;
  /** Replaces the request's consistency level. */
  readonly level?: string;
  /** See `WireRequest`. */
  readonly isOfLog?: true;
  /**
   * Retires the process after this operation, whatever its outcome. The thread's next operation starts a new session.
   */
  readonly endsSession?: boolean;
}

/**
 * The result of `next`. An operation is always due immediately; a generator that must wait returns `pending`. Steps
 * are therefore never discarded, and state that a generator acquires in `next` (such as the time of the first call)
 * is never lost.
 */
export type Step =
  | { readonly kind: 'op'; readonly op: Invocation; readonly rest: Generator }
  /** No operation yet: call again when a thread becomes free, or at `untilNs` if given. */
  | { readonly kind: 'pending'; readonly rest: Generator; readonly untilNs?: number }
  | { readonly kind: 'exhausted' };

export interface Generator {
  /** The next step. If it is an operation, the caller must dispatch it. */
  next(context: GeneratorContext): Step;
  /** The generator after it has observed an invocation or a completion. */
  update(context: GeneratorContext, event: Op): Generator;
}

/** A pending step: call `rest` later, no later than `untilNs` if given. */
export function pending(rest: Generator, untilNs?: number): Step {
  return untilNs === undefined ? { kind: 'pending', rest } : { kind: 'pending', rest, untilNs };
}

/** The same step, with its successor generator wrapped. */
export function mapRest(step: Step, wrap: (rest: Generator) => Generator): Step {
  switch (step.kind) {
    case 'op':
      return { kind: 'op', op: step.op, rest: wrap(step.rest) };
    case 'pending':
      return pending(wrap(step.rest), step.untilNs);
    case 'exhausted':
      return step;
  }
}
