/** Finds the promises of a rubric that no program could keep, or that no run could break. */
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Conditions, RuleName, StatedPromise } from '../../contract/statement.ts';
import { nodesMinDefault } from '../../directed/directedTest.ts';
import { rulesFor } from '../trials/plan.ts';
import { conditionsOf, promisingItems, statementFor } from '../trials/searchTrial.ts';

const rulesWithDeadline: readonly RuleName[] = ['answered', 'recovers', 'delivered', 'repaired', 'agreed'];
const rulesOfAnyRequest: readonly RuleName[] = ['answered', 'served', 'recovers', 'refused'];

/** Each starts with a path in the rubric. `itemPath` is that of the item. */
export function promiseProblems(itemPath: string, item: RubricItem, rubric: Rubric): readonly Phrase[] {
  const { promises, program } = item;
  if (promises === undefined) return [];
  const all = { path: `${itemPath}.promises` };
  if (conditionsOf(rubric, program) === undefined) return [message('promise.no-conditions', all)];
  const conditions = statementFor(rubric, promisingItems(rubric, program));
  const { model, nodes = nodesMinDefault } = rulesFor(rubric, item);
  if (model === 'crdt' && conditions.data === undefined) return [message('promise.no-data', all)];
  return promises.flatMap((promise, at) => {
    const { rule, seconds } = promise;
    const path = `${all.path}.${at}`;
    if (rulesWithDeadline.includes(rule) && seconds === undefined)
      return message('promise.no-deadline', { path, rule });
    if ((promise.nodes ?? 0) > nodes) return message('promise.too-many-nodes', { path, nodes });
    const field = unmetField(promise, conditions);
    return field === undefined ? [] : message('promise.never-applies', { path, field });
  });
}

/** The field that rules out every request of every run, if one does. */
function unmetField({ rule, of, after, levels }: StatedPromise, conditions: Conditions): string | undefined {
  if (rule === 'logged' && conditions.data !== 'log') return 'rule';
  const judged = rule === 'clocks' ? 'update' : 'read';
  if (!rulesOfAnyRequest.includes(rule) && (of ?? judged) !== judged) return 'of';
  const faults = new Set<string>(conditions.faults?.map((name) => (name === 'one-way' ? 'partition' : name)));
  if (after?.some((name) => faults.has(name)) === false) return 'after';
  const drawn = new Set(['QUORUM', ...(conditions.levels ?? [])]);
  return levels?.some((level) => drawn.has(level)) === false ? 'levels' : undefined;
}
