/** How many messages the runs of a server may have. Maelstrom programs and graded runs have limits of their own. */
import { retryFactor } from '../guests/lastingStorm.ts';
import type { Simulated, StormLimit } from '../simulator/simulation.ts';

/** A slow server takes about a millisecond of CPU time for each message, so the surplus costs a few seconds. */
export function stormLimitOf(isSlow: boolean): StormLimit {
  return { perLink: isSlow ? 200 : 500, perLinkInOutage: 25, surplus: isSlow ? 2000 : 10_000 };
}

/** For the run that checks whether the program works. It is short, and has to explain an outage by the responses. */
export function forFirstRun({ perLink, surplus }: StormLimit): StormLimit {
  return { perLink, perLinkInOutage: Infinity, surplus: surplus / 4 };
}

/** What that run has shown of the program's messages. */
export type FirstRun = Pick<Simulated, 'storm' | 'workingRate'>;

/** A program may always keep the rate at which it worked. But on a slower network, a storm has the rate of heartbeats. */
export function afterFirstRun(limit: StormLimit, { storm, workingRate = 0 }: FirstRun): StormLimit {
  if (storm !== undefined) return { ...limit, perLinkInOutage: 0, surplus: limit.surplus / 2 };
  return { ...limit, perLinkInOutage: Math.max(limit.perLinkInOutage, retryFactor * workingRate) };
}
