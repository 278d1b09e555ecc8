/** The messages that reference models make. A node's program starts often, so it loads only these areas of the catalogue. */
import { generalMessages } from './areas/general.ts';
import { invariantMessages } from './areas/invariant.ts';
import { jsonMessages } from './areas/json.ts';
import { makerOf } from './compose.ts';

export { joined, phrase } from './compose.ts';
export { inEnglish, type Phrase } from './message.ts';

export const message = makerOf({ ...generalMessages, ...invariantMessages, ...jsonMessages });
