/** Tracks when each set element was first seen: overall and, if the history has removes, per node. */
import type { History } from '../../history/columns/history.ts';
import { never } from '../../history/columns/operations.ts';
import type { Answer } from './answers.ts';
import { nodeOf, noRow } from './rows.ts';
import type { Fates } from './fates.ts';

export class Sightings {
  /** Whether per-node tracking is needed. Only removes depend on it. */
  readonly matter: boolean;
  private readonly history: History;
  private readonly fates: Fates;
  private readonly atNode = new Map<number, number>();

  constructor(history: History, fates: Fates) {
    this.history = history;
    this.fates = fates;
    const remove = history.events.fNames.find('remove');
    this.matter = remove >= 0 && history.operations.f.includes(remove);
  }

  /** Records that a read returned an element. */
  show(id: number, { firstRow }: Answer): void {
    const { firstShownRow } = this.fates;
    const { end } = this.history.operations;
    const known = firstShownRow[id] ?? noRow;
    if (known === noRow || (end[firstRow] ?? never) < (end[known] ?? never)) firstShownRow[id] = firstRow;
    this.note(id, firstRow);
  }

  /** Records that the node serving this row had the element by the time the row completed. */
  note(id: number, row: number): void {
    if (!this.matter) return;
    const place = this.placeOf(id, row);
    const end = this.history.operations.end[row] ?? never;
    if (end < (this.atNode.get(place) ?? never)) this.atNode.set(place, end);
  }

  /** When the node serving this row was first known to have the element, or `never`. */
  firstAt(id: number, row: number): number {
    return this.atNode.get(this.placeOf(id, row)) ?? never;
  }

  private placeOf(id: number, row: number): number {
    return id * (this.history.events.nodeNames.size + 1) + nodeOf(this.history, row) + 1;
  }
}
