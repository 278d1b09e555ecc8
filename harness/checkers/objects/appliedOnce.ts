/**
 * No element may appear in a list more often than it was appended, which is usually once. An extra copy means that an
 * operation was applied twice.
 */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import type { Json } from '../../base/json.ts';
import { failOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { counted } from '../describe.ts';
import { budgetUsedUp } from '../conclude.ts';
import { storedData } from '../evidence.ts';
import { readGroupsOf, describeBriefly } from './responses.ts';
import { Elements } from './elements.ts';
import type { Findings } from './findings.ts';
import { elementsRead } from './listReads.ts';
import { objectChecker } from './objectChecker.ts';
import { rowsByKey } from './rows.ts';

/** Checks append-only lists. O(elements read). */
export function appliedOnce(spec: SequentialSpec, options: { readonly initial?: Json } = {}): Checker {
  return objectChecker(
    { name: 'applied-once', evidence: storedData, meaning: message('checks-applied-once'), requires: spec },
    (history, findings, budget) => {
      for (const rows of rowsByKey(history, spec))
        if (!checkList(history, rows, budget, options.initial ?? null, findings))
          findings.markUnknown(budgetUsedUp);
      return { appliedTwice: findings.count('applied-twice') };
    },
  );
}

/** Reports only the first read that has too many copies of each element. Returns false if the budget runs out. */
function checkList(
  history: History,
  rows: Int32Array,
  budget: Budget,
  initial: Json,
  findings: Findings,
): boolean {
  const { operations, events } = history;
  const append = events.fNames.find('append');
  const elements = new Elements();
  /** Per element: the maximum number of times it may have been appended. */
  const allowed: number[] = [];
  const allow = (element: Json): void => {
    const id = elements.idOf(element);
    allowed[id] = (allowed[id] ?? 0) + 1;
  };
  for (const element of elementsRead(initial)) allow(element);
  for (const row of rows)
    if (operations.f[row] === append && operations.outcome[row] !== failOutcome)
      allow(events.values.get(operations.input[row] ?? 0));

  const reported = new Set<number>();
  for (const { id: responseId, firstRow } of readGroupsOf(history, rows, false).reverse()) {
    const list = elementsRead(events.values.get(responseId));
    if (!budget.spend(list.length + 1)) return false;
    const fresh = tooOften(list, elements, allowed).filter((id) => !reported.has(id));
    for (const id of fresh) reported.add(id);
    if (fresh.length > 0) report(findings, firstRow, fresh, elements, allowed);
  }
  return true;
}

/**
 * The elements that appear more often than allowed. A single copy of an element that was never appended is not a
 * repeat.
 */
function tooOften(list: readonly Json[], elements: Elements, allowed: readonly number[]): number[] {
  return [...elements.countsIn(list)].flatMap(([id, count]) =>
    count > Math.max(1, allowed[id] ?? 0) ? [id] : [],
  );
}

function report(
  findings: Findings,
  row: number,
  repeated: readonly number[],
  elements: Elements,
  allowed: readonly number[],
): void {
  const [first = 0] = repeated;
  const times = Math.max(1, allowed[first] ?? 0);
  const more = repeated.length > 1 ? ` (${counted(repeated.length - 1, 'other element')} also repeated)` : '';
  findings.add(
    'applied-twice',
    [row],
    (read) =>
      `${read} contains ${describeBriefly(elements.get(first))} more than ${times === 1 ? 'once' : `${times} times`}, ` +
      `but only ${times === 1 ? 'one operation' : `${times} operations`} appended it${more}`,
  );
}
