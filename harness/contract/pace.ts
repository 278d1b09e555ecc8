/** How slow a program is. Waits and random runs are scaled to it, so that a verdict does not depend on its timers. */

/** In seconds. An absent time is an ordinary one. */
export interface Pace {
  /** From the loss of a node until the others accept a write. */
  readonly failoverSeconds?: number;
  /** For one response, also while a peer is silent. */
  readonly responseSeconds?: number;
  /** Until a replica has a write that it missed. */
  readonly convergenceSeconds?: number;
}

/** The part of a run's configuration that holds the pace. */
interface Paced {
  readonly submission?: { readonly manifest: { readonly pace?: Pace } };
}

/** The longest times that Ordeal's defaults allow for. */
export const ordinaryPace: Required<Pace> = {
  failoverSeconds: 2,
  responseSeconds: 0.5,
  convergenceSeconds: 2,
};

/** No wait is scaled to a longer time. */
export const paceSecondsMax = 30;

const stretchMax = 10;

/** Undefined if it has been neither declared nor measured. */
export function paceOf({ submission }: Paced): Pace | undefined {
  return submission?.manifest.pace;
}

/**
 * How many times longer than usual faults and their aftermath last. The usual durations suit a failover of one second.
 * Slow convergence alone does not stretch a run, because the claim's interval covers it.
 */
export function stretchOf({ failoverSeconds = 0, responseSeconds = 0 }: Pace = {}): number {
  return Math.min(stretchMax, Math.max(1, Math.ceil(failoverSeconds), Math.ceil(responseSeconds)));
}

/** The longest of its times, in milliseconds. */
export function slowestMsOf(pace: Pace = {}): number {
  const { failoverSeconds = 0, responseSeconds = 0, convergenceSeconds = 0 } = pace;
  return 1000 * Math.max(failoverSeconds, responseSeconds, convergenceSeconds);
}
