/** The faults that can be injected in virtual time: nearly all, since every message, file and clock is simulated. */
import type { RuntimeAbilities } from '../contract/injection.ts';

export const simRuntime: RuntimeAbilities = {
  networkOf: () => 'links',
  whyNotInjectable: () => undefined,
  whyNotHere: () => undefined,
};
