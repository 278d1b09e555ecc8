/** Builds the proofs and messages for a non-linearizable register. */
import { explainWrittenLater, explainUnwritten } from '../../explain.ts';
import { describeOutcome } from '../../describe.ts';
import type { Cells } from './cells.ts';
import { initialCluster, type UnexplainedRead } from './clusters.ts';
import {
  factOf,
  foundBy,
  inversionOf,
  isRead,
  describeKnown,
  leftBy,
  describeNotRewritten,
  operationOf,
  describeFact,
  describeFactWithResponse,
  describeValueId,
  type Fact,
} from './facts.ts';
import { Refutation, type Proof } from './refutation.ts';
import { none } from './scratch.ts';
import type { Conflict } from './zones.ts';

/** A read returned a value that had not been written. */
export function unexplained(cells: Cells, { cell, writer }: UnexplainedRead): Refutation {
  const read = factOf(cells, cell);
  const later = writer === none ? undefined : factOf(cells, writer);
  return new Refutation(() => {
    const head = describeOutcome(operationOf(read));
    if (later) {
      const why = explainWrittenLater(read.history.events.values.get(read.seen), operationOf(later));
      return { rows: [read.row, later.row], sentence: `${head}, but ${why}.` };
    }
    const unwritten = explainUnwritten(read.history, read.row, read.seen);
    return { rows: [read.row, ...unwritten.rows], sentence: `${head}, but ${unwritten.words}.` };
  });
}

/**
 * Builds the proof for two conflicting zones: each has an operation that completed before an operation of the other
 * started. Three operations suffice if one operation of a zone lies between two of the other. The initial value needs
 * no first operation.
 *
 * `zoneOf` maps each cell to its zone (cluster or chain). The zone of the initial value is `initialCluster`.
 */
export function contradiction(cells: Cells, zoneOf: Int32Array, conflict: Conflict): Refutation {
  // The initial value cannot have overwritten another value.
  const isSwapped = conflict.inner === initialCluster;
  const { outer, inner } = isSwapped ? { outer: conflict.inner, inner: conflict.outer } : conflict;
  const firstEnded = (zone: number, after: number): Fact => firstEndedOf(cells, zoneOf, zone, after);
  const lastStarted = (zone: number): Fact => lastStartedOf(cells, zoneOf, zone);
  const first = outer === initialCluster ? undefined : firstEnded(outer, -1);
  const lastStart = lastStarted(outer).start;
  const single = endedAfter(cells, zoneOf, inner, first?.end ?? -1);
  if (single && single.end < lastStart) {
    const last = firstEnded(outer, single.end);
    return new Refutation(() => between(first ?? cells.initial, single, last));
  }
  const overwriter = firstEnded(inner, -1);
  const last = firstEnded(outer, overwriter.end);
  const later = lastStarted(inner);
  if (!first)
    throw new Error('a conflict with the initial value should have been explained by the previous case');
  return new Refutation(() => crossed(first, later, overwriter, last));
}

/** Among the zone's operations that started after `after`, the first to complete. */
function endedAfter(cells: Cells, zoneOf: Int32Array, zone: number, after: number): Fact | undefined {
  const { length, start, end } = cells;
  let found: number = none;
  for (let cell = 0; cell < length; cell++) {
    if (zoneOf[cell] !== zone || (start[cell] ?? 0) < after) continue;
    if (found === none || (end[cell] ?? 0) < (end[found] ?? 0)) found = cell;
  }
  return found === none ? undefined : factOf(cells, found);
}

function firstEndedOf(cells: Cells, zoneOf: Int32Array, zone: number, after: number): Fact {
  const found = endedAfter(cells, zoneOf, zone, after);
  if (!found) throw new Error(`zone ${zone} has no operation that began after event ${after}`);
  return found;
}

function lastStartedOf(cells: Cells, zoneOf: Int32Array, zone: number): Fact {
  for (let cell = cells.length - 1; cell >= 0; cell--) if (zoneOf[cell] === zone) return factOf(cells, cell);
  throw new Error(`zone ${zone} has no operation`);
}

/**
 * `single` lies entirely between `first` and `last`, whose zone must not be interrupted. For the zone of the initial
 * value, `first` is that value's id.
 */
function between(first: Fact | number, single: Fact, last: Fact): Proof {
  const { history } = last;
  const value = foundBy(last);
  const [head, replaced] = [describeOutcome(operationOf(last)), describeKnown(single, last)];
  const rows = [...(typeof first === 'number' ? [] : [first.row]), single.row, last.row];
  if ((typeof first === 'number' ? first : leftBy(first)) !== value)
    return { rows, sentence: `${head}, but ${replaced}, and ${describeChain(first, value, last)}.` };
  const seenFirst =
    typeof first === 'number' || !isRead(first)
      ? ''
      : `${isRead(single) ? '' : ' and'} after ${describeFactWithResponse(first)}`;
  const again = `${describeNotRewritten(history, value)}${inversionOf(single, last)}`;
  return { rows, sentence: `${head}, but ${replaced}${seenFirst}, and ${again}.` };
}

/** States that `value` can only result from an uninterrupted chain of cas operations on an earlier value. */
function describeChain(first: Fact | number, value: number, { history }: Fact): string {
  const made = describeValueId(history, value);
  const chain = `${made} can only result from a chain of cas operations that starts at`;
  if (typeof first === 'number') return `${chain} the initial value ${describeValueId(history, first)}`;
  return `${chain} the earlier value ${describeValueId(history, leftBy(first))} (${describeFact(first)})`;
}

/**
 * Each of two zones precedes the other: `first` completed before `later` started, and `overwriter` before `last`
 * started.
 */
function crossed(first: Fact, later: Fact, overwriter: Fact, last: Fact): Proof {
  const [old, newer] = [leftBy(first), leftBy(later)].map((value) => describeValueId(last.history, value));
  const order = `${describeFact(first)} completed before ${describeFact(later)} started`;
  return {
    rows: [first.row, later.row, overwriter.row, last.row],
    sentence: `${describeOutcome(operationOf(last))}, but ${describeKnown(overwriter, last)}. Also, ${order}, so ${old} would have to come both before and after ${newer}.`,
  };
}
