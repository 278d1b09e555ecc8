/**
 * Single operations on a register, taken out of the columns: what a proof needs of them when it is put into words later,
 * and how they are told.
 */
import type { History } from '../../../history/columns/history.ts';
import { never } from '../../../history/columns/operations.ts';
import type { Operation } from '../../../contract/event.ts';
import { describeValue } from '../../../specs/describe.ts';
import { noValue } from '../../accesses.ts';
import { describeOperation, describeWithAnswer } from '../../describe.ts';
import { newOldInversion, explainKnown, explainNotAgain } from '../../explain.ts';
import type { Cells } from './cells.ts';

export interface Fact {
  readonly history: History;
  /** The row in `history.operations`. */
  readonly row: number;
  /** Ids of values, or `noValue`. */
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

/** The value that it found, or of a plain write the one that it left. */
export const foundBy = ({ seen, left }: Fact): number => (seen === noValue ? left : seen);
/** The value that was there when it had taken effect. */
export const leftBy = ({ seen, left }: Fact): number => (left === noValue ? seen : left);

export const operationOf = ({ history, row }: Fact): Operation => history.operation(row);
export const describeFact = (fact: Fact): string => describeOperation(operationOf(fact));
export const describeFactWithAnswer = (fact: Fact): string => describeWithAnswer(operationOf(fact));

/** A value by its id, in words. */
export function valueIn(history: History, id: number): string {
  return describeValue(history.events.values.get(id));
}

/** That `fact` wrote or read its value before `blamed` started. */
export function known(fact: Fact, blamed: Fact): string {
  const value = fact.history.events.values.get(leftBy(fact));
  return explainKnown(operationOf(fact), value, isRead(fact), operationOf(blamed).invocation.f);
}

export function notAgain(history: History, value: number): string {
  return explainNotAgain(history.events.values.get(value));
}

/** The name of what two reads show that saw a new value and then an old one; nothing for other operations. */
export function inversionOf(earlier: Fact, later: Fact): string {
  return isRead(earlier) && isRead(later) ? newOldInversion : '';
}
