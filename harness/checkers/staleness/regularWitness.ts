/** Explains why a regular register cannot have returned a value. */
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import type { Accesses } from '../accesses.ts';
import { explainWrittenLater, explainUnwritten, anomalyOfRows } from '../explain.ts';
import { describeOutcome } from '../describe.ts';
import {
  describeKnown,
  describeNotRewritten,
  operationOf,
  type Fact,
  factOf,
} from '../linearizable/fast/facts.ts';
import { noWriter } from '../writers.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/**
 * Creates a `stale-read`, `future-read` or `garbage-read` (never written) anomaly with the operations that prove it.
 */
export function anomalyOf(accesses: Accesses, { read, source, replaced }: IrregularRead): Anomaly {
  const { history } = accesses;
  const fact = factOf(accesses, read);
  const sources = source === noWriter ? [] : [factOf(accesses, source)];
  if (replaced !== noWriter) {
    const newer = factOf(accesses, replaced);
    const why = `${describeKnown(newer, fact)}, and ${describeNotRewritten(history, fact.seen)}`;
    return anomaly('stale-read', [fact, newer, ...sources], why);
  }
  const [later] = sources;
  if (later) {
    const why = explainWrittenLater(history.events.values.get(fact.seen), operationOf(later));
    return anomaly('future-read', [fact, later], why);
  }
  const unwritten = explainUnwritten(history, fact.row, fact.seen);
  return anomaly('garbage-read', [fact], unwritten.words, unwritten.rows);
}

export function anomaly(
  kind: AnomalyKind,
  [read, ...others]: readonly [Fact, ...Fact[]],
  why: string,
  moreRows: readonly number[] = [],
): Anomaly {
  const rows = [read, ...others].map(({ row }) => row).concat(moreRows);
  return anomalyOfRows(read.history, kind, rows, `${describeOutcome(operationOf(read))}, but ${why}.`);
}

/** A read that a regular register does not allow. The fields are access indices. */
export interface IrregularRead {
  readonly read: number;
  /** A write of the value: the last candidate, or else the first that started too late, or else `noWriter`. */
  readonly source: number;
  /** The write that had overwritten the value, or `noWriter` if the value was written too late or never. */
  readonly replaced: number;
}
