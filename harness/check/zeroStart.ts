/**
 * Jepsen and Knossos tests start registers at nil or 0 without recording which. This finds what a history itself says
 * about 0, so that a test that sets its keys to 0 is not mistaken for one that found them so.
 */
import type { Json } from '../base/json.ts';
import type { History } from '../history/columns/history.ts';
import { failOutcome, okOutcome } from '../history/columns/operations.ts';
import { nameOfValue } from '../specs/describe.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { visitValues, type Visit } from './valueFlow.ts';

/**
 * - `shown`: a read returned 0 before anything can have written 0 to its key.
 * - `possible`: a read of 0 started before any write of 0 to its key was acknowledged. It may have seen either.
 * - `unsupported`: every read of 0 follows an acknowledged write of 0.
 */
export type ZeroStart = 'shown' | 'possible' | 'unsupported';

/** The rows of the operations that wrote 0 to a key, and of those that read 0 there without having written it. */
interface Zeros {
  readonly writes: number[];
  readonly reads: number[];
}

/** O(operations). */
export function zeroStartOf(history: History, spec: SequentialSpec): ZeroStart {
  const { start, end, outcome } = history.operations;
  let found: ZeroStart = 'unsupported';
  for (const { writes, reads } of zerosByKey(history, spec)) {
    const acknowledgedAt = writes
      .filter((row) => outcome[row] === okOutcome)
      .reduce((earliest, row) => Math.min(earliest, end[row]!), Infinity);
    for (const read of reads) {
      const firstWrite = writes.find((row) => row !== read);
      if (firstWrite === undefined || end[read]! < start[firstWrite]!) return 'shown';
      if (start[read]! < acknowledgedAt) found = 'possible';
    }
  }
  return found;
}

function zerosByKey(history: History, spec: SequentialSpec): Iterable<Zeros> {
  const zero = history.events.values.idOf(0);
  const byKey = new Map<string, Zeros>();
  const zerosAt = (row: number, microKey: Json = null): Zeros => {
    const name = `${history.operations.key[row]} ${nameOfValue(microKey)}`;
    if (!byKey.has(name)) byKey.set(name, { writes: [], reads: [] });
    return byKey.get(name)!;
  };
  const onWrite: Visit = (row, value, microKey) => {
    // A rejected write or cas stored nothing. An aborted transaction did, and a faulty database lets others read it.
    const isRejected = microKey === undefined && history.operations.outcome[row] === failOutcome;
    if (value === zero && !isRejected) zerosAt(row, microKey).writes.push(row);
  };
  visitValues(history, spec, onWrite, (row, value, microKey) => {
    if (value !== zero) return;
    const { writes, reads } = zerosAt(row, microKey);
    const isOwnWrite = microKey !== undefined && writes.at(-1) === row;
    if (!isOwnWrite) reads.push(row);
  });
  return byKey.values();
}
