/**
 * How far each replica had drifted from the others, as its reads show. A value that a read returns proves that the node has
 * heard of the write that made it. The node is taken to lack the other nodes' acknowledged writes that are newer than
 * any such write, so the figure is an upper estimate. A counter's total names no write, and is compared with the sum of
 * the acknowledged updates.
 */
import type { Json } from '../../harness/base/json.ts';
import type { Op, Process } from '../../harness/contract/event.ts';
import type { Span } from '../../harness/faults/intervals.ts';
import type { SequentialSpec } from '../../harness/specs/spec.ts';

interface Distance extends Span {
  readonly distance: number;
}

export interface Drift {
  readonly unit: 'writes' | 'total';
  /** By node, the greatest distance in each window in which it was read. */
  readonly byNode: ReadonlyMap<string, readonly Distance[]>;
  readonly greatest: number;
}

interface Gauge {
  acknowledged(update: Op, node: string): void;
  /** The node's distance, given the response to one of its reads. */
  read(invocation: Op, response: Json, node: string): number;
}

const windows = 120;

/** Undefined if the reads show no drift, or cannot show any. O(size of the history). */
export function driftOf(history: Iterable<Op>, spec: SequentialSpec, endNs: number): Drift | undefined {
  const gauge = spec.name === 'counter' ? new TotalGauge() : new WriteGauge();
  const distances = new Map<string, Map<number, number>>();
  const pending = new Map<Process, Op>();
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    if (op.type === 'invoke') pending.set(op.process, op);
    const invocation = pending.get(op.process) ?? op;
    if (op.type !== 'ok' || op.node === undefined) continue;
    if (!spec.observers.includes(op.f)) gauge.acknowledged(invocation, op.node);
    if (op.f !== 'read') continue;
    const own = distances.get(op.node) ?? new Map<number, number>();
    const at = Math.min(windows - 1, Math.floor((windows * op.timeNs) / endNs));
    distances.set(
      op.node,
      own.set(at, Math.max(own.get(at) ?? 0, gauge.read(invocation, op.value, op.node))),
    );
  }
  const greatest = [...distances.values()].reduce((most, own) => Math.max(most, ...own.values()), 0);
  if (greatest === 0 || (gauge instanceof WriteGauge && !gauge.hasSeenWrite)) return undefined;
  const spansOf = (own: ReadonlyMap<number, number>): readonly Distance[] =>
    [...own].map(([at, distance]) => ({
      fromNs: (at * endNs) / windows,
      toNs: ((at + 1) * endNs) / windows,
      distance,
    }));
  const byNode = new Map([...distances].map(([node, own]) => [node, spansOf(own)]));
  return { unit: gauge instanceof TotalGauge ? 'total' : 'writes', byNode, greatest };
}

class WriteGauge implements Gauge {
  /** Whether any read returned a value that a write is known to have made. */
  hasSeenWrite = false;
  /** The node of each acknowledged write, in order. */
  private readonly acceptors: string[] = [];
  /** By key and value: the position of its write among those. */
  private readonly positions = new Map<string, number>();
  /** By node: the position up to which it has heard of the others, and how many of its own writes come later. */
  private readonly heard = new Map<string, { upTo: number; own: number }>();

  acknowledged({ key, value }: Op, node: string): void {
    // The last argument of a cas is the value that it writes.
    this.positions.set(JSON.stringify([key, scalarsIn(value).at(-1)]), this.acceptors.push(node));
    this.heardBy(node).own++;
  }

  read({ key }: Op, response: Json, node: string): number {
    const heard = this.heardBy(node);
    for (const scalar of scalarsIn(response)) {
      const position = this.positions.get(JSON.stringify([key, scalar]));
      this.hasSeenWrite ||= position !== undefined;
      if (position === undefined || this.acceptors[position - 1] === node) continue;
      for (; heard.upTo < position; heard.upTo++) if (this.acceptors[heard.upTo] === node) heard.own--;
    }
    return this.acceptors.length - heard.upTo - heard.own;
  }

  private heardBy(node: string): { upTo: number; own: number } {
    if (!this.heard.has(node)) this.heard.set(node, { upTo: 0, own: 0 });
    return this.heard.get(node)!;
  }
}

class TotalGauge implements Gauge {
  private readonly totals = new Map<string | undefined, number>();

  acknowledged({ key, value }: Op): void {
    if (typeof value === 'number') this.totals.set(key, (this.totals.get(key) ?? 0) + value);
  }

  read({ key }: Op, response: Json): number {
    return Math.abs((this.totals.get(key) ?? 0) - (typeof response === 'number' ? response : 0));
  }
}

function scalarsIn(value: Json): readonly Json[] {
  if (value === null) return [];
  return typeof value === 'object' ? Object.values(value).flatMap(scalarsIn) : [value];
}
