/** Views operations as observations of nodes, and infers properties of those nodes from the whole history. */
import type { Json } from '../../harness/base/json.ts';
import { activeIn, heldUntilNs, type Band } from '../data/bands.ts';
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

const listedMax = 6;

/** Whether a sentence should give the list's length instead of its elements. */
export function isLongList(value: Json): value is readonly Json[] {
  return Array.isArray(value) && value.length > listedMax;
}

/** The partition that cut the node off from a majority for the whole operation. Both end together if the history stops there. */
export function isolationOf({ node, operation }: Observation, bands: readonly Band[]): Band | undefined {
  return bands.find(
    (band) =>
      node !== undefined &&
      band.cutOff.includes(node) &&
      band.fromNs < operation.startNs &&
      heldUntilNs(band) >= operation.endNs,
  );
}

/** How long after its acknowledgement a write may still be replicating. */
export const replicationNs = 250e6;

/** The acknowledged writes that no fault kept from replicating. O(operations × faults). */
export function undisturbedWrites(
  operations: readonly TimedOperation[],
  bands: readonly Band[],
): readonly TimedOperation[] {
  const obstacles = bands.filter(({ fault }) => fault !== 'clock');
  return operations.filter(
    (each) =>
      each.outcome === 'ok' &&
      !isRead(each) &&
      activeIn(obstacles, each.startNs, each.endNs + replicationNs).length === 0,
  );
}

/** With fewer reads, a node may simply have been read before any write reached it. */
const emptyReadsMin = 20;

/**
 * The nodes that returned null to every read, and whether that is true of all nodes. A read counts towards the minimum
 * only if no fault hindered it or a write to its key: a deposed leader also returns null for every new key.
 * O(operations × faults).
 */
export function emptyNodes(
  operations: readonly TimedOperation[],
  bands: readonly Band[],
): { readonly nodes: ReadonlySet<string | undefined>; readonly isAll: boolean } {
  const reads = operations.filter(isRead).map(observationOf);
  const withValues = new Set(reads.filter(({ value }) => value !== null).map(({ node }) => node));
  const written = new Set(
    undisturbedWrites(operations, bands).map(({ operation }) => operation.invocation.key),
  );
  const counts = new Map<string | undefined, number>();
  for (const { node, operation } of reads)
    if (
      !withValues.has(node) &&
      written.has(operation.operation.invocation.key) &&
      activeIn(bands, operation.startNs, operation.endNs).length === 0
    )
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

/** Selects pairs of a write and a read of the same key. */
export type Pair = (write: Observation, read: Observation) => boolean;

/**
 * Whether some read returned a value or an element that was written only through other nodes, counting only the pairs
 * that `counts` accepts. Undefined unless the history consists of reads, and of writes or additions of scalars.
 * O(size of the history).
 */
export function wasReplicated(
  operations: readonly TimedOperation[],
  counts: Pair = () => true,
): boolean | undefined {
  const writesByValue = new Map<string, Observation[]>();
  const hasAdditions = operations.some(({ operation }) => additionNames.includes(operation.invocation.f));
  for (const each of operations.map(observationOf)) {
    const { f, key } = each.operation.operation.invocation;
    if (each.value === null) continue;
    const isList = Array.isArray(each.value);
    if (!isRead(each.operation)) {
      if (typeof each.value === 'object' || !['write', 'put', ...additionNames].includes(f)) return undefined;
      const name = JSON.stringify([key, each.value]);
      writesByValue.set(name, [...(writesByValue.get(name) ?? []), each]);
      continue;
    }
    // The value of a counter is a sum, which no single operation wrote.
    if (!isList && (hasAdditions || typeof each.value === 'object')) return undefined;
    for (const value of isList ? (each.value as readonly Json[]) : [each.value]) {
      if (typeof value === 'object') continue;
      const writes = writesByValue.get(JSON.stringify([key, value])) ?? [];
      if (writes.length > 0 && writes.every((write) => write.node !== each.node && counts(write, each)))
        return true;
    }
  }
  return false;
}

const additionNames: readonly string[] = ['add', 'append'];

/** Whether a node's last read of a key found nothing, despite a write that `counts` accepts. O(operations × nodes). */
export function wasMissed(operations: readonly TimedOperation[], counts: Pair): boolean {
  const writesByKey = new Map<string | undefined, Observation[]>();
  const lastReads = new Map<string, Observation>();
  for (const each of operations.filter(({ outcome }) => outcome === 'ok').map(observationOf)) {
    const { key } = each.operation.operation.invocation;
    if (isRead(each.operation)) lastReads.set(JSON.stringify([key, each.node]), each);
    else
      writesByKey
        .set(key, writesByKey.get(key) ?? [])
        .get(key)
        ?.push(each);
  }
  return [...lastReads.values()].some((read) => {
    const writes = writesByKey.get(read.operation.operation.invocation.key) ?? [];
    return (
      read.value === null &&
      writes.every(({ value }) => value !== null) &&
      writes.some((write) => counts(write, read))
    );
  });
}
