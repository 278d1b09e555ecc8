/**
 * Traces every element of one set: which operation added it, when it became known, and the last reads that contained
 * it and that missed it.
 *
 * Reads are scanned from last to first, with identical responses grouped. The first read to contain an element is
 * then its last sighting, and the first read to lack it is its last miss. The set of elements that no read has missed
 * yet only shrinks, so finding the misses costs no more than listing the reads' elements.
 */
import type { History } from '../../history/columns/history.ts';
import { falseId, nullId, trueId } from '../../history/columns/interner.ts';
import { failOutcome, never, okOutcome } from '../../history/columns/operations.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp } from '../undecided.ts';
import { answersOf, listAnswered, notAList } from './answers.ts';
import { Elements } from './elements.ts';
import { noRow } from './rows.ts';
import { Sightings } from './sightings.ts';
import { silentNodes } from './silence.ts';
import { lastWholeReads } from './quiescence.ts';
import type { Fates } from './fates.ts';

/**
 * The fates of the elements of the set with these rows, or the reason they cannot be determined. O(elements listed).
 */
export function elementFates(
  history: History,
  rows: Int32Array,
  spec: SequentialSpec,
  budget: Budget,
  initial: Json,
): Fates | string {
  const elements = new Elements();
  const named = numbersNamed(history, rows, elements, initial);

  const isAllHeard = silentNodes(history, rows, spec).length === 0;
  const fates = emptyFates(elements, isAllHeard ? lastWholeReads(history, rows, spec) : []);
  for (let id = 0; id < named.initial; id++) {
    fates.addedFrom[id] = fates.ackedAt[id] = -1;
    fates.adds[id] = 1;
  }
  const sightings = new Sightings(history, fates);
  takeUpdates(history, rows, named.ids, fates, sightings);
  const trouble =
    takeAnswers(history, rows, budget, fates, sightings) ??
    takeFinalReads(history, budget, fates) ??
    takeLookups(history, rows, named.ids, fates, sightings);
  if (trouble !== undefined) return trouble;
  takeRemoves(history, rows, named.ids, fates, sightings);
  return fates;
}

/** The element id of each row (0 for reads), and the number of initial elements, which get the lowest ids. */
function numbersNamed(
  { operations, events }: History,
  rows: Int32Array,
  elements: Elements,
  initial: Json,
): { readonly ids: Int32Array; readonly initial: number } {
  for (const element of listAnswered(initial) ?? []) elements.idOf(element);
  const count = elements.size;
  const read = events.fNames.find('read');
  const ids = new Int32Array(rows.length);
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at] ?? 0;
    if (operations.f[row] !== read) ids[at] = elements.idOf(events.values.get(operations.input[row] ?? 0));
  }
  return { ids, initial: count };
}

function emptyFates(elements: Elements, lastFinalRows: readonly number[]): Fates {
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
    firstShownRow: column(noRow),
    lastShownRow: column(noRow),
    lastMissedRow: column(noRow),
    lastFinalRows,
    shownFinally: column(0),
    strangers: [],
    listedTwiceRow: column(noRow),
  };
}

function takeUpdates(
  { operations, events }: History,
  rows: Int32Array,
  ids: Int32Array,
  fates: Fates,
  sightings: Sightings,
): void {
  const add = events.fNames.find('add');
  const remove = events.fNames.find('remove');
  const { addRow, adds, addedFrom, failedRow, ackedAt, ackedRow, removeRow } = fates;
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
    sightings.note(id, row);
  }
}

/** Records which elements the reads contain and miss. Returns a reason if the reads cannot be checked. */
function takeAnswers(
  history: History,
  rows: Int32Array,
  budget: Budget,
  fates: Fates,
  sightings: Sightings,
): string | undefined {
  const { elements, length, lastShownRow, lastMissedRow, strangers, listedTwiceRow } = fates;
  /** The elements that all reads scanned so far contain. */
  const shownByAll = Int32Array.from({ length }, (_, id) => id);
  let shownCount = length;
  const stamp = new Int32Array(length);
  let turn = 0;
  for (const answer of answersOf(history, rows, sightings.matter)) {
    const list = listAnswered(history.events.values.get(answer.id));
    if (list === undefined) return notAList(history, answer.lastRow);
    if (!budget.spend(list.length + 1)) return budgetUsedUp;
    turn++;
    for (const element of list) {
      const id = elements.idOf(element);
      if (id >= length) strangers[id - length] = answer.firstRow;
      else if (stamp[id] === turn) listedTwiceRow[id] = answer.firstRow;
      else {
        stamp[id] = turn;
        if (lastShownRow[id] === noRow) lastShownRow[id] = answer.lastRow;
        sightings.show(id, answer);
      }
    }
    let kept = 0;
    for (let at = 0; at < shownCount; at++) {
      const id = shownByAll[at] ?? 0;
      if (stamp[id] === turn) shownByAll[kept++] = id;
      else lastMissedRow[id] = answer.lastRow;
    }
    shownCount = kept;
  }
  return undefined;
}

/** Counts how many of the last final reads contain each element. */
function takeFinalReads(history: History, budget: Budget, fates: Fates): string | undefined {
  const { elements, length, lastFinalRows, shownFinally } = fates;
  for (const row of lastFinalRows) {
    const list = listAnswered(history.events.values.get(history.operations.output[row] ?? 0)) ?? [];
    if (!budget.spend(list.length)) return budgetUsedUp;
    for (const id of new Set(list.map((element) => elements.idOf(element))))
      if (id < length) shownFinally[id] = (shownFinally[id] ?? 0) + 1;
  }
  return undefined;
}

/** Records the results of `contains`. */
function takeLookups(
  { operations, events }: History,
  rows: Int32Array,
  ids: Int32Array,
  { lastShownRow, lastMissedRow }: Fates,
  sightings: Sightings,
): string | undefined {
  const contains = events.fNames.find('contains');
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at] ?? 0;
    const id = ids[at] ?? 0;
    if (operations.f[row] !== contains || operations.outcome[row] !== okOutcome) continue;
    const output = operations.output[row] ?? nullId;
    if (output === trueId) {
      lastShownRow[id] = Math.max(lastShownRow[id] ?? noRow, row);
      sightings.show(id, { id: output, firstRow: row, lastRow: row });
    } else if (output === falseId) lastMissedRow[id] = Math.max(lastMissedRow[id] ?? noRow, row);
    else return 'a contains operation returned neither true nor false';
  }
  return undefined;
}

/**
 * Records the removes that certainly found their element: their node had already returned it or acknowledged its add.
 * At another node the element may not have arrived yet, and removing an absent element has no effect.
 */
function takeRemoves(
  history: History,
  rows: Int32Array,
  ids: Int32Array,
  { removedRow, addedFrom }: Fates,
  sightings: Sightings,
): void {
  const { operations, events } = history;
  const remove = events.fNames.find('remove');
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at] ?? 0;
    const id = ids[at] ?? 0;
    if (operations.f[row] !== remove || operations.outcome[row] !== okOutcome) continue;
    const isInitial = addedFrom[id] === -1;
    if (!isInitial && sightings.firstAt(id, row) >= (operations.start[row] ?? 0)) continue;
    const known = removedRow[id] ?? noRow;
    if (known === noRow || (operations.end[row] ?? never) < (operations.end[known] ?? never))
      removedRow[id] = row;
  }
}
