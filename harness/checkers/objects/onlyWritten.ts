/**
 * Every value that is read must have been written. This holds in every consistency model: a value comes from an
 * operation that was invoked before the read completed and that did not definitely fail (Adya's G1a, aborted read).
 * The check covers each element of a list, and the value or each sibling (`{values}`) of a register.
 */
import { message } from '../../contract/messages/index.ts';
import { storedData } from '../evidence.ts';
import { explainUnwritten } from '../explain.ts';
import type { History } from '../../history/columns/history.ts';
import type { Json } from '../../base/json.ts';
import { failOutcome, never } from '../../history/columns/operations.ts';
import { append } from '../../specs/kv.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesOf, initialId, mismatchAccess, noValue, updateAccess, type Accesses } from '../accesses.ts';
import type { Budget, Checker } from '../checker.ts';
import { budgetUsedUp, notAccesses } from '../conclude.ts';
import { Writers } from '../writers.ts';
import { siblingIds } from './responseNames.ts';
import { readGroupsOf, describeBriefly } from './responses.ts';
import { Elements } from './elements.ts';
import type { Findings } from './findings.ts';
import { elementsRead } from './listReads.ts';
import { objectChecker } from './objectChecker.ts';
import { rowsByKey } from './rows.ts';

export interface OnlyWrittenOptions {
  /** The value of every key before the first operation. */
  readonly initial?: Json;
}

/** Checks registers and append-only lists. O(values read and written). */
export function onlyWritten(spec: SequentialSpec, options: OnlyWrittenOptions = {}): Checker {
  const { initial } = options;
  const isList = spec.name === append.name;
  return objectChecker(
    {
      name: 'only-written',
      evidence: storedData,
      meaning: message('checks-only-written'),
      ...(isList && { requires: spec }),
    },
    (history, findings, budget) => {
      if (isList) {
        for (const rows of rowsByKey(history, spec))
          if (!checkList(history, rows, budget, initial ?? null, findings))
            findings.markUnknown(budgetUsedUp);
      } else {
        const accesses = accessesOf(history, spec);
        if (!accesses) return notAccesses;
        checkValues(accesses, initialId(history, spec, initial), findings);
      }
      return { invented: findings.count('invented-value'), abortedReads: findings.count('aborted-read') };
    },
  );
}

function checkValues(accesses: Accesses, initial: number, findings: Findings): void {
  const { history, length, kind, key, keyCount, seen, start, end, row } = accesses;
  const writers = new Writers(accesses);
  const reported = new Set<number>();
  for (let at = 0; at < length; at++) {
    const value = seen[at] ?? noValue;
    // An update without a response may not have seen the value it expected.
    const isUnsure = kind[at] === mismatchAccess || (kind[at] === updateAccess && end[at] === never);
    if (value === noValue || value === initial || isUnsure) continue;
    const isWritten = (id: number): boolean =>
      (start[writers.firstOf(key[at] ?? 0, id)] ?? never) < (end[at] ?? never);
    if (isWritten(value)) continue;
    for (const one of siblingIds(history, value)) {
      const name = one * keyCount + (key[at] ?? 0);
      if (isWritten(one) || reported.has(name)) continue;
      reported.add(name);
      report(history, findings, row[at] ?? 0, one);
    }
  }
}

/** Returns false if the budget runs out. */
function checkList(
  history: History,
  rows: Int32Array,
  budget: Budget,
  initial: Json,
  findings: Findings,
): boolean {
  const { operations, events } = history;
  const { f, outcome, input, start, end } = operations;
  const append = events.fNames.find('append');
  const elements = new Elements();
  /** Per element: when its first append was invoked. */
  const appendedFrom: number[] = [];
  for (const element of elementsRead(initial)) appendedFrom[elements.idOf(element)] = -1;
  for (const row of rows) {
    if (f[row] !== append || outcome[row] === failOutcome) continue;
    const id = elements.idOf(events.values.get(input[row] ?? 0));
    appendedFrom[id] ??= start[row] ?? 0;
  }

  const reported = new Set<number>();
  for (const { id: output, firstRow } of readGroupsOf(history, rows, false).reverse()) {
    const list = elementsRead(events.values.get(output));
    if (!budget.spend(list.length + 1)) return false;
    for (const element of list) {
      const id = elements.idOf(element);
      if ((appendedFrom[id] ?? never) < (end[firstRow] ?? 0) || reported.has(id)) continue;
      reported.add(id);
      report(history, findings, firstRow, events.values.idOf(element));
    }
  }
  return true;
}

function report(history: History, findings: Findings, read: number, value: number): void {
  const { words, rows } = explainUnwritten(history, read, value);
  const shown = describeBriefly(history.events.values.get(value));
  findings.add(
    rows.length === 0 ? 'invented-value' : 'aborted-read',
    [read, ...rows],
    (reader) => `${reader} saw ${shown}, but ${words}`,
  );
}
