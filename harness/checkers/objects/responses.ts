/** Groups reads of collections by response, so that each distinct list is examined only once. */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { canonicalText } from '../../history/columns/canonical.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../base/json.ts';
import { describeValue, elideMiddle } from '../../specs/describe.ts';
import { operationPhrase } from '../describe.ts';
import { firstDifference, readableLengthMax } from './difference.ts';
import { nodeOf } from './rows.ts';

/** A group of reads with the same response. */
export interface ReadGroup {
  /** The id of the value. */
  readonly id: number;
  /** The read that completed first. */
  readonly firstRow: number;
  /** The read that started last. */
  readonly lastRow: number;
}

/**
 * The distinct responses of the successful reads in `rows`, latest first. With `perNode`, each node is grouped
 * separately.
 */
export function readGroupsOf(history: History, rows: Int32Array, perNode: boolean): ReadGroup[] {
  const { operations, events } = history;
  const read = events.fNames.find('read');
  const found = new Map<number, { id: number; firstRow: number; lastRow: number }>();
  const nodes = perNode ? events.nodeNames.size + 1 : 1;
  for (const row of rows) {
    if (operations.f[row] !== read || operations.outcome[row] !== okOutcome) continue;
    const id = operations.output[row] ?? 0;
    const name = perNode ? id * nodes + nodeOf(history, row) + 1 : id;
    const known = found.get(name);
    if (!known) found.set(name, { id, firstRow: row, lastRow: row });
    else {
      known.lastRow = row;
      if ((operations.end[row] ?? 0) < (operations.end[known.firstRow] ?? 0)) known.firstRow = row;
    }
  }
  return [...found.values()].sort((a, b) => b.lastRow - a.lastRow);
}

/** The elements of a response, or undefined if it is not a list. Null counts as an empty list. */
export function asList(response: Json): readonly Json[] | undefined {
  if (response === null) return [];
  return Array.isArray(response) ? (response as readonly Json[]) : undefined;
}

/** The message for an operation whose response is not a list. */
export function notAList(history: History, row: number): Phrase {
  const operation = history.operation(row);
  return message('not-a-list', {
    operation: operationPhrase(operation),
    value: describeBriefly(operation.completion?.value ?? null),
  });
}

const lengthMax = 80;

/** Formats a value, truncating it if it is long. */
export function describeBriefly(value: Json): string {
  const text = describeValue(value);
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax)}…`;
}

/** Formats two different values. Truncating long ones could hide the difference, so those are described by it. */
export function describeDifference(one: Json, other: Json): readonly [Phrase, Phrase] {
  const whole = [describeBriefly(one), describeBriefly(other)] as const;
  const [left, right] = [asList(one), asList(other)];
  if (whole.every((text) => text.length <= readableLengthMax)) return whole;
  if (left === undefined || right === undefined) return describeParts(one, other) ?? whole;
  const onlyIn = (list: readonly Json[], rest: readonly Json[]): Json | undefined => {
    const known = new Set(rest.map((element) => canonicalText(element)));
    return list.find((element) => !known.has(canonicalText(element)));
  };
  const [extra, missing] = [onlyIn(left, right), onlyIn(right, left)];
  const element = extra === undefined ? missing : extra;
  if (element === undefined) return describeParts(one, other) ?? whole;
  const summary = (list: readonly Json[], hasIt: boolean): Phrase =>
    message(hasIt ? 'list-including' : 'list-without', {
      count: list.length,
      element: describeBriefly(element),
    });
  return [summary(left, extra !== undefined), summary(right, extra === undefined)];
}

function describeParts(one: Json, other: Json): readonly [Phrase, Phrase] | undefined {
  const difference = firstDifference(one, other);
  if (difference === undefined) return undefined;
  const { path, parts } = difference;
  const describe = (part: Json | undefined): Phrase =>
    message('value-with', {
      part: part === undefined ? message('nothing') : describeBriefly(part),
      path: elideMiddle(path),
    });
  return [describe(parts[0]), describe(parts[1])];
}
