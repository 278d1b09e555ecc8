/**
 * Lower and upper bounds on a stock. An update has certainly taken effect once it is acknowledged, and may have taken
 * effect once it is invoked.
 */
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { Amounts } from './amounts.ts';
import { inOrderOfEnd, nodeOf } from './rows.ts';
import type { Stock } from './stocks.ts';

export interface Bounds {
  readonly least: number;
  readonly most: number;
}

/** Amounts added and amounts removed, both positive. */
class Flow {
  readonly added = new Amounts();
  readonly taken = new Amounts();

  add(index: number, amount: number): void {
    if (amount > 0) this.added.add(index, amount);
    if (amount < 0) this.taken.add(index, -amount);
  }
}

export class StockBounds {
  private readonly initial: number;
  private readonly attempted = new Flow();
  private readonly acknowledged = new Flow();
  private readonly acknowledgedAt = new Map<number, Flow>();

  /** O(n log n) in the moves. */
  constructor(history: History, { initial, moves, amounts }: Stock) {
    const { operations } = history;
    this.initial = initial;
    moves.forEach((row, at) => this.attempted.add(operations.start[row] ?? 0, amounts[at] ?? 0));
    for (const at of inOrderOfEnd(operations, moves)) {
      const row = moves[at] ?? 0;
      if (operations.outcome[row] !== okOutcome) break;
      const end = operations.end[row] ?? 0;
      const amount = amounts[at] ?? 0;
      this.acknowledged.add(end, amount);
      this.flowAt(nodeOf(history, row)).add(end, amount);
    }
  }

  /** Bounds for a linearizable read that runs from `start` to `end`. */
  everywhere(start: number, end: number): Bounds {
    return this.within(this.acknowledged, start, end);
  }

  /**
   * Bounds for a read at `node`, whose replica has every update that it acknowledged and any subset of the others.
   */
  at(node: number, start: number, end: number): Bounds {
    return this.within(this.acknowledgedAt.get(node) ?? none, start, end);
  }

  /** Bounds for a read that completes at `end`, on a replica that may lack any update. */
  atAnyReplica(end: number): Bounds {
    return this.within(none, end, end);
  }

  private within(acknowledged: Flow, start: number, end: number): Bounds {
    const { initial, attempted } = this;
    return {
      least: initial + acknowledged.added.before(start) - attempted.taken.before(end),
      most: initial + attempted.added.before(end) - acknowledged.taken.before(start),
    };
  }

  private flowAt(node: number): Flow {
    const known = this.acknowledgedAt.get(node);
    if (known) return known;
    const flow = new Flow();
    this.acknowledgedAt.set(node, flow);
    return flow;
  }
}

const none = new Flow();
