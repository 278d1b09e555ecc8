/** The profile that decides a challenge, or the thresholds of a command line of Maelstrom. */
import type { SimProfile } from './simProfile.ts';

export const maelstromProfile: SimProfile = {
  name: 'maelstrom',
  meaning: 'the load, faults and network of a real run of a Maelstrom program',
  generate() {
    throw new RangeError('the profile maelstrom draws nothing: it takes the settings of a real run');
  },
};
