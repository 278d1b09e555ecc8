/**
 * Limits the rate of operations, across all threads.
 *
 * Each start time is computed from the previous planned start, not the actual one, so a coarse timer's late wake-ups
 * do not reduce a high rate. After a stall (such as all clients stuck in a partition), `stagger` catches up by at
 * most `catchUpMs`. This absorbs small delays without causing a burst after long ones.
 */
import type { Op } from '../contract/event.ts';
import { mapRest, pending, type Generator, type GeneratorContext, type Step } from './generator.ts';

/** The maximum backlog that `stagger` catches up on. */
export const catchUpMs = 100;

/** Operations at random intervals, uniform in [0, 2 · meanMs). The first is immediate. */
export function stagger(meanMs: number, generator: Generator): Generator {
  const pace: Pace = {
    intervalNs: (context) => context.prng.next() * 2e6 * meanMs,
    lagMaxNs: catchUpMs * 1e6,
  };
  return new Paced(pace, generator, -Infinity);
}

/** Operations exactly `intervalMs` apart, catching up on any backlog. The first is immediate. */
export function delay(intervalMs: number, generator: Generator): Generator {
  return new Paced({ intervalNs: () => intervalMs * 1e6, lagMaxNs: Infinity }, generator, -Infinity);
}

interface Pace {
  intervalNs(context: GeneratorContext): number;
  /** How far the planned time may lag behind the current time. */
  readonly lagMaxNs: number;
}

/**
 * Does not call the inner generator before `plannedNs`, so that it decides on the latest state. A class, because
 * every event creates an instance (see leaves.ts).
 */
class Paced implements Generator {
  private readonly pace: Pace;
  private readonly generator: Generator;
  private readonly plannedNs: number;

  constructor(pace: Pace, generator: Generator, plannedNs: number) {
    this.pace = pace;
    this.generator = generator;
    this.plannedNs = plannedNs;
  }

  next(context: GeneratorContext): Step {
    const { pace, plannedNs } = this;
    const { timeNs } = context;
    if (timeNs < plannedNs) return pending(this, plannedNs);
    const step = this.generator.next(context);
    if (step.kind !== 'op') return mapRest(step, (rest) => new Paced(pace, rest, plannedNs));
    const baseNs = plannedNs === -Infinity ? timeNs : Math.max(plannedNs, timeNs - pace.lagMaxNs);
    const nextNs = baseNs + pace.intervalNs(context);
    return { kind: 'op', op: step.op, rest: new Paced(pace, step.rest, nextNs) };
  }

  update(context: GeneratorContext, event: Op): Generator {
    const after = this.generator.update(context, event);
    return after === this.generator ? this : new Paced(this.pace, after, this.plannedNs);
  }
}
