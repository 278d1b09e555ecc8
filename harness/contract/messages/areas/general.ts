/** Messages that only combine or cut others, or that many parts share. */
import { entry, type Entry, type Texts } from '../message.ts';

function wordless<Args>(text: (args: Args) => string): Entry<Args> {
  return { en: text, es: text };
}

export const generalMessages = {
  joined: wordless<{ parts: readonly string[]; separator: string }>(({ parts, separator }) =>
    parts.join(separator),
  ),
  'first-line': wordless<{ text: string }>(({ text }) => text.split('\n', 1)[0]!),
  'first-sentence': wordless<{ text: string }>(({ text }) => text.split(/\. [A-Z]|:?\n/, 1)[0]!),
  'at-time': entry<{ text: string; ms: number }>({
    en: ({ text, ms }) => text.replace(/(?=\n)|$/, ` (at ${ms} ms)`),
    es: ({ text, ms }) => text.replace(/(?=\n)|$/, ` (a los ${ms} ms)`),
  }),
  and: entry<{ parts: readonly string[] }>({
    en: ({ parts }) => parts.join(' and '),
    es: ({ parts }) => parts.join(' y '),
  }),
  or: entry<{ parts: readonly string[] }>({
    en: ({ parts }) => parts.join(' or '),
    es: ({ parts }) => parts.join(' o '),
  }),
  'long-list': entry<Texts<'shown' | 'count'>>({
    en: ({ shown, count }) => `${shown} … (${count} in all)`,
    es: ({ shown, count }) => `${shown} … (${count} en total)`,
  }),
  nothing: entry({ en: () => 'nothing', es: () => 'nada' }),
  none: entry({ en: () => 'none', es: () => 'ninguno' }),
  'did-you-mean': entry<{ name: string }>({
    en: ({ name }) => `did you mean ${name}?`,
    es: ({ name }) => `¿querías decir ${name}?`,
  }),
};
