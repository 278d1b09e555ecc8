/** Looks messages up in the messages.jsonl of a run. The file may be large: only lines that are wanted are read as JSON. */
import { readFileSync } from 'node:fs';
import type { CarriedMessage } from '../contract/carriedMessage.ts';
import type { FindMessages } from '../../reports/messages/transit.ts';
import { orElse } from '../contract/orElse.ts';

/** A picture of more is none. */
const foundMax = 20_000;
const timeAt = '{"timeNs":'.length;

/** Undefined where nothing was written down. */
export function messagesIn(file: string): FindMessages | undefined {
  const text = orElse(() => readFileSync(file, 'utf8'), undefined);
  if (text === undefined) return undefined;
  return (fromNs, toNs, isWanted) => {
    const found: CarriedMessage[] = [];
    for (let start = firstLineFrom(text, fromNs), end = 0; found.length < foundMax; start = end + 1) {
      end = text.indexOf('\n', start);
      // The last line may lack its end.
      if (end < 0) break;
      if (timeIn(text, start) > toNs) break;
      const line = text.slice(start, end);
      if (isWanted(line)) found.push(JSON.parse(line) as CarriedMessage);
    }
    return found;
  };
}

/** Where the first line of this time or a later one begins: lines are in the order of their times. */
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
  return Number.parseInt(text.slice(start + timeAt, start + timeAt + 20), 10);
}
