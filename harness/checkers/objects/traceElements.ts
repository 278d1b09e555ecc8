/**
 * Traces every element of one set: which operation added it, when it became known, and the last reads that contained
 * it and that missed it.
 *
 * Reads are scanned from last to first, with identical responses grouped. The first read to contain an element is
 * then its last sighting, and the first read to lack it is its last miss. The set of elements that no read has missed
 * yet only shrinks, so finding the misses costs no more than listing the reads' elements.
 */
import type { Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { falseId, nullId, trueId } from '../../history/columns/interner.ts';
import { failOutcome, never, okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../base/json.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp } from '../conclude.ts';
import { readGroupsOf, asList, notAList } from './responses.ts';
import { Elements } from './elements.ts';
import { noRow } from './rows.ts';
import { FirstSeen } from './firstSeen.ts';
import { silentNodes } from './silence.ts';
import { lastWholeReads } from './quiescence.ts';
import type { ElementFacts } from './elementFacts.ts';

/**
 * The fates of the elements of the set with these rows, or the reason they cannot be determined. O(elements listed).
 */
export function traceElements(
  history: History,
  rows: Int32Array,
  spec: SequentialSpec,
  budget: Budget,
  initial: Json,
): ElementFacts | Phrase {
  const elements = new Elements();
  const numbering = elementIdsOf(history, rows, elements, initial);

  const allResponded = silentNodes(history, rows, spec).length === 0;
  const facts = emptyFacts(elements, allResponded ? lastWholeReads(history, rows, spec) : []);
  for (let id = 0; id < numbering.initial; id++) {
    facts.addedFrom[id] = facts.ackedAt[id] = -1;
    facts.adds[id] = 1;
  }
  const firstSeen = new FirstSeen(history, facts);
  recordUpdates(history, rows, numbering.ids, facts, firstSeen);
  const reason =
    recordReads(history, rows, budget, facts, firstSeen) ??
    recordFinalReads(history, budget, facts) ??
    recordLookups(history, rows, numbering.ids, facts, firstSeen);
  if (reason !== undefined) return reason;
  recordRemoves(history, rows, numbering.ids, facts, firstSeen);
  return facts;
}

/** The element id of each row (0 for reads), and the number of initial elements, which get the lowest ids. */
function elementIdsOf(
  { operations, events }: History,
  rows: Int32Array,
  elements: Elements,
  initial: Json,
): { readonly ids: Int32Array; readonly initial: number } {
  for (const element of asList(initial) ?? []) elements.idOf(element);
  const count = elements.size;
  const read = events.fNames.find('read');
  const ids = new Int32Array(rows.length);
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at] ?? 0;
    if (operations.f[row] !== read) ids[at] = elements.idOf(events.values.get(operations.input[row] ?? 0));
  }
  return { ids, initial: count };
}

function emptyFacts(elements: Elements, lastFinalRows: readonly number[]): ElementFacts {
  const length = elements.size;
  const column = (value: number): Int32Array => new Int32Array(length).fill(value);
  return {
    elements,
    length,
    addRow: column(noRow),
    adds: column(0),
    addedFrom: column(never),
    failedRow: column(noRow),
    ackedAt: column(never),
    ackedRow: column(noRow),
    removeRow: column(noRow),
    removedRow: column(noRow),
    firstSeenRow: column(noRow),
    lastSeenRow: column(noRow),
    lastMissedRow: column(noRow),
    lastFinalRows,
    finalReadCount: column(0),
    strangers: [],
    listedTwiceRow: column(noRow),
  };
}

function recordUpdates(
  { operations, events }: History,
  rows: Int32Array,
  ids: Int32Array,
  facts: ElementFacts,
  firstSeen: FirstSeen,
): void {
  const add = events.fNames.find('add');
  const remove = events.fNames.find('remove');
  const { addRow, adds, addedFrom, failedRow, ackedAt, ackedRow, removeRow } = facts;
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at] ?? 0;
    const id = ids[at] ?? 0;
    const failed = operations.outcome[row] === failOutcome;
    if (operations.f[row] === remove && !failed) removeRow[id] = row;
    if (operations.f[row] !== add) continue;
    if (failed) {
      if (failedRow[id] === noRow) failedRow[id] = row;
      continue;
    }
    adds[id] = (adds[id] ?? 0) + 1;
    if (addRow[id] === noRow) addRow[id] = row;
    addedFrom[id] = Math.min(addedFrom[id] ?? never, operations.start[row] ?? 0);
    if (operations.outcome[row] !== okOutcome) continue;
    const end = operations.end[row] ?? never;
    if (end < (ackedAt[id] ?? never)) {
      ackedAt[id] = end;
      ackedRow[id] = row;
    }
    firstSeen.note(id, row);
  }
}

/** Records which elements the reads contain and miss. Returns a reason if the reads cannot be checked. */
function recordReads(
  history: History,
  rows: Int32Array,
  budget: Budget,
  facts: ElementFacts,
  firstSeen: FirstSeen,
): Phrase | undefined {
  const { elements, length, lastSeenRow, lastMissedRow, strangers, listedTwiceRow } = facts;
  /** The elements that all reads scanned so far contain. */
  const shownByAll = Int32Array.from({ length }, (_, id) => id);
  let shownCount = length;
  const stamp = new Int32Array(length);
  let generation = 0;
  for (const group of readGroupsOf(history, rows, firstSeen.isPerNode)) {
    const list = asList(history.events.values.get(group.id));
    if (list === undefined) return notAList(history, group.lastRow);
    if (!budget.spend(list.length + 1)) return budgetUsedUp;
    generation++;
    for (const element of list) {
      const id = elements.idOf(element);
      if (id >= length) strangers[id - length] = group.firstRow;
      else if (stamp[id] === generation) listedTwiceRow[id] = group.firstRow;
      else {
        stamp[id] = generation;
        if (lastSeenRow[id] === noRow) lastSeenRow[id] = group.lastRow;
        firstSeen.show(id, group);
      }
    }
    let kept = 0;
    for (let at = 0; at < shownCount; at++) {
      const id = shownByAll[at] ?? 0;
      if (stamp[id] === generation) shownByAll[kept++] = id;
      else lastMissedRow[id] = group.lastRow;
    }
    shownCount = kept;
  }
  return undefined;
}

/** Counts how many of the last final reads contain each element. */
function recordFinalReads(history: History, budget: Budget, facts: ElementFacts): Phrase | undefined {
  const { elements, length, lastFinalRows, finalReadCount } = facts;
  for (const row of lastFinalRows) {
    const list = asList(history.events.values.get(history.operations.output[row] ?? 0)) ?? [];
    if (!budget.spend(list.length)) return budgetUsedUp;
    for (const id of new Set(list.map((element) => elements.idOf(element))))
      if (id < length) finalReadCount[id] = (finalReadCount[id] ?? 0) + 1;
  }
  return undefined;
}

/** Records the results of `contains`. */
function recordLookups(
  { operations, events }: History,
  rows: Int32Array,
  ids: Int32Array,
  { lastSeenRow, lastMissedRow }: ElementFacts,
  firstSeen: FirstSeen,
): Phrase | undefined {
  const contains = events.fNames.find('contains');
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at] ?? 0;
    const id = ids[at] ?? 0;
    if (operations.f[row] !== contains || operations.outcome[row] !== okOutcome) continue;
    const output = operations.output[row] ?? nullId;
    if (output === trueId) {
      lastSeenRow[id] = Math.max(lastSeenRow[id] ?? noRow, row);
      firstSeen.show(id, { id: output, firstRow: row, lastRow: row });
    } else if (output === falseId) lastMissedRow[id] = Math.max(lastMissedRow[id] ?? noRow, row);
    else return 'a contains operation returned neither true nor false';
  }
  return undefined;
}

/**
 * Records the removes that certainly found their element: their node had already returned it or acknowledged its add.
 * At another node the element may not have arrived yet, and removing an absent element has no effect.
 */
function recordRemoves(
  history: History,
  rows: Int32Array,
  ids: Int32Array,
  { removedRow, addedFrom }: ElementFacts,
  firstSeen: FirstSeen,
): void {
  const { operations, events } = history;
  const remove = events.fNames.find('remove');
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at] ?? 0;
    const id = ids[at] ?? 0;
    if (operations.f[row] !== remove || operations.outcome[row] !== okOutcome) continue;
    const isInitial = addedFrom[id] === -1;
    if (!isInitial && firstSeen.firstAt(id, row) >= (operations.start[row] ?? 0)) continue;
    const known = removedRow[id] ?? noRow;
    if (known === noRow || (operations.end[row] ?? never) < (operations.end[known] ?? never))
      removedRow[id] = row;
  }
}
