/** Lost list or set elements: acknowledged, never removed, and absent from every final read. */
import type { Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp } from '../conclude.ts';
import { describeBriefly, asList, notAList } from './responses.ts';
import { Elements } from './elements.ts';
import type { Findings, KeysChecked } from './findings.ts';
import { lastWholeReads, markedFinal, quiescenceOf } from './quiescence.ts';
import { checkEachKey } from './rows.ts';
import { silenceReason, silentNodes } from './silence.ts';

/** Per spec: the operation that adds an element. */
const additions = new Map([
  ['append', 'append'],
  ['set', 'add'],
  ['write-order', 'write'],
]);

/** Whether the spec's elements are added individually and read all at once. */
export function holdsMembers({ name }: SequentialSpec): boolean {
  return additions.has(name);
}

/** Checks every key against the last read at each node. O(operations + elements in final reads). */
export function findLostMembers(
  history: History,
  budget: Budget,
  spec: SequentialSpec,
  findings: Findings,
): KeysChecked {
  return checkEachKey(history, spec, (rows) => checkKey(history, rows, budget, spec, findings));
}

/** Returns whether there was a final read, or the reason the key cannot be checked. */
function checkKey(
  history: History,
  rows: Int32Array,
  budget: Budget,
  spec: SequentialSpec,
  findings: Findings,
): boolean | Phrase {
  const read = history.events.fNames.find('read');
  const marked = markedFinal(history, quiescenceOf(history, rows, spec).finalReads).filter(
    (row) => history.operations.f[row] === read,
  );
  const check = (reads: readonly number[], silent: () => readonly string[]): boolean | Phrase =>
    reportMissing(history, rows, budget, spec, findings, reads, silent);
  if (marked.length === 0)
    return check(lastWholeReads(history, rows, spec), () => silentNodes(history, rows, spec));
  return marked.map((row) => check([row], () => [])).find((result) => result !== true) ?? true;
}

/** Reports the elements that all of the `last` reads miss, unless an unresponsive node may have them. */
function reportMissing(
  history: History,
  rows: Int32Array,
  budget: Budget,
  spec: SequentialSpec,
  findings: Findings,
  last: readonly number[],
  findSilent: () => readonly string[],
): boolean | Phrase {
  const { operations, events } = history;
  const [first, ...rest] = last;
  if (first === undefined) return false;
  const elements = new Elements();
  /** Per element: its highest count in any of the reads. */
  const shown: number[] = [];
  for (const row of last) {
    const list = asList(events.values.get(operations.output[row] ?? 0));
    if (!list) return notAList(history, row);
    if (!budget.spend(list.length)) return budgetUsedUp;
    for (const [id, count] of elements.countsIn(list)) shown[id] = Math.max(shown[id] ?? 0, count);
  }
  const missing = missingAdditions(history, rows, spec, elements, shown);
  const silent = missing.length === 0 ? [] : findSilent();
  if (silent.length > 0) {
    findings.markUnknown(silenceReason(silent));
    return true;
  }
  for (const row of missing)
    findings.add('lost-write', [row, first, ...rest], (added, final, ...others) => {
      const all = others.length === 0 ? '' : `; the final reads at all other nodes also lack it`;
      const name = describeBriefly(events.values.get(operations.input[row] ?? 0));
      return `${added} was acknowledged, but after the last update, ${final} is missing ${name}${all}`;
    });
  return true;
}

/** The acknowledged additions that the reads miss. In a list, each addition needs its own occurrence. */
function missingAdditions(
  { operations, events }: History,
  rows: Int32Array,
  spec: SequentialSpec,
  elements: Elements,
  shown: readonly number[],
): number[] {
  const { f, outcome, input } = operations;
  const remove = events.fNames.find('remove');
  const addition = events.fNames.find(additions.get(spec.name) ?? '');
  const removed = new Set<number>();
  for (const row of rows) if (f[row] === remove && outcome[row] !== failOutcome) removed.add(input[row] ?? 0);
  const left = [...shown];
  return [...rows].filter((row) => {
    if (f[row] !== addition || outcome[row] !== okOutcome || removed.has(input[row] ?? 0)) return false;
    const id = elements.idOf(events.values.get(input[row] ?? 0));
    const count = left[id] ?? 0;
    if (spec.name === 'append') left[id] = count - 1;
    return count <= 0;
  });
}
