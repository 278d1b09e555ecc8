/** The profile that makes a node catch up from a snapshot (lapse.ts). */
import type { SimProfile } from '../trials/simProfile.ts';
import { roundsProfile } from '../trials/roundsProfile.ts';
import { quietNetwork } from '../../simulator/network.ts';

/** A node that rejects every append costs a turn for each round trip, for as long as a stall takes to prove. */
const latency = { minUs: 8_000, meanUs: 2_000, tailRatio: 0 };

export const laggardsProfile: SimProfile = {
  ...roundsProfile,
  name: 'laggards',
  meaning: 'a node is away until the others have compacted their logs, and then they need it',
  slowSyncsShare: 1 / 3,
  generate(prng) {
    const drawn = roundsProfile.generate(prng);
    const personality = { ...drawn.personality, network: { ...quietNetwork, latency } };
    return { ...drawn, faults: ['partition', 'kill'], personality };
  },
};
