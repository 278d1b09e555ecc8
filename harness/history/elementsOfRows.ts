/**
 * Handles sets whose reads return database rows: after adding 0, a read returns `{val: 0, sts: 17}`. One field of
 * each row is the element, and its name varies between tests.
 */
import { isObject, type Json } from '../base/json.ts';
import { nameOfValue } from '../specs/describe.ts';
import { set } from '../specs/set.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { okType } from './columns/events.ts';
import { History } from './columns/history.ts';
import { nullId } from './columns/interner.ts';
import { okOutcome } from './columns/operations.ts';

/**
 * Replaces the rows in a set history with their elements. Returns the history unchanged unless reads return rows and
 * exactly one field can be the element. O(elements read) if there are rows, otherwise O(operations).
 */
export function withElementsOfRows(history: History, spec: SequentialSpec): History {
  if (spec.name !== set.name) return history;
  const field = fieldOfElements(history);
  if (field === undefined) return history;
  const { events } = history;
  const { values } = events;
  const read = events.fNames.find('read');
  const converted = new Map<number, number>([[nullId, nullId]]);
  const value = events.value.map((id, index) => {
    if (events.f[index] !== read || events.type[index] !== okType) return id;
    let known = converted.get(id);
    if (known === undefined)
      converted.set(id, (known = values.idOf(rowsIn(values.get(id)).map((row) => row[field] ?? null))));
    return known;
  });
  return new History({ ...events, value }, history.reading);
}

type Row = Readonly<Record<string, Json>>;

/** The rows in a response, or none if it is not a list of rows. */
function rowsIn(response: Json): readonly Row[] {
  const rows = Array.isArray(response) ? (response as readonly Json[]) : [];
  return rows.every(isObject) ? rows : [];
}

/** The field that consistently holds the added element. Undefined unless there is exactly one. */
function fieldOfElements({ operations, events }: History): string | undefined {
  const { f, outcome, input, output } = operations;
  const { values } = events;
  const [add, read] = [events.fNames.find('add'), events.fNames.find('read')];
  const added = new Set<string>();
  const responseIds = new Set<number>();
  let fields: readonly string[] | undefined;
  for (let row = 0; row < operations.length; row++) {
    const isOk = outcome[row] === okOutcome;
    if (f[row] === read && isOk && output[row] !== nullId) responseIds.add(output[row] ?? nullId);
    if (f[row] !== add) continue;
    const element = values.get(input[row] ?? nullId);
    if (isObject(element)) return undefined;
    const name = nameOfValue(element);
    added.add(name);
    // The response to an add is the best evidence: the field must equal the element every time.
    const stored = isOk ? values.get(output[row] ?? nullId) : null;
    if (isObject(stored))
      fields = (fields ?? Object.keys(stored)).filter((one) => nameOfValue(stored[one] ?? null) === name);
  }
  for (const id of responseIds) {
    const response = values.get(id);
    const rows = rowsIn(response);
    if (rows.length === 0 && (!Array.isArray(response) || response.length > 0)) return undefined;
    for (const row of rows) {
      const known = Object.keys(row).filter((one) => added.has(nameOfValue(row[one] ?? null)));
      // A row with no added value is an anomaly for the checkers to report.
      if (known.length > 0) fields = (fields ?? known).filter((one) => known.includes(one));
    }
  }
  return fields?.length === 1 ? fields[0] : undefined;
}
