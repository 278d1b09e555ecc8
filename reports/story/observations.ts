/** Views operations as observations of nodes, and infers properties of those nodes from the whole history. */
import type { Json } from '../../harness/base/json.ts';
import { activeIn, type Band } from '../data/bands.ts';
import type { TimedOperation } from '../data/view.ts';
import type { Observation } from './witness.ts';

export const readNames: readonly string[] = ['read', 'get'];

/** Whether the operation is a successful read. */
export function isRead({ operation: { invocation }, outcome }: TimedOperation): boolean {
  return outcome === 'ok' && readNames.includes(invocation.f);
}

/** The observed value is the result for a read, and the argument for any other operation. */
export function observationOf(operation: TimedOperation): Observation {
  const { invocation, completion } = operation.operation;
  return {
    node: completion?.node ?? invocation.node,
    value: (isRead(operation) ? completion?.value : invocation.value) ?? null,
    operation,
  };
}

/** Whether `one` completed before `other` was invoked. */
export function isBefore(one: TimedOperation, other: TimedOperation): boolean {
  return endOf(one) < other.index;
}

/** The index of the operation's completion; Infinity if it may still take effect. */
export function endOf({ operation: { completion }, outcome }: TimedOperation): number {
  return outcome === 'info' || completion === undefined ? Infinity : completion.index;
}

/** The elements of the list `having` that the list `lacking` does not contain; empty unless both are lists. */
export function missingFrom(lacking: Json, having: Json): readonly Json[] {
  if (!Array.isArray(lacking) || !Array.isArray(having)) return [];
  const present = new Set((lacking as readonly Json[]).map((element) => JSON.stringify(element)));
  return (having as readonly Json[]).filter((element) => !present.has(JSON.stringify(element)));
}

/** The partition that cut the node off from a majority for the whole duration of the operation. */
export function isolationOf({ node, operation }: Observation, bands: readonly Band[]): Band | undefined {
  return bands.find(
    ({ cutOff, fromNs, toNs }) =>
      node !== undefined && cutOff.includes(node) && fromNs < operation.startNs && toNs > operation.endNs,
  );
}

/** With fewer reads, a node may simply have been read before any write reached it. */
const emptyReadsMin = 20;

/**
 * The nodes that returned null to every read, and whether that is true of all nodes. Reads during a fault do not count
 * towards the minimum: a deposed leader also returns null for every new key. O(operations × faults).
 */
export function emptyNodes(
  operations: readonly TimedOperation[],
  bands: readonly Band[],
): { readonly nodes: ReadonlySet<string | undefined>; readonly isAll: boolean } {
  const reads = operations.filter(isRead).map(observationOf);
  const withValues = new Set(reads.filter(({ value }) => value !== null).map(({ node }) => node));
  const counts = new Map<string | undefined, number>();
  for (const { node, operation } of reads)
    if (!withValues.has(node) && activeIn(bands, operation.startNs, operation.endNs).length === 0)
      counts.set(node, (counts.get(node) ?? 0) + 1);
  return {
    nodes: new Set([...counts].filter(([, count]) => count >= emptyReadsMin).map(([node]) => node)),
    isAll: withValues.size === 0 && reads.length >= emptyReadsMin,
  };
}

/** Fewer requests to isolated nodes could all have failed by chance. */
const rejectionsMin = 5;

/**
 * Whether nodes that normally serve requests served none while cut off from a majority, which shows that they consult
 * their peers. O(operations × partitions).
 */
export function needsMajority(operations: readonly TimedOperation[], bands: readonly Band[]): boolean {
  const all = operations.map(observationOf);
  const serving = new Set(all.filter(({ operation }) => operation.outcome === 'ok').map(({ node }) => node));
  const isolated = all.filter((each) => serving.has(each.node) && isolationOf(each, bands) !== undefined);
  return isolated.length >= rejectionsMin && isolated.every(({ operation }) => operation.outcome !== 'ok');
}

/**
 * Whether some read returned a value that was written only through other nodes, counting only the pairs that `counts`
 * accepts. Undefined unless the history consists of reads and writes of scalars. O(operations).
 */
export function wasReplicated(
  operations: readonly TimedOperation[],
  counts: (write: Observation, read: Observation) => boolean = () => true,
): boolean | undefined {
  const writesByValue = new Map<string, Observation[]>();
  for (const each of operations.map(observationOf)) {
    const { f, key } = each.operation.operation.invocation;
    if (each.value === null) continue;
    if (typeof each.value === 'object' || !['write', 'put', ...readNames].includes(f)) return undefined;
    const name = JSON.stringify([key, each.value]);
    const writes = writesByValue.get(name) ?? [];
    writesByValue.set(name, writes);
    if (!isRead(each.operation)) writes.push(each);
    else if (writes.length > 0 && writes.every((write) => write.node !== each.node && counts(write, each)))
      return true;
  }
  return false;
}
