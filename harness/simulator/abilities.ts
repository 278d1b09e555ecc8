/** The faults that can be injected in virtual time: nearly all, since every message, file and clock is simulated. */
import type { RuntimeAbilities } from '../contract/injection.ts';
import { message } from '../contract/messages/index.ts';

export const simRuntime: RuntimeAbilities = {
  networkOf: () => 'links',
  whyNotInjectable: (kind, { access }) =>
    kind === 'bad-disks' && access.isHosted ? message('disk.needs-program') : undefined,
  whyNotHere: () => undefined,
};
