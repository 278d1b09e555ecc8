/** How long the reference models' timeouts must be on a slow network. */
import type { OptionValues } from '../contract/system.ts';

/** By model, lower limits for the options that are times, in multiples of the longest round trip between two nodes. */
const roundTripsMin = new Map<string, Readonly<Record<string, number>>>([
  ['quorum', { requestTimeoutMs: 4 }],
  ['raft', { heartbeatMs: 2, electionTimeoutMs: 8 }],
  ['leader-follower', { heartbeatInterval: 2, heartbeatTimeout: 8 }],
]);

export function timeoutNames(model: string): readonly string[] {
  return Object.keys(roundTripsMin.get(model) ?? {});
}

/** New values for those of the `options` that are too short for this round trip. */
export function lengthenedTimeouts(model: string, options: OptionValues, roundTripMs: number): OptionValues {
  const limits = Object.entries(roundTripsMin.get(model) ?? {}).map(
    ([name, roundTrips]) => [name, Math.round(roundTrips * roundTripMs)] as const,
  );
  return Object.fromEntries(limits.filter(([name, ms]) => ms > Number(options[name])));
}
