/**
 * Porcupine's `[]Event` as JSON. `Kind` is false for a call and true for its return, and `Id` pairs them:
 *
 *     {"ClientId":0,"Kind":false,"Value":{"Op":"put","Key":"x","Value":1},"Id":0}
 *     {"ClientId":0,"Kind":true,"Value":{},"Id":0}
 */
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { HistoryFileError } from '../historyWriter.ts';
import { rolesIn } from '../tables/roles.ts';
import type { Row } from '../tables/table.ts';

/** Lowercases field names and removes underscores, since struct tags may rename them. */
const plainFields = (fields: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name.toLowerCase().replaceAll('_', ''), value]),
  );

const isCall = (kind: Json | undefined): boolean =>
  kind === false || /^call(?:event)?$/i.test(keyText(kind ?? null));

/** Whether the first object of a file is such a call. */
export function isPorcupineCall(fields: JsonObject): boolean {
  const { id, kind, value } = plainFields(fields);
  return id !== undefined && isCall(kind) && isObject(value) && rolesIn(value).f !== undefined;
}

/** Pairs the events into Porcupine operations, using their positions as times. Throws HistoryFileError. O(events). */
export function porcupineOperations(file: string, events: Iterable<Row<JsonObject>>): Row<JsonObject>[] {
  const operations: Row<JsonObject>[] = [];
  /** The index in `operations` of each pending call, by id. */
  const open = new Map<string, number>();
  let time = 0;
  for (const { line, fields } of events) {
    const { id = null, kind, value = null, clientid: client = null } = plainFields(fields);
    const name = keyText(id);
    const at = open.get(name) ?? operations.length;
    const call = operations[at];
    if (isCall(kind) !== (call === undefined)) {
      const problem = call
        ? `two calls in flight have the id ${name}`
        : `no call in flight has the id ${name}`;
      throw new HistoryFileError(file, line, problem);
    }
    if (call === undefined) {
      open.set(name, at);
      operations.push({ line, fields: { client, input: value, call: time++, output: null, return: null } });
    } else {
      open.delete(name);
      operations[at] = { ...call, fields: { ...call.fields, output: value, return: time++ } };
    }
  }
  return operations;
}
