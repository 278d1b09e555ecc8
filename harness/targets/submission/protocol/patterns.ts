/** Fills in the templates of a `protocol`, and applies its patterns to a reply. */
import { stripVTControlCharacters } from 'node:util';
import type { Entry } from '../../../contract/protocol.ts';

/** Ids fit into 31 bits. They decrease, so that a program which needs increasing ones fails in the trial of `init`, and not in a run. */
let lastId = 1e9 + Math.floor(Math.random() * 1e9);

export function requestFrom(template: string, entry: Entry): string {
  return filled(template.replaceAll('{id}', String(--lastId)), entry);
}

function filled(template: string, entry: Entry): string {
  return template.replaceAll(/\{(key|value)(Length)?\}/g, (_, field: keyof Entry, length?: string) =>
    length === undefined ? entry[field] : String(entry[field].length),
  );
}

/** The dot is the only character of a key or a value that has a meaning in a pattern. */
function expressionOf(pattern: string, entry: Entry, flags: string): RegExp {
  const literal = (field: string): string => filled(field, entry).replaceAll('.', '\\.');
  return new RegExp(pattern.replaceAll(/\{\w+\}/g, literal), flags);
}

export function matches(pattern: string | undefined, reply: string, entry: Entry): boolean {
  return pattern !== undefined && expressionOf(pattern, entry, 'm').test(reply);
}

/** The distinct values that the pattern captures, in any of its matches. A capture may be a list. */
export function valuesIn(
  pattern: string | undefined,
  reply: string,
  key: string,
  isValue: (word: string) => boolean = isPositive,
): readonly string[] {
  if (pattern === undefined) return [];
  const all = [...reply.matchAll(expressionOf(pattern, { key, value: '' }, 'gm'))];
  const texts = all.map(([whole, ...groups]) => (groups.length === 0 ? whole : (groups.find(Boolean) ?? '')));
  const lists = texts.map((text) => text.match(/[\w.:-]+/g) ?? []);
  return [...new Set(lists.filter((words) => words.every(isValue)).flat())];
}

/** Clients write such numbers. Anything else in the place of a value, such as 0, -1 or a word, may be an error. */
export function isPositive(word: string): boolean {
  return /^[1-9]\d*$/.test(word);
}

/** Splits what `AdapterNode.run` returns into its first line, and the client's output as UTF-8 without colours. */
export function statusAndOutput(ran: string): readonly [status: string, output: string] {
  const [status = '', output = ''] = ran.split(/\n([^]*)/);
  return [status, plainText(output)];
}

export function plainText(bytes: string): string {
  return stripVTControlCharacters(Buffer.from(bytes, 'latin1').toString());
}

/** The part of a client's output that a message has room for. It starts at the first complaint, or else is the last line. */
export function quoteOf(output: string): string {
  const lines = (output.match(/.*\w.*/g) ?? []).map((line) => line.trim().replaceAll(/\s+/g, ' '));
  const at = lines.findIndex((line) => /\b(err|fail|not?\b|timed?.?out)/i.test(line));
  return lines.slice(at).join('\n') || output;
}
