/** Looks up messages in a run's messages.jsonl. The file may be large, so only matching lines are parsed. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { MessageRecord, Span } from '../contract/messageRecord.ts';
import type { FindMessages } from '../../reports/messages/transit.ts';
import { fieldsOf } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import { readCoverage } from '../store/runFolder.ts';

/** A diagram with more messages than this would be unreadable. */
const messagesMax = 20_000;
const timeOffset = '{"timeNs":'.length;

/** Returns undefined if no messages were logged. */
export function messagesIn(file: string): FindMessages | undefined {
  const text = orElse(() => readFileSync(file, 'utf8'), undefined);
  if (text === undefined) return undefined;
  const find: FindMessages = (fromNs, toNs, isWanted) => {
    const found: MessageRecord[] = [];
    for (let start = firstLineFrom(text, fromNs), end = 0; found.length < messagesMax; start = end + 1) {
      end = text.indexOf('\n', start);
      // The last line may be incomplete.
      if (end < 0) break;
      if (timeIn(text, start) > toNs) break;
      const line = text.slice(start, end);
      const record = isWanted(line) ? recordIn(line) : undefined;
      if (record !== undefined) found.push(record);
    }
    return found;
  };
  const spans = readCoverage(dirname(file))?.complete;
  if (spans === undefined) return find;
  return Object.assign(find, {
    isComplete: (fromNs: number, toNs: number) => isComplete(text, spans, { fromNs, toNs }),
  });
}

/** Undefined if the line is damaged. */
function recordIn(line: string): MessageRecord | undefined {
  const record = orElse((): unknown => JSON.parse(line), undefined);
  const { timeNs, from, to, sentNs, fate, message, label = '' } = fieldsOf(record);
  const isValid =
    [timeNs, sentNs].every((time) => typeof time === 'number') &&
    [from, to, fate, label].every((text) => typeof text === 'string');
  return isValid && message !== undefined ? (record as MessageRecord) : undefined;
}

/** A search stops at `messagesMax`, so an interval with more lines is not complete either. */
function isComplete(text: string, spans: readonly Span[], { fromNs, toNs }: Span): boolean {
  if (!spans.some((span) => span.fromNs <= fromNs && toNs <= span.toNs)) return false;
  let start = firstLineFrom(text, fromNs);
  for (let count = 0; count < messagesMax; count++) {
    start = text.indexOf('\n', start) + 1;
    if (start === 0 || timeIn(text, start) > toNs) return true;
  }
  return false;
}

/** Binary search for the offset of the first line at or after `fromNs`. Lines are sorted by time. */
function firstLineFrom(text: string, fromNs: number): number {
  let [low, high] = [0, text.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const start = text.lastIndexOf('\n', middle - 1) + 1;
    const end = text.indexOf('\n', middle);
    if (end >= 0 && timeIn(text, start) < fromNs) low = end + 1;
    else high = start;
  }
  return low;
}

function timeIn(text: string, start: number): number {
  return Number.parseInt(text.slice(start + timeOffset, start + timeOffset + 20), 10);
}
