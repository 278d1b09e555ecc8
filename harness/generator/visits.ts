/**
 * Operates on a key in bursts ("visits"), separated by rests in which replicas can sync. There are two kinds of
 * visit, so that the operations before and after a sync differ:
 *
 *   race   all threads work on the key, so replicas receive concurrent writes
 *   solo   one thread overwrites what it has just read; sometimes every thread reads afterwards
 *
 *   ─ race ──── rest ── solo ─ rest ─ solo ──────── rest ─ race ─ …
 *
 * This exposes replicas that lose a value's causal metadata, and so mistake the latest write for an old one or vice
 * versa.
 */
import { withThread, restrictTo } from './context.ts';
import {
  mapRest,
  pending,
  type Generator,
  type GeneratorContext,
  type Invocation,
  type Step,
} from './generator.ts';

export interface Visits {
  /** The interval at which replicas sync with each other. */
  readonly exchangeMs: number;
  /** A read-only operation that returns the key's state. */
  readonly look: Invocation;
}

const soloRatio = 0.6;
const readAllRatio = 0.2;
/** The range of operations per visit; the upper bound is exclusive. */
const raceOperations = [4, 20] as const;
const soloOperations = [2, 5] as const;
/** Maximum rest, in sync intervals: some writes meet before a sync, and others only after it. */
const restSyncsMax = 1.4;
/** Some rests are long, so that the outcome of the preceding writes is still visible at the end of the run. */
const longRestSyncsMax = 8;
const longRestRatio = 0.25;

type Visit =
  | { readonly kind: 'rest'; readonly untilNs: number }
  | { readonly kind: 'race'; readonly left: number }
  | { readonly kind: 'solo'; readonly left: number; readonly thread: number }
  /** The threads that have yet to read. */
  | { readonly kind: 'look'; readonly threads: readonly number[] };

/** Groups a generator's operations into visits. The generator must always have an operation available. */
export function inVisits(options: Visits, generator: Generator): Generator {
  return visiting(options, generator, { kind: 'rest', untilNs: -Infinity });
}

function visiting(options: Visits, generator: Generator, visit: Visit): Generator {
  return {
    next(context) {
      const current = currentVisit(options, visit, context);
      switch (current.kind) {
        case 'rest':
          return pending(visiting(options, generator, current), current.untilNs);
        case 'race':
          return workStep(options, generator, current, context);
        case 'solo':
          return context.free.includes(current.thread)
            ? workStep(options, generator, current, onlyThread(context, current.thread))
            : pending(visiting(options, generator, current));
        case 'look':
          return readAllStep(options, generator, current, context);
      }
    },
    update(context, event) {
      const after = generator.update(context, event);
      return after === generator ? this : visiting(options, after, visit);
    },
  };
}

/** The current visit, or its successor if it is over. */
function currentVisit({ exchangeMs }: Visits, visit: Visit, context: GeneratorContext): Visit {
  const { timeNs, prng, threads, free } = context;
  if (visit.kind === 'rest') {
    if (timeNs < visit.untilNs) return visit;
    return prng.chance(soloRatio)
      ? { kind: 'solo', left: prng.int(...soloOperations), thread: prng.pick(free) }
      : { kind: 'race', left: prng.int(...raceOperations) };
  }
  if (!isOver(visit, threads)) return visit;
  if (visit.kind === 'solo' && prng.chance(readAllRatio)) return { kind: 'look', threads };
  const syncs = prng.next() * (prng.chance(longRestRatio) ? longRestSyncsMax : restSyncsMax);
  return { kind: 'rest', untilNs: timeNs + syncs * exchangeMs * 1e6 };
}

/** A visit also ends when another group of threads takes over the key. */
function isOver(visit: Exclude<Visit, { readonly kind: 'rest' }>, threads: readonly number[]): boolean {
  if (visit.kind === 'look') return !visit.threads.some((thread) => threads.includes(thread));
  return visit.left === 0 || (visit.kind === 'solo' && !threads.includes(visit.thread));
}

/** A step of the generator, as part of a visit. */
function workStep(
  options: Visits,
  generator: Generator,
  visit: Extract<Visit, { readonly left: number }>,
  context: GeneratorContext,
): Step {
  const step = generator.next(context);
  if (step.kind !== 'op') return mapRest(step, (rest) => visiting(options, rest, visit));
  const rest = visiting(options, step.rest, { ...visit, left: visit.left - 1 });
  return { kind: 'op', op: withThread(step.op, context), rest };
}

function readAllStep(
  options: Visits,
  generator: Generator,
  { threads }: Extract<Visit, { readonly kind: 'look' }>,
  { free }: GeneratorContext,
): Step {
  const thread = threads.find((other) => free.includes(other));
  const left = threads.filter((other) => other !== thread);
  const rest = visiting(options, generator, { kind: 'look', threads: left });
  return thread === undefined ? pending(rest) : { kind: 'op', op: { ...options.look, thread }, rest };
}

function onlyThread(context: GeneratorContext, thread: number): GeneratorContext {
  return restrictTo(context, { threads: [thread], includes: (other) => other === thread });
}
