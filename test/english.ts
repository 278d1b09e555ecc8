/** For tests of what Ordeal says in English. */
import { readFileSync } from 'node:fs';
import { isMessage, type Message } from '../harness/contract/messages/message.ts';

type English<T> = T extends Message ? string : T extends string ? T : { [Name in keyof T]: English<T[Name]> };

/** A copy of plain data with the text of each message in its place, and without `coded` fields. */
export function english<T>(data: T): English<T> {
  return copy(data) as English<T>;
}

function copy(value: unknown): unknown {
  if (isMessage(value)) return value.text;
  if (Array.isArray(value)) return value.map(copy);
  if (typeof value !== 'object' || value === null || value.constructor !== Object) return value;
  const fields = Object.entries(value).filter(([name]) => name !== 'coded');
  return Object.fromEntries(fields.map(([name, field]) => [name, copy(field)]));
}

/** Words that occur in no Spanish sentence. Names and flags, such as `write-and-read`, do not count. */
export const englishWord =
  /(?<![\p{L}\w./'"-])(the|is|it|of|and|or|was|were|with|have|by|from|after|before|there|this|that|does|did|not|must|but|for|missing|number|string|returned|never)(?![\p{L}\w'"-])/iu;

/** The text of a page, one element per line, without scripts and code. */
export function textOfPage(file: string): string {
  const html = readFileSync(file, 'utf8').replaceAll(/<(script|style|code)\b[^]*?<\/\1>/g, '');
  return html.replaceAll(/<[^>]*>/g, '\n').replaceAll('&quot;', '"');
}
