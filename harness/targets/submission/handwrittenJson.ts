/**
 * JSON as people write it by hand: every comment and every comma too many is named, and then what is left is read, so that
 * all other mistakes can be named at the same time. Pure.
 */
import type { Json } from '../../../nodes/kernel/wire.ts';
import { parseExactly } from '../../contract/exactJson.ts';
import { messageOf } from '../../contract/exit.ts';

export interface Handwritten {
  /** Undefined where it cannot be read. */
  readonly value: Json | undefined;
  /** Each with its line and column. */
  readonly mistakes: readonly string[];
}

/** Strings are taken whole, so that nothing is looked for in them. */
const commentOrString = /"(?:[^"\\\n]|\\.)*"|\/\/[^\n]*|\/\*[^]*?(?:\*\/|$)|#[^\n]*/g;
const commaOrString = /"(?:[^"\\\n]|\\.)*"|,(?=\s*[}\]])/g;

export function readHandwritten(text: string): Handwritten {
  const mistakes: { readonly at: number; readonly what: string }[] = [];
  const without = (rest: string, pattern: RegExp, what: string): string =>
    rest.replace(pattern, (found: string, at: number) => {
      if (found.startsWith('"')) return found;
      mistakes.push({ at, what });
      return found.replace(/[^\n]/g, ' ');
    });
  const uncommented = without(text, commentOrString, 'JSON has no comments');
  const plain = without(uncommented, commaOrString, 'no comma belongs after the last one');
  const { value, at } = read(plain);
  if (at !== null) mistakes.push({ at, what: mistakeAt(plain, at) });
  return {
    value,
    mistakes: mistakes
      .sort((one, other) => one.at - other.at)
      .map(({ at: position, what }) => `${placeOf(text, position)}: ${what}`),
  };
}

/** The value, or where it stops being JSON. */
function read(text: string): { readonly value: Json | undefined; readonly at: number | null } {
  try {
    return { value: JSON.parse(text) as Json, at: null };
  } catch {
    return { value: undefined, at: endOfJson(text) };
  }
}

/** JSON.parse does not always say it. */
function endOfJson(text: string): number {
  try {
    parseExactly(text);
    return 0;
  } catch (error) {
    return Number(/at position (\d+)$/.exec(messageOf(error))?.[1] ?? 0);
  }
}

function mistakeAt(text: string, at: number): string {
  const rest = text.slice(at);
  const before = text.slice(0, at).trimEnd().at(-1) ?? '';
  if (text.trim() === '') return 'the file is empty';
  if (rest.trim() === '') return 'the file ends too early: a } or ] is missing';
  if (/^['‘’“”«`]/.test(rest)) return 'names and texts stand in straight double quotes: "';
  if (/^(True|False|None)\b/.test(rest)) return 'JSON writes true, false and null';
  if (/^["[{\d]/.test(rest) && /["\]}\w]/.test(before)) return 'a comma or a colon is missing before this';
  if (/^[A-Za-z_]/.test(rest)) return `${/^\w+/.exec(rest)?.[0]} has to stand in double quotes`;
  if (/^"[^"\n]*\t/.test(rest)) return 'this text holds a tab: write \\t, or a space';
  if (rest.startsWith('"')) return 'this text has no end on its line, or holds a \\ too much';
  const missing = closingOf(text.slice(0, at));
  if (/^[}\]]/.test(rest) && missing !== undefined) return `a ${missing} is missing before this`;
  return `${JSON.stringify(rest.slice(0, 1))} does not belong here`;
}

/** What would close the innermost list or object that is open at the end of a text. */
function closingOf(text: string): string | undefined {
  const open: string[] = [];
  for (const [sign] of text.matchAll(/"(?:[^"\\\n]|\\.)*"|[[\]{}]/g)) {
    if (sign === '[' || sign === '{') open.push(sign === '[' ? ']' : '}');
    else if (sign === ']' || sign === '}') open.pop();
  }
  return open.at(-1);
}

function placeOf(text: string, at: number): string {
  const lines = text.slice(0, at).split('\n');
  return `line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}`;
}
