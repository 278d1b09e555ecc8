/** Tracks when each set element was first seen: overall and, if the history has removes, per node. */
import type { History } from '../../history/columns/history.ts';
import { never } from '../../history/columns/operations.ts';
import type { ReadGroup } from './responses.ts';
import { nodeOf, noRow } from './rows.ts';
import type { ElementFacts } from './elementFacts.ts';

export class FirstSeen {
  /** Whether per-node tracking is needed. Only removes depend on it. */
  readonly isPerNode: boolean;
  private readonly history: History;
  private readonly facts: ElementFacts;
  private readonly atNode = new Map<number, number>();

  constructor(history: History, facts: ElementFacts) {
    this.history = history;
    this.facts = facts;
    const remove = history.events.fNames.find('remove');
    this.isPerNode = remove >= 0 && history.operations.f.includes(remove);
  }

  /** Records that a read returned an element. */
  show(id: number, { firstRow }: ReadGroup): void {
    const { firstSeenRow } = this.facts;
    const { end } = this.history.operations;
    const known = firstSeenRow[id] ?? noRow;
    if (known === noRow || (end[firstRow] ?? never) < (end[known] ?? never)) firstSeenRow[id] = firstRow;
    this.note(id, firstRow);
  }

  /** Records that the node serving this row had the element by the time the row completed. */
  note(id: number, row: number): void {
    if (!this.isPerNode) return;
    const slot = this.slotOf(id, row);
    const end = this.history.operations.end[row] ?? never;
    if (end < (this.atNode.get(slot) ?? never)) this.atNode.set(slot, end);
  }

  /** When the node serving this row was first known to have the element, or `never`. */
  firstAt(id: number, row: number): number {
    return this.atNode.get(this.slotOf(id, row)) ?? never;
  }

  private slotOf(id: number, row: number): number {
    return id * (this.history.events.nodeNames.size + 1) + nodeOf(this.history, row) + 1;
  }
}
