/** Messages that only combine others, or that many parts share. */
import { entry } from './message.ts';

export const generalMessages = {
  joined: entry<{ parts: readonly string[]; separator: string }>({
    en: ({ parts, separator }) => parts.join(separator),
    es: ({ parts, separator }) => parts.join(separator),
  }),
  'did-you-mean': entry<{ name: string }>({
    en: ({ name }) => `did you mean ${name}?`,
    es: ({ name }) => `¿querías decir ${name}?`,
  }),
};
