/** Locates the loss of a value in time: between the last observation that had it and the first that lacked it. */
import { sameValue } from '../../harness/specs/describe.ts';
import type { Json } from '../../harness/base/json.ts';
import type { TimedOperation } from '../data/view.ts';
import type { RunContext } from './context.ts';
import { isBefore, isRead, observationOf } from './observations.ts';
import { crashesBetween } from './relevantFault.ts';
import type { Loss, Observation, Witness } from './witness.ts';

/** A key that rests until the final reads may sit through the faults of a whole run. */
const partitionsMax = 3;

/** Undefined unless the witness is a read that lacks a known write. O(operations on the key + faults). */
export function lossOf(
  witness: Witness,
  ofKey: readonly TimedOperation[],
  { bands, isSingleCopy }: Pick<RunContext, 'bands' | 'isSingleCopy'>,
): Loss | undefined {
  if (witness.kind !== 'stale' && witness.kind !== 'diverged') return undefined;
  const { read } = witness;
  const source = witness.kind === 'stale' ? witness.newer : witness.write;
  if (source === undefined) return undefined;
  const isElement = witness.kind === 'stale' ? witness.isElement : witness.missing.length > 0;
  const has = ({ value }: Observation): boolean =>
    (isElement && Array.isArray(value) ? (value as readonly Json[]) : [value]).some((each) =>
      sameValue(each, source.value),
    );
  // Another value of a register may be newer still.
  const lacks = (each: Observation): boolean => (isElement ? !has(each) : sameValue(each.value, read.value));
  const reads = ofKey
    .filter((each) => isRead(each) && each.endNs >= source.operation.startNs)
    .map(observationOf);
  const having = reads.filter(has);
  const earlier = [source, ...having.filter(({ operation }) => isBefore(operation, read.operation))];
  const holders = [...new Set(earlier.flatMap(({ node }) => node ?? []))];
  // Replicas that converge later may lag, so a read then counts only at a node that had the value. What another node
  // had matters only if the value is gone everywhere.
  const isGone = witness.kind === 'stale' && witness.order === 'final';
  const witnesses = holders.filter(
    (node) => node === read.node || (isGone && !holders.includes(read.node ?? '')),
  );
  const counts = ({ node = '' }: Observation): boolean => isSingleCopy || witnesses.includes(node);
  const had = earlier.findLast(counts) ?? source;
  const isBetween = ({ operation }: Observation): boolean =>
    isBefore(had.operation, operation) && operation.endNs < read.operation.endNs;
  const lacked = reads.find((each) => counts(each) && isBetween(each) && lacks(each)) ?? read;
  const partitions = bands.filter(
    ({ fault, fromNs }) =>
      fault === 'partition' && fromNs > had.operation.startNs && fromNs < lacked.operation.endNs,
  );
  return {
    had,
    lacked,
    crashes: crashesBetween(had, lacked, bands),
    spansManyFaults: partitions.length > partitionsMax,
    holders,
    isGone,
    writes: ofKey
      .filter((each) => !isRead(each))
      .map(observationOf)
      .filter(({ value }) => value !== null),
    wasRead: having.length > 0,
    isReadLater: having.some(({ operation }) => operation.index > read.operation.index),
  };
}
