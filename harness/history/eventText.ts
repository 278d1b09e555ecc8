/**
 * Converts events to and from lines of history.jsonl. Fields that checkers compare are lossless; times and other
 * fields use ordinary JSON.
 */
import type { Json } from '../base/json.ts';
import type { Op } from '../contract/event.ts';
import { exactText, parseBounded } from '../text/exactJson.ts';

const exactFields: ReadonlySet<string> = new Set(['process', 'key', 'value']);

export function textOfEvent(op: Op): string {
  return exactText(op as unknown as Json, exactFields);
}

/** Parses a line without validating its shape. Throws SyntaxError, DuplicateName or TooDeep. */
export function parseEvent(line: string): Json {
  return parseBounded(line, exactFields);
}
