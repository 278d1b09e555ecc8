/**
 * Sanitises untrusted text, such as values and error messages from nodes. Invisible and bidirectional characters are
 * written as escapes, and long text is visibly truncated. HTML escaping is left to the renderer.
 */
import { orElse } from '../../harness/base/orElse.ts';
import type { Json } from '../../harness/base/json.ts';
import type { ByLanguage } from '../../harness/contract/language.ts';

export const valueLengthMax = 160;
export const proseLengthMax = 4000;
/** Stands for a value that is nested too deeply to be shown. */
export const tooDeep = '[[[…]]]';

export const processWord: ByLanguage<string> = { en: 'process', es: 'cliente' };

/** Controls, format characters (bidi marks, zero width), line and paragraph separators, lone surrogates, unassigned. */
const hidden = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\p{Cn}\p{Co}]/gu;

/** Fast path: nearly all text matches this, and it is several times faster to test than `hidden`. */
const plain = /^[ -~→✕≠]*$/;

function escapeCharacter(character: string): string {
  return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}

/** Sanitises text to one line of visible characters. Truncates it at `lengthMax` and appends the number omitted. */
export function visible(text: string, lengthMax: number = valueLengthMax): string {
  const shown = truncated(text, lengthMax);
  if (text.length <= lengthMax) return shown;
  return `${shown} (+${text.length - cutAt(text, lengthMax)})`;
}

/** Like `visible`, but without the count. For text that is shown in full elsewhere. */
export function truncated(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return plain.test(text) ? text : text.replace(hidden, escapeCharacter);
  return `${text.slice(0, cutAt(text, lengthMax)).replace(hidden, escapeCharacter)}…`;
}

/** Like `truncated`, but elides the middle, because lists grow at the end. */
export function shortened(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return truncated(text, lengthMax);
  const end = text.slice(cutAt(text, text.length - Math.floor(lengthMax / 3)));
  return truncated(text, Math.ceil((2 * lengthMax) / 3)) + truncated(end, Infinity);
}

/** `process 3`, or a client's name, shortened to fit beside a lane. The end is kept, where similar names differ. */
export function laneLabel(name: string, noun: string = processWord.en): string {
  if (/^\d+$/.test(name)) return `${noun} ${name}`;
  return name.length <= 15
    ? name
    : `${name.slice(0, cutAt(name, 6))}…${name.slice(cutAt(name, name.length - 8))}`;
}

/** Never splits a surrogate pair. */
function cutAt(text: string, lengthMax: number): number {
  return isHighSurrogate(text.charCodeAt(lengthMax - 1)) ? lengthMax - 1 : lengthMax;
}

/**
 * Sanitises text for a terminal, without truncating it. The result cannot move the cursor, set colours or change the
 * text direction.
 */
export function legible(text: string): string {
  const escapeInvisible = (character: string): string =>
    /[\n\t]/.test(character) ? character : escapeCharacter(character);
  return text.replaceAll('\r\n', '\n').replace(hidden, escapeInvisible);
}

/** One line of JSON that is safe for a terminal. JSON.stringify itself escapes only ASCII controls. */
export function jsonLine(value: unknown): string {
  const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${JSON.stringify(value).replace(hidden, (character) => character.split('').map(escapeUnit).join(''))}\n`;
}

/** Splits text into paragraphs, each sanitised to one line. */
export function paragraphs(text: string): string[] {
  const lines = visibleLines(text).filter((line) => line.trim() !== '');
  return lines.length === 0 ? ['–'] : lines;
}

/** The first line of a message, plus the second if the first ends in a colon. */
export function headline(text: string): string {
  const [first = '', next = ''] = text.split('\n', 2);
  return first.endsWith(':') ? `${first} ${next.trim()}` : first;
}

/** A JSON value on one line, sanitised by `visible`. */
export function visibleJson(value: Json, lengthMax: number = valueLengthMax): string {
  return visible(jsonText(value), lengthMax);
}

function visibleLines(text: string): string[] {
  const cut = text.length > proseLengthMax;
  const lines = text.slice(0, proseLengthMax).split(/\r?\n/);
  const shown = lines.map((line) => visible(line, proseLengthMax));
  if (cut) shown.push(`… (+${text.length - proseLengthMax})`);
  return shown;
}

function jsonText(value: Json): string {
  return orElse(() => JSON.stringify(value), tooDeep);
}

function isHighSurrogate(unit: number): boolean {
  return unit >= 0xd800 && unit <= 0xdbff;
}

/** For a row of an explanation. It is enough for all the steps of a directed test. */
export const rowLengthMax = 10_000;
