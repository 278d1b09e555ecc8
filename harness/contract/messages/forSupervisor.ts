/** The messages that a cluster's supervisor makes. Every run and every build starts one, so it loads only these areas of the catalogue. */
import { guestMessages } from './areas/guest.ts';
import { machineMessages } from './areas/machine.ts';
import { makerOf } from './compose.ts';

export type { Phrase } from './message.ts';

export const message = makerOf({ ...guestMessages, ...machineMessages });
