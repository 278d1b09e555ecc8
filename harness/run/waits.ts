/**
 * Lets whatever reacts to the system be written as a straight-line *script*: a generator that yields whenever it has to wait.
 * It is resumed after every report, so `untilNs` is only the latest time at which that happens, and a script checks its own
 * condition again. actions.ts has what a script can do to a run.
 */

interface Wait {
  readonly untilNs: number | null;
}

export type Waits<Result = void> = Generator<Wait, Result>;

interface Clock {
  readonly nowNs: number;
}

/** Waits until the condition holds, or at most until `untilNs`. */
export function* waitUntil(clock: Clock, condition: () => boolean, untilNs: number | null = null): Waits {
  while (!condition() && clock.nowNs < (untilNs ?? Infinity)) yield { untilNs };
}

export function* sleepUntil(clock: Clock, untilNs: number): Waits {
  while (clock.nowNs < untilNs) yield { untilNs };
}

export function* sleep(clock: Clock, ms: number): Waits {
  yield* sleepUntil(clock, clock.nowNs + ms * 1e6);
}

/** Waits until a state machine is done. */
export function* dispatching(dispatch: () => Wait | 'done'): Waits {
  for (let next = dispatch(); next !== 'done'; next = dispatch()) yield next;
}

/** Abandons a script at `endNs`, wherever it is waiting. */
export function* endingAt(clock: Clock, endNs: number, script: Waits): Waits {
  while (clock.nowNs < endNs) {
    const step = script.next();
    if (step.done === true) return;
    yield { untilNs: Math.min(step.value.untilNs ?? Infinity, endNs) };
  }
  script.return();
}
