/** The NULs or spaces that fill a field, or a whole message, to a fixed width. Pure. */
import type { Calls, Entry } from '../../contract/replay.ts';

/** Whether the token is a run of one of those two bytes. */
export function isFill(token: string): boolean {
  return /^(\0+| +)$/.test(token);
}

/** Whether a text has spaces that neither separate words nor indent a line. */
export function hasSpacePadding(text: string): boolean {
  return /(?<![\n ]) {2}/.test(text);
}

/** A struct may be large, and still say little. */
export function unpaddedLength(bytes: string): number {
  return bytes.replaceAll(/([\0 ])\1+/g, '$1').length;
}

/** The longest key or value that leaves a byte of each padding. Where the two share one, each gets half. */
export function roomFor(field: keyof Entry, { write, read }: Calls): number {
  const rooms = [...write.request, ...read.request].map((part) =>
    part.kind === 'padding' && part.of.includes(field)
      ? Math.floor((part.width - 1) / part.of.length)
      : Infinity,
  );
  return Math.min(...rooms);
}
