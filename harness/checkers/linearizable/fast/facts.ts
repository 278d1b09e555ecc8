/**
 * Single register operations, copied out of the columns so that a proof can be formatted later, and helpers to
 * describe them.
 */
import type { History } from '../../../history/columns/history.ts';
import { never } from '../../../history/columns/operations.ts';
import type { Operation } from '../../../contract/event.ts';
import { describeValue } from '../../../specs/describe.ts';
import { noValue } from '../../accesses.ts';
import { describeOperation, describeWithResponse } from '../../describe.ts';
import { newOldInversion, explainKnown, explainNotAgain } from '../../explain.ts';
import type { Cells } from './cells.ts';

export interface Fact {
  readonly history: History;
  /** The row in `history.operations`. */
  readonly row: number;
  /** Value ids, or `noValue`. */
  readonly seen: number;
  readonly left: number;
  readonly start: number;
  /** `never` when open. */
  readonly end: number;
}

/** `cell` indexes the columns: those of one key (`Cells`), or all accesses of a history. */
export function factOf(
  { history, row, seen, left, start, end }: Pick<Cells, keyof Fact>,
  cell: number,
): Fact {
  return {
    history,
    row: row[cell] ?? 0,
    seen: seen[cell] ?? noValue,
    left: left[cell] ?? noValue,
    start: start[cell] ?? 0,
    end: end[cell] ?? never,
  };
}

export const isOpen = ({ end }: Fact): boolean => end === never;
export const isRead = ({ left }: Fact): boolean => left === noValue;

/** The value that the operation saw, or for a plain write, the value that it wrote. */
export const foundBy = ({ seen, left }: Fact): number => (seen === noValue ? left : seen);
/** The register's value just after the operation took effect. */
export const leftBy = ({ seen, left }: Fact): number => (left === noValue ? seen : left);

export const operationOf = ({ history, row }: Fact): Operation => history.operation(row);
export const describeFact = (fact: Fact): string => describeOperation(operationOf(fact));
export const describeFactWithResponse = (fact: Fact): string => describeWithResponse(operationOf(fact));

/** Formats the value with this id. */
export function describeValueId(history: History, id: number): string {
  return describeValue(history.events.values.get(id));
}

/** States that `fact` wrote or read its value before `blamed` started. */
export function describeKnown(fact: Fact, blamed: Fact): string {
  const value = fact.history.events.values.get(leftBy(fact));
  return explainKnown(operationOf(fact), value, isRead(fact), operationOf(blamed).invocation.f);
}

export function describeNotRewritten(history: History, value: number): string {
  return explainNotAgain(history.events.values.get(value));
}

/** The "new–old inversion" note if both operations are reads, and otherwise an empty string. */
export function inversionOf(earlier: Fact, later: Fact): string {
  return isRead(earlier) && isRead(later) ? newOldInversion : '';
}
