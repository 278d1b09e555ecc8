/**
 * Sanitises untrusted text, such as values and error messages from nodes. Invisible and bidirectional characters are
 * written as escapes, and long text is visibly truncated. HTML escaping is left to the renderer.
 */
import { orElse } from '../../harness/contract/orElse.ts';
import type { Json } from '../../nodes/kernel/wire.ts';

export const valueLengthMax = 160;
export const proseLengthMax = 4000;

/** Controls, format characters (bidi marks, zero width), line and paragraph separators, lone surrogates, unassigned. */
const hidden = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\p{Cn}\p{Co}]/gu;

/** Nearly all text matches this, which is several times faster to test. */
const plain = /^[ -~→✕]*$/;

function spellOut(character: string): string {
  return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}

/** One line of visible characters, cut after `lengthMax` of them with a count of what is missing. */
export function visible(text: string, lengthMax: number = valueLengthMax): string {
  const shown = beginning(text, lengthMax);
  if (text.length <= lengthMax) return shown;
  const more = (text.length - cutAt(text, lengthMax)).toLocaleString('en-US');
  return `${shown} ${more} more characters`;
}

/** The same without the count, for text that is shown in full elsewhere. */
export function beginning(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return plain.test(text) ? text : text.replace(hidden, spellOut);
  return `${text.slice(0, cutAt(text, lengthMax)).replace(hidden, spellOut)}…`;
}

/** The same without the middle, because lists grow at their end. */
export function shortened(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return beginning(text, lengthMax);
  const end = text.slice(cutAt(text, text.length - Math.floor(lengthMax / 3)));
  return beginning(text, Math.ceil((2 * lengthMax) / 3)) + beginning(end, Infinity);
}

/** Never splits a surrogate pair. */
function cutAt(text: string, lengthMax: number): number {
  return isHighSurrogate(text.charCodeAt(lengthMax - 1)) ? lengthMax - 1 : lengthMax;
}

/** Text for a terminal, not truncated. It cannot move the cursor, set colours or change the text direction. */
export function legible(text: string): string {
  const spelled = (character: string): string => (/[\n\t]/.test(character) ? character : spellOut(character));
  return text.replaceAll('\r\n', '\n').replace(hidden, spelled);
}

/** The paragraphs of a longer text, each one line of visible characters. */
export function paragraphs(text: string): string[] {
  const lines = visibleLines(text).filter((line) => line.trim() !== '');
  return lines.length === 0 ? ['(no text)'] : lines;
}

/** The first line of a message; if that only announces what follows, with the next one. */
export function headline(text: string): string {
  const [first = '', next = ''] = text.split('\n', 2);
  return first.endsWith(':') ? `${first} ${next.trim()}` : first;
}

/** A JSON value on one line, as `visible` shows it. */
export function visibleJson(value: Json, lengthMax: number = valueLengthMax): string {
  return visible(jsonText(value), lengthMax);
}

function visibleLines(text: string): string[] {
  const cut = text.length > proseLengthMax;
  const lines = text.slice(0, proseLengthMax).split(/\r?\n/);
  const shown = lines.map((line) => visible(line, proseLengthMax));
  if (cut) shown.push(`… ${(text.length - proseLengthMax).toLocaleString('en-US')} more characters`);
  return shown;
}

function jsonText(value: Json): string {
  return orElse(() => JSON.stringify(value), '(nested too deeply to be shown)');
}

function isHighSurrogate(unit: number): boolean {
  return unit >= 0xd800 && unit <= 0xdbff;
}
