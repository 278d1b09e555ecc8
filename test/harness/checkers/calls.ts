/**
 * The operations of a history as intervals between events, grouped by key.
 *
 * An operation lasts from the index of its invocation to the index of its completion. One precedes another only if it
 * completed before the other was invoked, so intervals are closed and timestamps are ignored.
 */
import type { History } from '../../../harness/history/columns/history.ts';
import { failOutcome, okOutcome } from '../../../harness/history/columns/operations.ts';
import type { Operation } from '../../../harness/contract/event.ts';
import type { Input, Output, SequentialSpec } from '../../../harness/specs/spec.ts';

/** An operation with its interval. An open operation (info, or no completion) never ends and has no output. */
export interface Call {
  readonly operation: Operation;
  readonly input: Input;
  readonly output: Output;
  /** Index of the invocation. */
  readonly start: number;
  /** Index of the completion; Infinity when open. */
  readonly end: number;
}

/** The operations on one key, or all operations if keys are not independent. */
export interface Partition {
  /** Undefined for operations without a key, and for specs that cannot be split. */
  readonly key: string | undefined;
  /** The completed operations and the open ones that may have taken effect, sorted by start. */
  readonly calls: readonly Call[];
  /** Failed operations. They constrain nothing, but can explain a value that was read. */
  readonly failed: readonly Operation[];
}

function callOf(history: History, row: number): Call {
  const { outcome, output, start, end } = history.operations;
  const operation = history.operation(row);
  const { f, value } = operation.invocation;
  const isOk = outcome[row] === okOutcome;
  return {
    operation,
    input: { f, value },
    output: isOk ? { value: history.events.values.get(output[row] ?? 0) } : 'unknown',
    start: start[row] ?? 0,
    end: isOk ? (end[row] ?? 0) : Infinity,
  };
}

/**
 * Splits a history by key. Failed operations are listed separately. Open observers are dropped, because an operation
 * with no effect and no output fits any order. O(events).
 */
export function partitionsOf(history: History, spec: SequentialSpec): Partition[] {
  const { length, outcome } = history.operations;
  const partitions = new Map<string | undefined, { calls: Call[]; failed: Operation[] }>();
  for (let row = 0; row < length; row++) {
    const call = callOf(history, row);
    const { f, key: ownKey } = call.operation.invocation;
    const key = spec.byKey ? ownKey : undefined;
    let partition = partitions.get(key);
    if (!partition) partitions.set(key, (partition = { calls: [], failed: [] }));
    if (outcome[row] === failOutcome) partition.failed.push(call.operation);
    else if (outcome[row] === okOutcome || !spec.observers.includes(f)) partition.calls.push(call);
  }
  return [...partitions].map(([key, { calls, failed }]) => ({ key, calls, failed }));
}
