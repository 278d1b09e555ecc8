/** Describes sequences of operations: "process 1 wrote 5 to x (ops 0–1); process 2 read that (ops 2–3), then …". */
import type { Operation } from '../../contract/event.ts';
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import { describeValue } from '../../specs/describe.ts';
import { casPairOf, valueSeenBy, describeAction, processName } from '../describe.ts';
import { anomalyOfRows } from '../explain.ts';
import { fromInitial, none, type ReadsFrom } from '../readsFrom.ts';
import type { Path } from './paths.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** Builds an explanation and records the operations that it mentions. */
export class Explainer {
  private readonly readsFrom: ReadsFrom;
  private readonly rows = new Set<number>();

  constructor(readsFrom: ReadsFrom) {
    this.readsFrom = readsFrom;
  }

  /** `wrote 5 to x at n1 (ops 0–1)`, `read 5 from x (ops 2–3)`, `changed x from 5 to 6 (ops 4–5)`. */
  action(id: number): string {
    const { history, writes, from, row } = this.readsFrom;
    this.rows.add(row[id] ?? 0);
    return describeAction(history.operation(row[id] ?? 0), {
      isRead: writes[id] === 0,
      isInitial: from[id] === fromInitial,
    });
  }

  /** `process 1 wrote 5 to x (ops 0–1)`. */
  act(id: number): string {
    return `process ${this.process(id)} ${this.action(id)}`;
  }

  /** Describes the operations in order, joining consecutive operations of one session with "then". */
  chain(ids: readonly number[]): string {
    let text = '';
    let last = none;
    for (const id of ids) {
      if (id === last) continue;
      const isSame = last !== none && this.readsFrom.session[id] === this.readsFrom.session[last];
      text += isSame ? `, then ${this.action(id)}` : `${text === '' ? '' : '; '}${this.act(id)}`;
      last = id;
    }
    return text;
  }

  process(id: number): string {
    return processName(this.operation(id).invocation);
  }

  /** The key, or `the value` if the history has no keys. */
  key(id: number): string {
    return this.operation(id).invocation.key ?? 'the value';
  }

  /** The value that the operation wrote, or for a read, the value that it returned. */
  value(id: number): string {
    if (this.readsFrom.writes[id] === 0) return this.seen(id);
    const { f, value } = this.operation(id).invocation;
    return describeValue(f === 'cas' ? casPairOf(value)[1] : value);
  }

  /** `x = 5`, or `5` if the history has no keys. */
  assignment(id: number): string {
    const { key } = this.operation(id).invocation;
    return key === undefined ? this.value(id) : `${key} = ${this.value(id)}`;
  }

  /** The value that a read or a cas saw. */
  seen(id: number): string {
    return describeValue(valueSeenBy(this.operation(id)));
  }

  /** Creates an anomaly from the operations mentioned so far. */
  anomaly(kind: AnomalyKind, explanation: string, subject: number = none): Anomaly {
    const { history, row } = this.readsFrom;
    return anomalyOfRows(history, kind, [...this.rows], explanation, row[subject] ?? none);
  }

  private operation(id: number): Operation {
    return this.readsFrom.history.operation(this.readsFrom.row[id] ?? 0);
  }
}

/** The operations on a path, including both ends. */
export function operationsOnPath(start: number, path: Path, goal: number): number[] {
  return [start, ...path.flatMap(({ from, to }) => [from, to]), goal];
}
