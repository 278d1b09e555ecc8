/** What a checker takes for granted before the first operation, and histories for which that is not so. */
import type { Json } from '../../nodes/kernel/wire.ts';
import type { Checker } from '../checkers/checker.ts';
import { undecided } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import { olderBankOf } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';

/** What the operations of a history act on. */
export interface Subject {
  readonly spec: SequentialSpec;
  /** The state of every key before the first operation, in the form that the spec's `init` takes. */
  readonly initial?: Json;
}

/** A bank whose accounts nobody opens held something before the history, unless somebody says what. */
export function fromItsStart(make: (spec: SequentialSpec) => Checker, { spec, initial }: Subject): Checker {
  const checker = make(spec);
  const olderBank = initial === undefined ? olderBankOf(spec) : undefined;
  if (!olderBank) return checker;
  const older = make(olderBank);
  const fitting = (history: History): Checker => (opensAccounts(history) ? checker : older);
  return {
    ...checker,
    check: (history, budget) => fitting(history).check(history, budget),
    linearize: (history, budget) => fitting(history).linearize?.(history, budget) ?? [],
  };
}

/** Attempts that failed count: then there was nothing, and what is read nevertheless they have done after all. */
function opensAccounts({ operations, events }: History): boolean {
  return operations.f.includes(events.fNames.find('open'));
}

/**
 * Transactions and lists are followed from writers to readers; what was there before the first operation, nobody wrote.
 * So nothing is decided where something was.
 */
export function fromNothing(checker: Checker, initial: Json = null): Checker {
  const isNothing = initial === null || (typeof initial === 'object' && Object.keys(initial).length === 0);
  if (isNothing) return checker;
  const reason = 'this guarantee can only be checked for histories that start empty';
  return { ...checker, check: () => undecided(reason) };
}
