/**
 * The input of a search: operations in columns, each with an automaton code and the interval in which it takes
 * effect. A problem is either all operations on a key, or a subset that an explanation examines.
 */
import { type Operations, never, okOutcome } from '../../history/columns/operations.ts';
import { zeros } from '../graph/arrays.ts';
import { unknownOutput, type Automaton } from './automaton.ts';

/** Columns, sorted by start. */
export interface Problem {
  readonly length: number;
  /** The row in `history.operations`. */
  readonly row: Int32Array;
  readonly code: Int32Array;
  /** Index of the invocation. */
  readonly start: Int32Array;
  /** Index of the completion, or `never` for an open operation, which may or may not take effect. */
  readonly end: Int32Array;
}

/** Builds a problem from `rows`, which are sorted by start. O(rows). */
export function problemOf(operations: Operations, rows: Int32Array, automaton: Automaton): Problem {
  const { length } = rows;
  const code = zeros(length);
  const start = zeros(length);
  const end = zeros(length);
  const { f, input, output, outcome } = operations;
  for (let at = 0; at < length; at++) {
    const row = rows[at] as number;
    const isOk = outcome[row] === okOutcome;
    code[at] = automaton.codeOf(
      f[row] as number,
      input[row] as number,
      isOk ? (output[row] as number) : unknownOutput,
    );
    start[at] = operations.start[row] as number;
    end[at] = isOk ? (operations.end[row] as number) : never;
  }
  return { length, row: rows, code, start, end };
}

/**
 * The problem as of event `end`. Operations in flight at that point become optional, but keep their eventual outputs
 * if they take effect.
 */
export function cutAfter(problem: Problem, end: number): Problem {
  let length = 0;
  while (length < problem.length && (problem.start[length] as number) < end) length++;
  const { row, code, start } = problem;
  return {
    length,
    row: row.subarray(0, length),
    code: code.subarray(0, length),
    start: start.subarray(0, length),
    end: problem.end.subarray(0, length).map((at) => (at <= end ? at : never)),
  };
}

/** The operations that started before event `until` and may take effect after event `since`. O(operations). */
export function between({ length, row, code, start, end }: Problem, since: number, until: number): Problem {
  const places: number[] = [];
  for (let at = 0; at < length && (start[at] as number) < until; at++)
    if ((end[at] as number) > since) places.push(at);
  const picked = (column: Int32Array): Int32Array => Int32Array.from(places, (at) => column[at] as number);
  return {
    length: places.length,
    row: picked(row),
    code: picked(code),
    start: picked(start),
    end: picked(end),
  };
}
