/**
 * The versions of a key, and how replicas merge them.
 *
 * A version's clock covers all writes of the key that its writer had seen, plus the write itself. `by` and `since`
 * identify that write (its dot, Preguiça et al. 2012): it raised entry `by` from `since` to its value in the clock.
 * This distinguishes concurrent writes at the same node. Programs that implement only the course's routes send just a
 * value and a clock, and such a version represents everything that its clock covers.
 *
 * One version obsoletes another if its writer had seen the other. This is a partial order, and replicas keep the
 * maximal versions (siblings). Merging is therefore a semilattice join: replicas that have received the same versions
 * keep the same siblings, regardless of order, batching or duplication. `resolve=lww` only chooses which sibling a
 * read returns.
 */
import { counterOf, covers, joined, sumOf } from '../kernel/vector.ts';
import type { Json } from '../../harness/base/json.ts';
import { textOfClock, type Clock } from './clock.ts';

export interface Version {
  /** Null is a tombstone, which wins or loses like any other write. */
  readonly value: Json;
  readonly clock: Clock;
  /** The node that wrote it, if known. */
  readonly by?: string;
  /** The highest counter of node `by` that the writer had seen. */
  readonly since?: number;
}

/** The stored versions of a key, winner first. None obsoletes another. */
export type Versions = readonly Version[];

/** The highest counter of `node` that the writer had seen before its own write. Without a dot, the clock's entry. */
function seenCounterOf({ clock, by, since }: Version, node: string): number {
  return node === by && since !== undefined ? since : counterOf(clock, node);
}

/** Whether the writer of `newer` had seen `older`. */
function hasSeen(newer: Version, older: Version): boolean {
  if (older.by !== undefined) return counterOf(older.clock, older.by) <= seenCounterOf(newer, older.by);
  return Object.entries(older.clock).every(([node, counter]) => counter <= seenCounterOf(newer, node));
}

/**
 * A partial order. `hasSeen` implies the total order, with one exception: programs without dots may resolve the same
 * siblings differently, which gives two values with the same clock, each covering the other.
 */
export function obsoletes(newer: Version, older: Version): boolean {
  return hasSeen(newer, older) && compareVersions(newer, older) > 0;
}

/**
 * A total order that extends `obsoletes`. The sum of a clock's entries exceeds that of every version its writer had
 * seen, so it acts as a Lamport timestamp. It is derived from the clock because some programs send nothing else. Ties
 * are broken by the clock's text, then by value, never by wall time or arrival order. A copy without its dot, as
 * other programs send it back, is ordered after the original.
 */
export function compareVersions(one: Version, other: Version): number {
  return (
    sumOf(one.clock) - sumOf(other.clock) ||
    compareTexts(textOfClock(one.clock), textOfClock(other.clock)) ||
    compareTexts(textOfJson(one.value), textOfJson(other.value)) ||
    compareTexts(other.by ?? '', one.by ?? '') ||
    (one.since ?? 0) - (other.since ?? 0)
  );
}

function compareTexts(one: string, other: string): number {
  return one === other ? 0 : one < other ? -1 : 1;
}

/** A canonical string for a version, used to detect duplicates. */
export function textOfVersion({ value, clock, by, since }: Version): string {
  return `${textOfClock(clock)} ${by} ${since} ${textOfJson(value)}`;
}

/**
 * The maximal versions of both sets, winner first; `local` itself if `remote` adds nothing. Associative, commutative
 * and idempotent. Local versions never obsolete each other, so only pairs with a new version are compared: O(n·m) for
 * m new versions.
 */
export function merged(local: Versions, remote: Versions): Versions {
  const unseen = new Map(remote.map((version) => [textOfVersion(version), version]));
  for (const version of local) unseen.delete(textOfVersion(version));
  if (unseen.size === 0) return local;
  const distinct = [...unseen.values()];
  const isObsolete = (version: Version, others: Versions): boolean =>
    others.some((other) => obsoletes(other, version));
  const all = [...local, ...distinct];
  const kept = local.filter((version) => !isObsolete(version, distinct));
  const incoming = distinct.filter((version) => !isObsolete(version, all));
  if (incoming.length === 0 && kept.length === local.length) return local;
  return [...kept, ...incoming].sort((one, other) => compareVersions(other, one));
}

/** The join of the versions' clocks, which covers every write known to a reader of these versions. */
export function clockOf(versions: Versions): Clock {
  return versions.reduce<Clock>((clock, version) => joined(clock, version.clock), {});
}

/**
 * The transitive closure of a write's context: if it covers a version, it also covers everything that version's
 * writer had seen, whatever the client sent. Otherwise a value could reappear once its successor was overwritten.
 */
export function closedContext(context: Clock, versions: Versions): Clock {
  for (const version of versions) {
    const isKnown = hasSeen({ value: null, clock: context }, version);
    if (isKnown && !covers(context, version.clock))
      return closedContext(joined(context, version.clock), versions);
  }
  return context;
}

/** The distinct values of the siblings, without tombstones, sorted by their canonical JSON. */
export function valuesOf(versions: Versions): readonly Json[] {
  const values = new Map<string, Json>();
  for (const { value } of versions) if (value !== null) values.set(textOfJson(value), value);
  return [...values].sort(([one], [other]) => compareTexts(one, other)).map(([, value]) => value);
}

/** Canonical JSON, with object fields sorted by name. */
export function textOfJson(value: Json): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map(textOfJson).join()}]`;
  const fields = Object.entries(value).sort(([one], [other]) => compareTexts(one, other));
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${textOfJson(field)}`).join()}}`;
}
