/** A sentence as a code with arguments. It is plain JSON, so it can be stored or sent before its language is chosen. */
import type { ByLanguage } from '../language.ts';

export interface Message {
  /** A key of the catalogue. Codes are stored, so a code keeps its arguments for good. */
  readonly code: string;
  readonly args: Readonly<Record<string, Argument>>;
  /** In English. It is also shown if this release does not know the code. */
  readonly text: string;
}

/** A string is the same in every language: a name, a value or a program's own output. */
export type Phrase = string | Message;

export type Argument = Phrase | number | boolean | null | undefined | readonly Phrase[];

/** An object whose fields hold English text, with the messages that this text came from. */
export interface Coded {
  readonly coded?: readonly Message[];
}

/** An entry of the catalogue. Messages among its arguments have already been turned into text. */
export type Entry<Args> = ByLanguage<(args: Args) => string>;

/** Arguments that an entry only inserts. */
export type Texts<Name extends string> = Readonly<Record<Name, string | number>>;

export function entry<Args extends object = Record<string, never>>(texts: Entry<Args>): Entry<Args> {
  return texts;
}

export function isMessage(value: unknown): value is Message {
  if (typeof value !== 'object' || value === null) return false;
  const { code, args, text } = value as Partial<Message>;
  return typeof code === 'string' && typeof text === 'string' && typeof args === 'object';
}

export function inEnglish(phrase: Phrase): string {
  return typeof phrase === 'string' ? phrase : phrase.text;
}

export function isPhrase(value: unknown): value is Phrase {
  return typeof value === 'string' || isMessage(value);
}

/** Keeps one of the phrases that say the same. */
export function distinct(phrases: readonly Phrase[]): Phrase[] {
  return [...new Map(phrases.map((phrase) => [inEnglish(phrase), phrase])).values()];
}

type English<T> = T extends Message ? string : T;
type EnglishField<T> = T extends readonly (infer Item)[] ? readonly English<Item>[] : English<T>;
type EnglishFields<T> = { [Name in keyof T as Exclude<Name, 'coded'>]: EnglishField<T[Name]> };

/**
 * Replaces the messages in an object's fields and lists with their English text, and lists them in `coded`. Messages that are
 * already listed stay, as long as a field has their text.
 */
export function withCoded<const T extends object>(given: T): EnglishFields<T> & Coded {
  const coded = new Map<string, Message>();
  const english = (value: unknown): unknown => {
    const phrase = typeof value === 'string' ? phraseOf(given, value) : value;
    if (!isMessage(phrase)) return value;
    coded.set(phrase.text, phrase);
    return phrase.text;
  };
  const fields: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(given))
    if (name !== 'coded') fields[name] = Array.isArray(value) ? value.map(english) : english(value);
  if (coded.size > 0) fields['coded'] = [...coded.values()];
  return fields as EnglishFields<T>;
}

/** The message behind a text of `holder`, or the text itself if there is none. */
export function phraseOf(holder: Coded, text: string): Phrase {
  if (!Array.isArray(holder.coded)) return text;
  return holder.coded.filter(isMessage).find((each) => each.text === text) ?? text;
}

export function phrasesOf(holder: Coded, texts: readonly string[] = []): Phrase[] {
  return texts.map((text) => phraseOf(holder, text));
}
