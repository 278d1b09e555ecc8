/** Restricts a context to a subset of its threads. */
import type { Prng } from '../base/prng.ts';
import type { GeneratorContext, Invocation } from './generator.ts';

/** A set of threads with a fast membership test, for restricting contexts repeatedly. */
export interface ThreadSet {
  /** Ascending. */
  readonly threads: readonly number[];
  readonly includes: (thread: number) => boolean;
}

/** Splits threads into contiguous sets whose sizes differ by at most one. */
export function splitThreads(threads: readonly number[], sets: number): readonly ThreadSet[] {
  const owner: number[] = [];
  for (const [position, thread] of threads.entries())
    owner[thread] = Math.floor((position * sets) / threads.length);
  return Array.from({ length: sets }, (_, set) => ({
    threads: threads.filter((thread) => owner[thread] === set),
    includes: (thread) => owner[thread] === set,
  }));
}

/** The context, restricted to these threads. */
export function restrictTo(context: GeneratorContext, set: ThreadSet): GeneratorContext {
  return new RestrictedContext(context, set);
}

/** Assigns the operation to a random free thread, unless it already names one. */
export function withThread(op: Invocation, context: GeneratorContext): Invocation {
  return op.thread === undefined ? { thread: context.prng.pick(context.free), ...op } : op;
}

/** Created for every step and every event, so it computes `free` lazily. */
class RestrictedContext implements GeneratorContext {
  readonly timeNs: number;
  readonly prng: Prng;
  private readonly outer: GeneratorContext;
  private readonly set: ThreadSet;
  private freeThreads: readonly number[] | undefined;

  constructor(outer: GeneratorContext, set: ThreadSet) {
    this.timeNs = outer.timeNs;
    this.prng = outer.prng;
    this.outer = outer;
    this.set = set;
  }

  get threads(): readonly number[] {
    return this.set.threads;
  }

  get free(): readonly number[] {
    return (this.freeThreads ??= this.outer.free.filter(this.set.includes));
  }

  get spared(): ReadonlySet<string> {
    return this.outer.spared;
  }

  processOf(thread: number): number {
    return this.outer.processOf(thread);
  }

  threadOf(process: number): number {
    return this.outer.threadOf(process);
  }
}
