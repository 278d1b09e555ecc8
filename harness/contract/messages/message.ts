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
