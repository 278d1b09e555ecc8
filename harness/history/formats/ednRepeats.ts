/** Most lines of a history.edn repeat an earlier one, apart from their index, time and process. Those are not parsed again. */
import { opTypes } from '../columns/events.ts';
import type { EdnEvents, PlainEvent } from './ednEvents.ts';

const natural = String.raw`(0|[1-9]\d{0,14})`;
/** As Jepsen writes a client's event. */
const line = new RegExp(
  String.raw`\{:index ${natural}, :time ${natural}, :type :(${opTypes.join('|')}), :process ${natural}, ([^{}\n]{1,200})\}`,
  'y',
);
/** Bounds the memory, and the time that is wasted on a file whose lines do not repeat. */
const missesMax = 4096;

/** Returns a function like `events.read`. */
export function readingRepeats(events: EdnEvents): () => void {
  const { cursor } = events.reader;
  /** By type, and then by the text that follows the process. */
  const seen = new Map<string, Map<string, PlainEvent>>(opTypes.map((type) => [type, new Map()]));
  let misses = 0;
  return () => {
    line.lastIndex = cursor.at;
    const parts = misses < missesMax ? line.exec(cursor.window.latin1) : null;
    const known = parts && seen.get(parts[3]!);
    const event = parts && known?.get(parts[5]!);
    if (parts && event) {
      events.hasIndexMismatch ||= Number(parts[1]) !== events.builder.length;
      events.appendPlain(cursor.line, Number(parts[4]), event, Number(parts[2]));
      cursor.at = line.lastIndex;
      return;
    }
    events.read();
    misses++;
    if (!known || cursor.at !== line.lastIndex || /:(?:index|time|type|process)\b/.test(parts[5]!)) return;
    const plain = events.lastIfPlain();
    if (plain) known.set(parts[5]!, plain);
  };
}
