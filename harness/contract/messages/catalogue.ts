/** Every message, by its code. */
import { commandLineMessages } from './commandLine.ts';
import { generalMessages } from './general.ts';

export const catalogue = { ...generalMessages, ...commandLineMessages };
