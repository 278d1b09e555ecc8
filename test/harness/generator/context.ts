/** A hand-made context and named leaves, for testing single steps. */
import {
  pending,
  type Generator,
  type GeneratorContext,
  type Step,
} from '../../../harness/generator/generator.ts';
import { list, repeat } from '../../../harness/generator/index.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { createPrng } from '../../../harness/base/prng.ts';

export function contextOf(
  given: { threads?: number; free?: readonly number[]; timeMs?: number; seed?: number } = {},
): GeneratorContext {
  const { threads = 4, timeMs = 0, seed = 1 } = given;
  const all = Array.from({ length: threads }, (_, thread) => thread);
  return {
    timeNs: timeMs * 1e6,
    threads: all,
    free: given.free ?? all,
    processOf: (thread) => thread,
    spared: new Set(),
    threadOf: (process) => process % threads,
    prng: createPrng(seed),
  };
}

/** Repeats one operation forever. */
export const always = (f: string): Generator => repeat({ f, value: null });

/** Always pending, and never exhausted. */
export const never: Generator = { next: () => pending(never), update: () => never };

/** f1, f2 … fn. */
export const numbered = (f: string, count: number): Generator =>
  list(Array.from({ length: count }, (_, at) => ({ f: `${f}${at + 1}`, value: null })));

/** A history event to pass to a generator. */
export function event(type: Op['type'], process: number, more: Partial<Op> = {}): Op {
  return { index: 0, timeNs: 0, process, type, f: 'a', value: null, ...more };
}

/** A comparable summary of a step, without its successor. */
export function summaryOf(step: Step): unknown {
  if (step.kind === 'op') return step.op.f;
  return step.kind === 'pending' && step.untilNs !== undefined
    ? { pendingUntilMs: step.untilNs / 1e6 }
    : step.kind;
}

/** The generator that follows a step. */
export function rest(step: Step): Generator {
  if (step.kind === 'exhausted') throw new Error('nothing follows');
  return step.rest;
}
