/** events.txt: a simulated run as text for `less` and `grep`, with one line for each event. */
import { visible } from '../../../reports/data/text.ts';
import { eventsOf, type ListedEvent, type ListedRun } from './events.ts';

/** The events of one line. They are equal but for their times. */
type Group = readonly ListedEvent[];

const heading = '#  seconds kind      where   what\n';
const textLengthMax = 1000;
const placeLengthMax = 40;

export function listingOf(run: ListedRun, bytesMax: number): string {
  const lines = Array.from(folded(eventsOf(run)), lineOf);
  return heading + withoutMiddle(lines, bytesMax).join('');
}

/**
 * Folds each stretch in which nothing new happens. The heartbeats of several links interleave in no fixed order, so this looks for no
 * period. No event moves past one that is new.
 */
function* folded(events: readonly ListedEvent[]): Iterable<Group> {
  const seen = new Set<string>();
  let repeats: ListedEvent[] = [];
  for (const event of events) {
    if (seen.has(keyOf(event))) {
      repeats.push(event);
      continue;
    }
    if (event.content !== undefined) seen.add(keyOf(event));
    yield* grouped(repeats);
    repeats = [];
    yield [event];
  }
  yield* grouped(repeats);
}

/** Grouping loses the order within the stretch, so it must save at least half of the lines. */
function grouped(repeats: readonly ListedEvent[]): Iterable<Group> {
  const groups = new Map<string, ListedEvent[]>();
  for (const event of repeats) {
    const group = groups.get(keyOf(event)) ?? [];
    group.push(event);
    groups.set(keyOf(event), group);
  }
  return 2 * groups.size <= repeats.length ? groups.values() : repeats.map((event) => [event]);
}

function keyOf({ kind, place, content }: ListedEvent): string {
  return `${kind} ${place} ${content}`;
}

function lineOf(group: Group): string {
  const { timeNs, kind, place, text, sentNs } = group[0]!;
  const columns = [
    seconds(timeNs).padStart(10),
    kind.padEnd(9),
    visible(place || '-', placeLengthMax).padEnd(7),
  ];
  if (sentNs !== undefined) columns.push(`[sent ${seconds(sentNs)}]`);
  if (group.length > 1) columns.push(`[${group.length} times until ${seconds(group.at(-1)!.timeNs)}]`);
  return `${columns.join(' ')} ${visible(text.replaceAll('\t', '    '), textLengthMax)}\n`;
}

function seconds(timeNs: number): string {
  return (timeNs / 1e9).toFixed(6);
}

function withoutMiddle(lines: readonly string[], bytesMax: number): readonly string[] {
  if (countWithin(lines, bytesMax) === lines.length) return lines;
  const from = countWithin(lines, bytesMax / 2);
  const count = lines.length - from - countWithin(lines.toReversed(), bytesMax / 2);
  return lines.toSpliced(from, count, `# ${count} lines are left out here, to keep ${bytesMax} bytes\n`);
}

/** How many of the first lines fit. */
function countWithin(lines: readonly string[], bytesMax: number): number {
  let bytes = 0;
  for (const [at, line] of lines.entries()) {
    bytes += Buffer.byteLength(line);
    if (bytes > bytesMax) return at;
  }
  return lines.length;
}
