/** Lets a director be written as straight-line code: a generator that yields whenever it has to wait. */

export type Waits<Result = void> = Generator<{ readonly untilNs: number | null }, Result>;

/** Waits until the condition holds, or at most until `untilNs`. */
export function* waitUntil(
  clock: { readonly nowNs: number },
  condition: () => boolean,
  untilNs: number | null = null,
): Waits {
  while (!condition() && clock.nowNs < (untilNs ?? Infinity)) yield { untilNs };
}
