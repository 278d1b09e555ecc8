/** Looks up messages in a run's messages.jsonl. The file may be large, so only matching lines are parsed. */
import { readFileSync } from 'node:fs';
import type { MessageRecord } from '../contract/messageRecord.ts';
import type { FindMessages } from '../../reports/messages/transit.ts';
import { orElse } from '../base/orElse.ts';

/** A diagram with more messages than this would be unreadable. */
const messagesMax = 20_000;
const timeOffset = '{"timeNs":'.length;

/** Returns undefined if no messages were logged. */
export function messagesIn(file: string): FindMessages | undefined {
  const text = orElse(() => readFileSync(file, 'utf8'), undefined);
  if (text === undefined) return undefined;
  return (fromNs, toNs, isWanted) => {
    const found: MessageRecord[] = [];
    for (let start = firstLineFrom(text, fromNs), end = 0; found.length < messagesMax; start = end + 1) {
      end = text.indexOf('\n', start);
      // The last line may be incomplete.
      if (end < 0) break;
      if (timeIn(text, start) > toNs) break;
      const line = text.slice(start, end);
      if (isWanted(line)) found.push(JSON.parse(line) as MessageRecord);
    }
    return found;
  };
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
