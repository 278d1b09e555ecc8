/** Fills in the templates of a `protocol`, and applies its patterns to a reply. Pure. */
import type { Entry } from '../../../contract/protocol.ts';

export function filled(template: string, entry: Entry): string {
  return template.replaceAll(/\{(key|value)(Length)?\}/g, (_, field: keyof Entry, length?: string) =>
    length === undefined ? entry[field] : String(entry[field].length),
  );
}

export function matches(pattern: string | undefined, reply: string, entry: Entry): boolean {
  return pattern !== undefined && new RegExp(filled(pattern, entry), 'm').test(reply);
}

/** The distinct values that the pattern captures, in any of its matches. A capture may be a list. */
export function valuesIn(
  pattern: string | undefined,
  reply: string,
  key: string,
  isValue: (word: string) => boolean = isPositive,
): readonly string[] {
  if (pattern === undefined) return [];
  const all = [...reply.matchAll(new RegExp(filled(pattern, { key, value: '' }), 'gm'))];
  const lists = all.map(([whole, ...groups]) => (groups.find(Boolean) ?? whole).match(/[\w.:-]+/g) ?? []);
  return [...new Set(lists.filter((words) => words.every(isValue)).flat())];
}

/** Clients write such numbers. Anything else in the place of a value, such as 0, -1 or a word, may be an error. */
export function isPositive(word: string): boolean {
  return /^[1-9]\d*$/.test(word);
}

/** Splits what `AdapterNode.run` returns into its first line, and the client's output as UTF-8. */
export function statusAndOutput(ran: string): readonly [status: string, output: string] {
  const [status = '', output = ''] = ran.split(/\n([^]*)/);
  return [status, Buffer.from(output, 'latin1').toString()];
}
