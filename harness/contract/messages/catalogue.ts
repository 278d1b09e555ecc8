/** Every message, by its code. */
import { generalMessages } from './general.ts';

export const catalogue = { ...generalMessages };
