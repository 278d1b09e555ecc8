/** What follows from a network's delays: the reference models' timeouts and resends, a client's timeout, and a light load. */
import type { Leg, NetworkLatency } from '../contract/latency.ts';
import type { OptionValues, System } from '../contract/system.ts';
import { exceededMs } from './sample.ts';

/** The round trips of a network's slowest link. All are 0 for a network without delays. */
export interface RoundTrip {
  /** Of a write and its acknowledgement, if both take their median delay. */
  readonly usualMs: number;
  /** The same, if both take their p99.9. */
  readonly slowMs: number;
  /** Like `usualMs`, for a request that stores nothing. */
  readonly readMs: number;
}

export function roundTripOf({ places, between }: Pick<NetworkLatency, 'places' | 'between'>): RoundTrip {
  const distinct = [...new Set(places)];
  const links = distinct.flatMap((from) => distinct.flatMap((to) => between[from]?.[to] ?? []));
  const longestMs = (request: Leg, above: number): number =>
    Math.max(0, ...links.map((legs) => exceededMs(legs[request], above) + exceededMs(legs.other, above)));
  return {
    usualMs: longestMs('write', 0.5),
    slowMs: longestMs('write', 0.001),
    readMs: longestMs('other', 0.5),
  };
}

/** A time as so many usual round trips, plus so many tails. A tail is what a slow round trip takes beyond a usual one. */
interface Span {
  readonly trips: number;
  readonly tails: number;
  readonly atLeastMs?: number;
}

/** The lower limit of an option. */
interface Limit extends Span {
  /** The option that it must stay below. If the user sets that one, this one keeps its default. */
  readonly below?: string;
}

type Limits = Readonly<Record<string, Limit>>;

function msOf({ trips, tails, atLeastMs = 0 }: Span, { usualMs, slowMs }: RoundTrip): number {
  return Math.max(atLeastMs, Math.round(trips * usualMs + tails * (slowMs - usualMs)));
}

const heartbeat: Span = { trips: 2, tails: 0.75 };
const election: Span = { trips: 8, tails: 4 };

/** By model, what it takes to serve at all. */
const toServe = new Map<string, Limits>([
  ['quorum', { requestTimeoutMs: { trips: 4, tails: 4 } }],
  ['raft', { heartbeatMs: { ...heartbeat, below: 'electionTimeoutMs' }, electionTimeoutMs: election }],
  [
    'leader-follower',
    { heartbeatInterval: { ...heartbeat, below: 'heartbeatTimeout' }, heartbeatTimeout: election },
  ],
]);

/** However fast the network is, a real process may pause this long. */
export const resendMinMs = 100;

/**
 * By model, what it takes for a measurement to show the network's own delays. A second copy of a message draws a new delay and
 * can overtake the first, so it must wait until the first has almost surely arrived.
 */
const toMeasure = new Map<string, Limits>([
  [
    'quorum',
    {
      // Counts from the start of an operation, which has up to two round trips.
      resendAfterMs: { trips: 3, tails: 1.5, atLeastMs: resendMinMs },
      // A sloppy quorum reaches its stand-ins with the second resend.
      requestTimeoutMs: { trips: 9, tails: 5 },
      // A comparison copies the writes that are in flight, so few may meet one.
      antiEntropyInterval: { trips: 0, tails: 15 },
    },
  ],
  ['causal', { waitTimeout: { trips: 4, tails: 4 } }],
]);

/** A read may go from a proxy to a follower, on to the leader, and wait there for two rounds of heartbeats. */
const ofProxies: Limits = { proxyAttemptMs: { trips: 6, tails: 3 } };

/**
 * Whether a reference model ever waits for a peer before it responds. If not, no load is too high for the network. A lower one
 * would only lengthen the run, throughout which the nodes keep exchanging their states.
 */
export function waitsForPeers(model: string): boolean {
  return toServe.has(model) || toMeasure.has(model);
}

export function timeoutNames(model: string): readonly string[] {
  return Object.keys(toServe.get(model) ?? {});
}

/** New values for those of the `options` that are too short for the model to serve. */
export function lengthenedTimeouts(model: string, options: OptionValues, roundTrip: RoundTrip): OptionValues {
  const limits = Object.entries(toServe.get(model) ?? {}).map(
    ([name, limit]) => [name, msOf(limit, roundTrip)] as const,
  );
  return Object.fromEntries(limits.filter(([name, ms]) => ms > Number(options[name])));
}

/** For a benchmark: values for the options that the user has not `given`, and whose defaults are too short. */
export function derivedOptions(
  model: Pick<System, 'name' | 'options'>,
  given: OptionValues,
  roundTrip: RoundTrip,
): OptionValues {
  const limits: Limits = {
    ...toServe.get(model.name),
    ...toMeasure.get(model.name),
    ...(given['proxy'] === 'on' && ofProxies),
  };
  const derived = model.options.flatMap((option) => {
    const limit = limits[option.name];
    if (limit === undefined || option.type !== 'number' || option.name in given) return [];
    if (limit.below !== undefined && limit.below in given) return [];
    const ms = Math.min(option.max, msOf(limit, roundTrip));
    return ms > option.default ? [[option.name, ms] as const] : [];
  });
  return Object.fromEntries(derived);
}

/** How long a benchmark's client waits for a response: longer than a coordinator does. */
export function clientTimeoutMs(roundTrip: RoundTrip, atLeastMs: number): number {
  return msOf({ trips: 12, tails: 6, atLeastMs }, roundTrip);
}

/** With more, a slow write would often be overtaken by the next write or repair of its key. */
const operationsPerSlowTripMax = 60;

/**
 * Operations per second, at about one per round trip. At a higher rate they queue at a leader and collide on keys, so latency
 * would depend on the load more than on the protocol. Infinity for a network without delays.
 */
export function lightRate({ readMs, slowMs }: RoundTrip): number {
  return Math.max(1, Math.round(1000 / Math.max(readMs, slowMs / operationsPerSlowTripMax)));
}
