/** What a guest says about the code that it runs. Notes never affect a run, and the program can forge them. */
import type { Meanwhile, StatementMoment } from '../../contract/source.ts';

/** The path is absolute. */
export type Frame = readonly [path: string, line: number, name: string];

/** The fields are explained in contract/source.ts. A file's `statements` come before its `ran`. */
export type SourceNote =
  | readonly ['site', calls: readonly Frame[], before: readonly Frame[]]
  /** Follows the site of a response. */
  | readonly ['handler', last: StatementMoment | null]
  /** Statements that a thread has run in this step. `caller` has at most one frame. */
  | readonly ['turn', thread: number, statements: readonly Frame[], caller: readonly Frame[]]
  | readonly ['caught' | 'crashed', error: string, frames: readonly Frame[]]
  /** `elsewhere` is the line of a library or a compiled program, such as `raft.log:12`, or empty. */
  | readonly ['uncaught', error: string, frames: readonly Frame[], elsewhere: string, message?: string]
  | readonly ['interrupted', thread: number, frames: readonly Frame[]]
  /** Completes the thread's latest interruption. */
  | readonly ['meanwhile', thread: number, ran: Meanwhile]
  | readonly ['statements', path: string, lines: readonly number[]]
  | readonly ['ran', path: string, ran: string];

/** In each list of frames. */
export const framesMax = 10;

export function isSourceNote(note: unknown): note is SourceNote {
  if (!Array.isArray(note)) return false;
  const [kind, first, second, third, fourth = ''] = note as unknown[];
  switch (kind) {
    case 'site':
      return areFrames(first) && areFrames(second);
    case 'handler':
      return first === null || (Array.isArray(first) && first.length === 2 && first.every(Number.isFinite));
    case 'caught':
    case 'crashed':
      return isName(first) && areFrames(second);
    case 'uncaught':
      return isName(first) && areFrames(second) && isName(third) && isName(fourth);
    case 'turn':
      return Number.isSafeInteger(first) && areFrames(second) && areFrames(third);
    case 'interrupted':
      return Number.isSafeInteger(first) && areFrames(second);
    case 'meanwhile':
      return Number.isSafeInteger(first) && (second === 'same-assignment' || second === 'other-lines');
    case 'statements':
      return isName(first) && Array.isArray(second) && second.every(isLine);
    case 'ran':
      return isName(first) && typeof second === 'string' && !/[^01]/.test(second);
    default:
      return false;
  }
}

function isName(value: unknown): boolean {
  return typeof value === 'string' && value.length <= 4096;
}

function isLine(value: unknown): boolean {
  return Number.isSafeInteger(value) && Number(value) > 0;
}

function areFrames(value: unknown): boolean {
  const isFrame = (one: unknown): boolean =>
    Array.isArray(one) && isName(one[0]) && isLine(one[1]) && isName(one[2]);
  return Array.isArray(value) && value.every(isFrame);
}
