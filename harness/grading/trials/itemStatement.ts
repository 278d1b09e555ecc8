/** `--item ID` stands for a statement in `--rules`, which is too long to print. It is taken from the rubric that students have. */
import { isDeepStrictEqual } from 'node:util';
import type { Rubric } from '../../contract/grading.ts';
import { searchName, type Statement } from '../../contract/statement.ts';
import { promisingItems, statementFor } from './searchTrial.ts';
import { statementOfTest } from './testStatement.ts';

/** The statement by which the item judges this test. Undefined if it has none, or if a hand-out lacks the item. */
export function statementOfItem(whole: Rubric, id: string, test: string): Statement | undefined {
  const items = whole.items.filter(({ visibility = 'visible' }) => visibility === 'visible');
  const rubric = { ...whole, items };
  const item = items.find((one) => one.id === id);
  if (item === undefined) return undefined;
  if (test !== searchName) return statementOfTest(rubric, item, test);
  if (item.promises === undefined) return undefined;
  const statement = statementFor(rubric, promisingItems(rubric, item.program));
  return { ...statement, promises: statement.promises.filter((each) => each.item === id) };
}

/** The item that stands for this statement. It may add promises of its own, since they do not change the run. */
export function itemOfStatement(rubric: Rubric, test: string, statement: Statement): string | undefined {
  const { promises, ...conditions } = statement;
  const candidates = rubric.items.filter(({ tests }) => test === searchName || tests?.includes(test));
  return candidates.find(({ id }) => {
    const own = statementOfItem(rubric, id, test);
    if (own === undefined) return false;
    const { promises: ownPromises, ...ownConditions } = own;
    return (
      isDeepStrictEqual(ownConditions, conditions) &&
      promises.every((one) => ownPromises.some((other) => isDeepStrictEqual(one, other)))
    );
  })?.id;
}
