/**
 * Finds acknowledged data that cannot be read back: keys whose final reads all failed. This alone is not a violation,
 * since a store may reject reads without a quorum or before it has recovered. But durability is then unconfirmed, and
 * so is every level that implies it (results/evidence/finals.ts). The data is lost if all nodes return 404 and are known to
 * serve reads.
 */
import { listOf, message, phrase, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { hasStatus } from '../../contract/operationError.ts';
import { falseId } from '../../history/columns/interner.ts';
import { failOutcome, noEvent, okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../base/json.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { listed } from '../describe.ts';
import type { Findings } from './findings.ts';
import { lastPerNode, quiescenceOf } from './quiescence.ts';
import { idsOf, nodeOf, rowsByKey } from './rows.ts';
import { downNodes } from './silence.ts';

interface UnreadKey {
  /** An acknowledged update whose effect can no longer be read. */
  readonly write: number;
  /** The final reads, all of which failed, in order. */
  readonly tries: readonly number[];
  /** The last of those reads at each node. */
  readonly last: readonly number[];
  /** `k1 (20 attempts)`. */
  readonly name: Phrase;
}

export interface Unread {
  readonly keys: readonly UnreadKey[];
  /** Whether a final read of any other key succeeded. */
  readonly isAnyRead: boolean;
}

/** The keys with acknowledged data whose final reads all failed. O(operations). */
export function unreadKeys(history: History, spec: SequentialSpec): Unread {
  const { operations, events, lastNemesisEvent } = history;
  const observers = idsOf(history, spec.observers);
  const { f, outcome, start, key } = operations;
  const hasFailedLate = (row: number): boolean =>
    outcome[row] !== okOutcome && (start[row] ?? 0) > lastNemesisEvent && observers.has(f[row] ?? 0);
  if (!f.some((_, row) => hasFailedLate(row))) return { keys: [], isAnyRead: false };
  const keys: UnreadKey[] = [];
  let isAnyRead = false;
  for (const rows of rowsByKey(history, spec)) {
    const { finalReads, failedReads } = quiescenceOf(history, rows, spec);
    isAnyRead ||= finalReads.length > 0;
    if (finalReads.length > 0 || failedReads.length === 0) continue;
    const write = survivingWrite(history, rows, observers);
    if (write === undefined) continue;
    const id = key[rows[0] ?? 0] ?? -1;
    const tries = message('attempts', { count: failedReads.length });
    const name = phrase`${id < 0 ? message('the-object') : events.keyNames.get(id)} (${tries})`;
    keys.push({
      write,
      tries: failedReads,
      last: [...lastPerNode(history, failedReads).values()],
      name,
    });
  }
  return { keys, isAnyRead };
}

/** The reason that durability could not be confirmed. */
export function unreadReason({ keys, isAnyRead }: Unread): Phrase {
  const which = listOf(
    keys.map(({ name }) => name),
    'and',
  );
  return isAnyRead ? message('unreadable-keys', { keys: which }) : message('unread-keys', { keys: which });
}

/**
 * Returns the number of keys that cannot be read back. A key is lost if every node returns 404 for it while serving
 * other reads. Otherwise the result is unknown.
 */
export function reportUnread(history: History, spec: SequentialSpec, findings: Findings): number {
  const unread = unreadKeys(history, spec);
  const readers = unread.keys.length === 0 ? new Set<number>() : readersIn(history, spec);
  for (const { write, last } of unread.keys)
    // A single front end that returns 404 for every key may have lost contact with its back ends.
    if ((unread.isAnyRead || last.length > 1) && isMissingEverywhere(history, last, readers))
      findings.add('lost-write', [write, ...last], (written) => {
        const nodes = last.map((row) => history.operation(row).completion?.node ?? 'the service');
        return `${written} was acknowledged, but after the last update, ${listed(nodes, 'and')} returned 404`;
      });
  if (unread.keys.length > 0) findings.markUnknown(unreadReason(unread));
  return unread.keys.length;
}

/** The nodes that have served at least one read, so that a 404 from them does not mean a missing route. */
function readersIn(history: History, { observers }: SequentialSpec): ReadonlySet<number> {
  const { f, outcome } = history.operations;
  const observerIds = idsOf(history, observers);
  const readers = new Set<number>();
  f.forEach((each, row) => {
    if (outcome[row] === okOutcome && observerIds.has(each)) readers.add(nodeOf(history, row));
  });
  return readers;
}

/** Whether every node was queried and returned 404. */
function isMissingEverywhere(
  history: History,
  reads: readonly number[],
  readers: ReadonlySet<number>,
): boolean {
  const { events, operations } = history;
  return (
    reads.length === Math.max(1, events.nodeNames.size) &&
    downNodes(history).length === 0 &&
    reads.every((row) => readers.has(nodeOf(history, row))) &&
    reads.every((row) => hasStatus(events.errors.of(operations.completion[row] ?? noEvent), 404))
  );
}

/** The last acknowledged update that stored data which no operation can have removed since. */
export function survivingWrite(
  { operations, events }: History,
  rows: Int32Array,
  observers: ReadonlySet<number>,
): number | undefined {
  const { f, input, output, outcome, start, end } = operations;
  // An update that returned false failed its precondition.
  const changes = rows.filter(
    (row) => !observers.has(f[row] ?? 0) && outcome[row] !== failOutcome && output[row] !== falseId,
  );
  /** When the last removal completed, per element and for `everything`. */
  const removedUntil = new Map<number, number>();
  for (const row of changes) {
    const element = removedBy(
      events.fNames.get(f[row] ?? 0),
      input[row] ?? 0,
      events.values.get(input[row] ?? 0),
    );
    if (element !== undefined)
      removedUntil.set(element, Math.max(removedUntil.get(element) ?? 0, end[row] ?? 0));
  }
  const isRemoved = (row: number, element: number): boolean =>
    (start[row] ?? 0) <= (removedUntil.get(element) ?? -1);
  return changes.findLast(
    (row) => outcome[row] === okOutcome && !isRemoved(row, everything) && !isRemoved(row, input[row] ?? 0),
  );
}

const everything = -1;

/** The target of a removal: an element id or `everything`. Undefined if the operation removes nothing. */
function removedBy(f: string, id: number, value: Json): number | undefined {
  if (f === 'remove') return id;
  const left = f === 'cas' && Array.isArray(value) ? (value as readonly Json[])[1] : value;
  return f === 'delete' || left === null || left === '' ? everything : undefined;
}
