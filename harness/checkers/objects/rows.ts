/** Helpers for rows of `history.operations`: grouping by key or operation, and finding the node that responded. */
import { isPhrase, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { Numbers } from '../../history/columns/numbers.ts';
import { noEvent, type Operations } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { groupBy, membersOfGroup } from '../graph/groups.ts';
import type { KeysChecked } from './findings.ts';

/** No row. */
export const noRow = -1;

/**
 * The rows of each key, ascending, with keys in order of first use. One group if the spec has no keys. O(operations).
 */
export function rowsByKey(history: History, spec: SequentialSpec): Int32Array[] {
  const { length, key } = history.operations;
  if (length === 0) return [];
  if (!spec.byKey) return [key.map((_, row) => row)];
  const keys = new Numbers();
  const parts = new Int32Array(length);
  for (let row = 0; row < length; row++) parts[row] = keys.ordinalOf((key[row] ?? noName) - noName);
  const groups = groupBy(parts, keys.size);
  return Array.from({ length: keys.size }, (_, part) => membersOfGroup(groups, part));
}

/** The ids of these operations, such as the observers of a spec. */
export function idsOf({ events: { fNames } }: History, operations: readonly string[]): ReadonlySet<number> {
  return new Set(operations.map((name) => fNames.find(name)));
}

/**
 * The id of the node that responded to a row, or else of the node it was sent to. `noName` if neither is recorded.
 */
export function nodeOf({ operations, events }: History, row: number): number {
  const completion = operations.completion[row] ?? noEvent;
  const responder = completion === noEvent ? noName : (events.node[completion] ?? noName);
  return responder === noName ? (events.node[operations.start[row] ?? 0] ?? noName) : responder;
}

/** A reason for `unknown` if the history has an operation that the spec lacks. */
export function unsupportedOperation(
  { events: { fNames }, operations }: History,
  spec: SequentialSpec,
): string | undefined {
  const known = Array.from({ length: fNames.size }, (_, id) =>
    spec.operations.some(({ f }) => f === fNames.get(id)),
  );
  const row = operations.f.findIndex((f) => known[f] !== true);
  return row === -1 ? undefined : `${spec.name} has no operation ${fNames.get(operations.f[row] ?? 0)}`;
}

/** Positions in `rows`, sorted by completion, with open operations last. O(n log n). */
export function inOrderOfEnd({ end }: Pick<Operations, 'end'>, rows: readonly number[]): Uint32Array {
  const order = Uint32Array.from(rows, (_, at) => at);
  return order.sort((a, b) => (end[rows[a] ?? 0] ?? 0) - (end[rows[b] ?? 0] ?? 0));
}

/** The operations on one queue that may have taken effect, as rows of `history.operations` in invocation order. */
export interface QueueRows {
  /** Enqueues that did not fail. */
  readonly enqueues: readonly number[];
  /** Dequeues that returned an element. */
  readonly dequeues: readonly number[];
  /** Dequeues that found the queue empty. */
  readonly empties: readonly number[];
  /** Dequeues without a response. */
  readonly open: readonly number[];
  /** The ids of the initial elements. */
  readonly initial: readonly number[];
}

/**
 * Calls `checkKey` on the rows of each key and returns the number of keys checked. `checkKey` returns whether the key had
 * anything to check, or a reason that makes the result unknown for the whole history.
 */
export function checkEachKey(
  history: History,
  spec: SequentialSpec,
  checkKey: (rows: Int32Array) => boolean | Phrase,
): KeysChecked {
  const unsupported = unsupportedOperation(history, spec);
  if (unsupported !== undefined) return unsupported;
  let checked = 0;
  for (const rows of rowsByKey(history, spec)) {
    const outcome = checkKey(rows);
    if (isPhrase(outcome)) return outcome;
    if (outcome) checked++;
  }
  return checked;
}
