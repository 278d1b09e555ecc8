/**
 * Lets whatever reacts to the system be written as a straight-line *script*: a generator that yields whenever it has to wait.
 * Rounds, situations and the held fault are scripts.
 */

export type Waits<Result = void> = Generator<{ readonly untilNs: number | null }, Result>;

/** Waits until the condition holds, or at most until `untilNs`. */
export function* waitUntil(
  clock: { readonly nowNs: number },
  condition: () => boolean,
  untilNs: number | null = null,
): Waits {
  while (!condition() && clock.nowNs < (untilNs ?? Infinity)) yield { untilNs };
}

/** Abandons a script at `endNs`, wherever it is waiting. */
export function* endingAt(clock: { readonly nowNs: number }, endNs: number, script: Waits): Waits {
  while (clock.nowNs < endNs) {
    const step = script.next();
    if (step.done === true) return;
    yield { untilNs: Math.min(step.value.untilNs ?? Infinity, endNs) };
  }
  script.return();
}
