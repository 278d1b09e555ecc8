/** Assigns numbers to named processes. A name keeps its own number if that is free, so `client-3` is process 3. */
import type { Json } from '../../base/json.ts';
import { shownName } from '../clientNames.ts';
import type { HistoryBuilder } from '../columns/history.ts';

export class ProcessNames {
  private readonly numbers = new Map<string, number>();
  private readonly taken = new Set<number>();
  private next = 0;
  private readonly builder: HistoryBuilder;

  /** `builder` is told the names that say more than their numbers. */
  constructor(builder: HistoryBuilder) {
    this.builder = builder;
  }

  /** Without a name, each `line` is a separate process. */
  numberOf(given: Json, line: number): number {
    const name = given === null ? `line ${line}` : typeof given === 'string' ? given : JSON.stringify(given);
    let number = this.numbers.get(name);
    if (number !== undefined) return number;
    const wanted = /(?:^|\D)(\d{1,9})$/.exec(name)?.[1];
    number = wanted === undefined ? NaN : Number(wanted);
    if (!(number >= 0) || this.taken.has(number)) {
      while (this.taken.has(this.next)) this.next++;
      number = this.next;
    }
    if (given !== null && name !== String(number)) this.builder.nameProcess(number, shownName(name));
    this.taken.add(number);
    this.numbers.set(name, number);
    return number;
  }
}
