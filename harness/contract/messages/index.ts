/**
 * Makes messages, and turns them into text. Results and errors keep English in their released fields, and list the messages
 * behind it in `coded`. Whoever shows them to a person calls `localized` or `errorIn` first.
 */
import { orElse } from '../../base/orElse.ts';
import { isLanguage, type ByLanguage, type Language } from '../language.ts';
import { catalogue } from './catalogue.ts';
import {
  inEnglish,
  isMessage,
  isPhrase,
  phraseOf,
  type Argument,
  type Coded,
  type Entry,
  type Message,
  type Phrase,
} from './message.ts';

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
/** A message may stand wherever an entry takes any string. */
type Given<T> = string extends T ? T | Message : T extends readonly string[] ? readonly Phrase[] : T;
type GivenArgs<Args> = { readonly [Name in keyof Args]: Given<Args[Name]> };
type ArgsOf<C extends Code> = GivenArgs<Parameters<(typeof catalogue)[C]['en']>[0]>;
type Rest<C extends Code> = string extends keyof ArgsOf<C> ? [] : [args: ArgsOf<C>];

export function message<C extends Code>(code: C, ...[given]: Rest<C>): Message {
  const args = (given ?? {}) as Message['args'];
  return { code, args, text: render(code, args, 'en') };
}

export function joined(parts: readonly Phrase[], separator: string): Phrase {
  if (parts.length === 1) return parts[0]!;
  return parts.some(isMessage)
    ? message('joined', { parts, separator })
    : parts.map(inEnglish).join(separator);
}

/** A template tag that puts phrases together. The template itself holds only punctuation and names. */
export function phrase(template: TemplateStringsArray, ...values: readonly Phrase[]): Phrase {
  const parts = template.flatMap((text, at) => [text, values[at] ?? '']).filter((part) => part !== '');
  return joined(parts, '');
}

/** `a, b and c`. A long list is cut. */
export function listOf(items: readonly Phrase[], conjunction: 'and' | 'or', max = 6): Phrase {
  if (items.length > max)
    return message('long-list', { shown: joined(items.slice(0, max), ', '), count: items.length });
  if (items.length < 2) return items[0] ?? '';
  return message(conjunction, { parts: [joined(items.slice(0, -1), ', '), items.at(-1)!] });
}

/** Changes the names and quotations in a phrase, for example to shorten paths. */
export function rewritten(phrase: Phrase, change: (text: string) => string): Phrase {
  if (typeof phrase === 'string') return change(phrase);
  const args = mapPhrases(phrase.args, (inner) => rewritten(inner, change));
  return { code: phrase.code, args, text: change(phrase.text) };
}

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

function mapPhrases(args: Message['args'], change: (phrase: Phrase) => Phrase): Message['args'] {
  const changed = (argument: Argument): Argument => {
    if (Array.isArray(argument)) return argument.map(change);
    return isPhrase(argument) ? change(argument) : argument;
  };
  return Object.fromEntries(Object.entries(args).map(([name, value]) => [name, changed(value)]));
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
