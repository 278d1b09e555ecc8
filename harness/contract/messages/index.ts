/**
 * Makes messages, and turns them into text. Results and errors keep English in their released fields, and list the messages
 * behind it in `coded`. Whoever shows them to a person calls `localized` or `errorIn` first.
 */
import { orElse } from '../../base/orElse.ts';
import type { Language } from '../language.ts';
import { catalogue } from './catalogue.ts';
import {
  inEnglish,
  isMessage,
  type Argument,
  type Coded,
  type Entry,
  type Message,
  type Phrase,
} from './message.ts';

export { inEnglish, type Coded, type Message, type Phrase } from './message.ts';

type Code = keyof typeof catalogue;
/** A message may stand wherever an entry takes any string. */
type Given<T> = string extends T ? T | Message : T extends readonly string[] ? readonly Phrase[] : T;
type GivenArgs<Args> = { readonly [Name in keyof Args]: Given<Args[Name]> };
type ArgsOf<C extends Code> = GivenArgs<Parameters<(typeof catalogue)[C]['en']>[0]>;

export function message<C extends Code>(code: C, args: ArgsOf<C>): Message {
  const given = args as Message['args'];
  return { code, args: given, text: render(code, given, 'en') };
}

export function joined(parts: readonly Phrase[], separator: string): Message {
  return message('joined', { parts, separator });
}

/** Falls back to English for a stored message that this release cannot render. */
export function phraseIn(phrase: Phrase, language: Language): string {
  if (typeof phrase === 'string' || language === 'en') return inEnglish(phrase);
  if (!Object.hasOwn(catalogue, phrase.code)) return phrase.text;
  return orElse(() => render(phrase.code as Code, phrase.args, language), phrase.text);
}

function render(code: Code, args: Message['args'], language: Language): string {
  const resolve = (argument: Argument): unknown => {
    if (Array.isArray(argument)) return argument.map(resolve);
    return isMessage(argument) ? phraseIn(argument, language) : argument;
  };
  const resolved = Object.fromEntries(Object.entries(args).map(([name, value]) => [name, resolve(value)]));
  return (catalogue[code] as Entry<unknown>)[language](resolved);
}

/** The `coded` field of an object that holds the English text of these phrases. */
export function codedOf(...phrases: readonly (Phrase | undefined)[]): Coded {
  const coded = phrases.filter(isMessage);
  return coded.length === 0 ? {} : { coded };
}

/** The message behind a text of `holder`, or the text itself if there is none. */
export function phraseOf(holder: Coded, text: string): Phrase {
  if (!Array.isArray(holder.coded)) return text;
  return holder.coded.filter(isMessage).find((each) => each.text === text) ?? text;
}

/** What a thrown value says. It need not be an Error. */
export function phraseOfError(error: unknown): Phrase {
  return error instanceof Error ? phraseOf(error as Coded, error.message) : String(error);
}

export function errorIn(error: unknown, language: Language): string {
  return phraseIn(phraseOfError(error), language);
}

/** A copy of plain data for display, in which each text that has a message is in this language. Never store it. */
export function localized<T>(data: T, language: Language): T {
  if (language === 'en') return data;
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
