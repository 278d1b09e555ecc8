/** Availability when nodes fail independently. The report's controls also run this, so it must not need Node. */
import type { Survival, Tolerance } from '../contract/bench.ts';

export const defaultFailureProbability = 0.01;

export const yearSeconds = 365.25 * 24 * 3600;

/** How long a node is taken to be down at a time. That sets how often a leader has to be replaced. */
const nodeOutageMs = 3_600_000;

/**
 * The share of the time during which an operation fails, if each node is down with probability `p`. Summing the
 * failures, rather than subtracting from 1, keeps the digits of a figure such as 3e-17.
 */
export function unavailability({ stoppingSets, failoverMs = 0 }: Survival, p: number): number {
  const nodes = stoppingSets.length - 1;
  const inFailovers = (p * failoverMs) / nodeOutageMs;
  return stoppingSets.reduce(
    (sum, sets, down) => sum + sets * p ** down * (1 - p) ** (nodes - down),
    inFailovers,
  );
}

/** Of reads or writes, whichever are less available. */
export function worstUnavailability({ read, write }: Tolerance, p: number): number {
  return Math.max(unavailability(read, p), unavailability(write, p));
}

/** How many nodes can be down while both reads and writes succeed. */
export function toleratedFailures({ read, write }: Tolerance): number {
  return Math.min(read.failures, write.failures);
}
