/**
 * The layouts of a JSON Lines file: the names of a line's fields, their order, and the spaces between them. A file has few,
 * so each is interpreted once. They are learnt as a tree whose edges are the bytes between two values, such as `, "type": `.
 */
import { endOfLiteral, unrecognised } from './canonicalJson.ts';
import { layoutOf, type Layout } from './jsonEvent.ts';

/** The bytes before a value, or those that end a line. */
export interface Separator {
  readonly bytes: Uint8Array;
  /** The names of the fields so far. */
  readonly names: readonly string[];
  readonly next: Separator[];
  readonly endsLine: boolean;
  /** Set at the end of a line whose fields need no more than copying. */
  readonly layout: Layout | undefined;
}

export const fieldsMax = 32;
/** These bound the time and memory that a file without a regular layout can take. */
const separatorsMax = 1000;
const branchesMax = 12;
const separatorBytesMax = 64;

const firstName = /^[ \t]*\{[ \t]*"([a-z@][\w.-]*)"[ \t]*:[ \t]*/i;
const nextNameOrEnd = /^[ \t]*(?:,[ \t]*"([a-z@][\w.-]*)"[ \t]*:[ \t]*|\}[ \t\r]*\n)/i;

export class JsonlLayouts {
  readonly lineStart: Separator = {
    bytes: new Uint8Array(0),
    names: [],
    next: [],
    endsLine: false,
    layout: undefined,
  };
  private count = 0;

  /** The separator at `at`, which follows `previous` and its value. */
  after(previous: Separator, bytes: Buffer, at: number): Separator | undefined {
    const { next } = previous;
    for (let branch = 0; branch < next.length; branch++)
      if (endOfLiteral(bytes, at, next[branch]!.bytes) !== unrecognised) return next[branch];
    return this.learn(previous, bytes, at);
  }

  private learn(previous: Separator, bytes: Buffer, at: number): Separator | undefined {
    const { names, next } = previous;
    if (this.count === separatorsMax || next.length === branchesMax) return undefined;
    const pattern = previous === this.lineStart ? firstName : nextNameOrEnd;
    const [text, name] = pattern.exec(bytes.toString('latin1', at, at + separatorBytesMax)) ?? [];
    if (text === undefined) return undefined;
    const endsLine = name === undefined;
    if (!endsLine && (names.includes(name) || names.length === fieldsMax)) return undefined;
    const separator: Separator = {
      bytes: Uint8Array.from(bytes.subarray(at, at + text.length)),
      names: endsLine ? names : [...names, name],
      next: [],
      endsLine,
      layout: endsLine ? layoutOf(names) : undefined,
    };
    this.count++;
    next.push(separator);
    return separator;
  }
}
