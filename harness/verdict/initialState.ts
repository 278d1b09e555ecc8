/** Adapts checkers to histories whose initial state differs from the one that they assume. */
import type { Json } from '../base/json.ts';
import type { Checker } from '../checkers/checker.ts';
import { isEmptyStart, needsEmptyStart } from '../checkers/emptyStart.ts';
import type { WriteOrder } from '../contract/claim.ts';
import { unknownVerdict } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import { preexistingBankOf } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';

/** The object that the operations of a history act on. */
export interface Subject {
  readonly spec: SequentialSpec;
  /** The initial state of every key, in the form that the spec's `init` accepts. */
  readonly initial?: Json;
  /** How the system orders writes, if that is known. */
  readonly writeOrder?: WriteOrder;
}

/** If a bank history opens no accounts and no initial state is given, its initial balances are treated as unknown. */
export function withInitialState(
  make: (spec: SequentialSpec) => Checker,
  { spec, initial }: Subject,
): Checker {
  const checker = make(spec);
  const olderBank = initial === undefined ? preexistingBankOf(spec) : undefined;
  if (!olderBank) return checker;
  const older = make(olderBank);
  const checkerFor = (history: History): Checker => (opensAccounts(history) ? checker : older);
  return {
    ...checker,
    check: (history, budget) => checkerFor(history).check(history, budget),
    linearize: (history, budget) => checkerFor(history).linearize?.(history, budget) ?? [],
  };
}

/**
 * Failed attempts count too. They show that the bank started empty, so any money that is read must have come from
 * them.
 */
function opensAccounts({ operations, events }: History): boolean {
  return operations.f.includes(events.fNames.find('open'));
}

/** For checkers of lists: the result is unknown unless the history starts empty. */
export function requiringEmptyStart(checker: Checker, initial: Json = null): Checker {
  return isEmptyStart(initial) ? checker : { ...checker, check: () => unknownVerdict(needsEmptyStart) };
}
