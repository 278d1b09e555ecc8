/**
 * Makes messages, and turns them into text. Results and errors keep English in their released fields, and list the messages
 * behind it in `coded`. Whoever shows them to a person calls `localized` or `errorIn` first.
 */
import { orElse } from '../../base/orElse.ts';
import { isLanguage, type ByLanguage, type Language } from '../language.ts';
import { catalogue } from './catalogue.ts';
import { makerOf, mapPhrases } from './compose.ts';
import { inEnglish, phraseOf, type Coded, type Entry, type Message, type Phrase } from './message.ts';

export { joined, listOf, messagesIn, phrase, quotationsIn, rewritten } from './compose.ts';
export {
  distinct,
  inEnglish,
  isPhrase,
  phraseOf,
  phrasesOf,
  withCoded,
  type Coded,
  type Message,
  type Phrase,
} from './message.ts';

export type Code = keyof typeof catalogue;

export const message = makerOf(catalogue);

/** Falls back to English for a stored message that this release cannot render. */
export function phraseIn(phrase: Phrase, language: Language): string {
  if (typeof phrase === 'string' || language === 'en') return inEnglish(phrase);
  if (!Object.hasOwn(catalogue, phrase.code)) return phrase.text;
  return orElse(() => render(phrase.code as Code, phrase.args, language), phrase.text);
}

export function inEveryLanguage(phrase: Phrase): ByLanguage<string> {
  return { en: phraseIn(phrase, 'en'), es: phraseIn(phrase, 'es') };
}

function render(code: Code, args: Message['args'], language: Language): string {
  const texts = mapPhrases(args, (inner) => phraseIn(inner, language));
  return (catalogue[code] as Entry<unknown>)[language](texts);
}

/** What a thrown value says. It need not be an Error. */
export function phraseOfError(error: unknown): Phrase {
  return error instanceof Error ? phraseOf(error as Coded, error.message) : String(error);
}

export function errorIn(error: unknown, language: Language): string {
  return phraseIn(phraseOfError(error), language);
}

/** A copy of plain data for display, in which each text that has a message is in this language. Never store it. */
export function localized<T>(data: T, language: string): T {
  if (language === 'en' || !isLanguage(language)) return data;
  const copy = (value: unknown, holder: Coded): unknown => {
    if (typeof value === 'string') return phraseIn(phraseOf(holder, value), language);
    if (Array.isArray(value)) return value.map((item) => copy(item, holder));
    if (!isPlainObject(value)) return value;
    const nearest = 'coded' in value ? (value as Coded) : holder;
    const fields = Object.entries(value);
    return Object.fromEntries(
      fields.map(([name, field]) => [name, name === 'coded' ? field : copy(field, nearest)]),
    );
  };
  return copy(data, {}) as T;
}

function isPlainObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
