/**
 * Lists what a reader drops although it says something about the data. Every such warning has the same form, so that a user or
 * a script can find them all:
 *
 *     history.edn:12: not checked: the field 'version' (40 times)
 */
import type { Json } from '../../base/json.ts';
import { elideMiddle } from '../../specs/describe.ts';

/** Maximum number of different things listed per file. Field names come from the file, so there may be any number. */
const listedMax = 8;
const others = 'further fields or operations';

export const skippedOperation = 'a line that resembles an operation, but is not in the form of one';

export class Unchecked {
  private readonly found = new Map<string, { readonly place: number | undefined; count: number }>();
  private readonly skippedPlaces = new Set<number>();
  /** The first ignored field that may give an operation a time to live. */
  lifetime: string | undefined;

  /** Counts one occurrence. `place` is a line, or whatever `warnings` can convert to one. */
  add(what: string, place?: number): void {
    const name = this.found.has(what) || this.found.size < listedMax ? what : others;
    const known = this.found.get(name);
    if (known) known.count++;
    else this.found.set(name, { place, count: 1 });
  }

  /** Counts what may be an operation or its result, so that no verdict stands without it. */
  addOperation(what: string, place: number): void {
    if (this.skippedPlaces.size < listedMax) this.skippedPlaces.add(place);
    this.add(what, place);
  }

  /** What `HistoryRead` says about the first few of those. */
  skipped(file: string, lineOf: (place: number) => number = (line) => line): { readonly skipped?: string } {
    const lines = [...this.skippedPlaces].map(lineOf);
    return lines.length === 0 ? {} : { skipped: `${file}:${lines.join(', ')}` };
  }

  /** Counts a field of a response that the reader ignored, unless it says nothing about the data. */
  addField(name: string, value: Json, place?: number): void {
    if (isLifetime(name, value)) this.lifetime ??= name;
    if (!isUninformative(value) && !isHarmless(name)) this.add(`the field '${elideMiddle(name)}'`, place);
  }

  /** One warning per thing, at its first occurrence. */
  warnings(file: string, lineOf: (place: number) => number = (line) => line): string[] {
    return [...this.found].map(([what, { place, count }]) => {
      const where = place === undefined ? file : `${file}:${lineOf(place)}`;
      return `${where}: not checked: ${what}${count > 1 ? ` (${count} times)` : ''}`;
    });
  }
}

/** Whether a value is empty, or only repeats that the operation succeeded. */
const isUninformative = (value: Json): boolean =>
  value === null || value === 200 || (typeof value === 'string' && /^(?:|ok|success)$/i.test(value));

/** Not across or inside words, as in `rtt_latency`, `throttling` and `released`. A lease's holder is a node. */
const lifetimeWords = /(?<![a-z])(?:p?ttl|lease(?!.?holder))|ttl$|expir|lifetime|time.?to.?live/i;

/** Whether a field or cell may be a time to live. Zero or less means none, as in Redis. */
export function isLifetime(name: string, value: Json): boolean {
  if (value === false || Number(value) <= 0) return false;
  return lifetimeWords.test(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' '));
}

/** Words that name when, where and by whom an operation ran, or that belong to the logging of it. */
const harmlessWords: ReadonlySet<string> = new Set(
  [
    'time timestamp ts date at start end latency duration elapsed took ms us ns sec timeout',
    'node host hostname server replica peer region zone pod port addr address ip url endpoint leader',
    'process client thread worker session pid index line trace span request req attempt attempts retry retries retried',
    'level lvl logger caller source msg comment note description debug exception error err reason stack phase',
    'id uuid tag unseen',
  ].flatMap((words) => words.split(' ')),
);

/** Whether a field or column with this name says nothing about the data, such as `latency_ms` or `traceId`. */
export function isHarmless(name: string): boolean {
  return name.split(/[^A-Za-z]+|(?<=[a-z])(?=[A-Z])/).some((word) => harmlessWords.has(word.toLowerCase()));
}
