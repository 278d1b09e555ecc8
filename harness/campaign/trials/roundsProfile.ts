/** The profile whose faults end on what the system does (harness/contract/round.ts). */
import type { Prng } from '../../base/prng.ts';
import { quietNetwork, type NetworkConditions } from '../../simulator/network.ts';
import { roundsConcurrency } from './planScenario.ts';
import type { SimProfile } from './simProfile.ts';

export const roundsProfile: SimProfile = {
  name: 'rounds',
  meaning:
    'one group of nodes after another is connected, gets a few operations, and is cut after a few messages',
  generate: (prng) => ({
    nodes: prng.chance(0.75) ? 3 : 5,
    faults: ['partition', 'kill', 'pause'],
    // Rounds are not timed.
    faultIntervalSeconds: 3600,
    rate: 0,
    concurrency: roundsConcurrency,
    personality: {
      fsync: { minUs: 50, meanUs: 100, tailRatio: 0 },
      crashKeeps: 'nothing',
      start: { minUs: 1_000, meanUs: 2_000, tailRatio: 0 },
      network: networkOf(prng),
      client: { minUs: 50, meanUs: 80, tailRatio: 0 },
      wallSkewMs: 0,
    },
  }),
  tune: () => [],
};

/** Leaders change while a node is still writing, which is where a library with asynchronous storage goes wrong. */
export const syncsProfile: SimProfile = {
  ...roundsProfile,
  name: 'syncs',
  meaning: "rounds with more writes, in which some of a program's syncs outlast an election",
  base: roundsProfile,
  slowSyncsShare: 1,
};

/** The deepest known bugs take four rounds in a row, and starting a cluster costs as much as several. */
export function roundCount(timeLimitSeconds: number): number {
  return Math.max(16, Math.ceil(2 * timeLimitSeconds));
}

/**
 * It loses nothing, since progress is demanded. It is slower than a sample of the state and a request, so that both can
 * precede a new leader's first message.
 */
function networkOf(prng: Prng): NetworkConditions {
  const latency = { minUs: 1_500, meanUs: prng.pick([1_000, 4_000]), tailRatio: 0 };
  if (prng.chance(0.7)) return { ...quietNetwork, latency };
  return { latency: { ...latency, tailRatio: 0.1 }, lossRatio: 0, duplicateRatio: 0.2, ordered: false };
}

/** Only reference models get delays as long as an election: a program's timeouts may be too short for those, and it would seem to stall. */
export function networkFor(network: NetworkConditions, prng: Prng): NetworkConditions {
  if (network.ordered) return network;
  const latency = { ...network.latency, meanUs: prng.pick([4_000, 15_000, 30_000]) };
  return { ...network, latency, duplicateRatio: 0.4, duplicateLagMs: 1500 };
}
