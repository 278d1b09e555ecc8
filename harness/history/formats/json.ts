/** Reads JSON events or operations: in an array, in an array inside an object, or one after another. */
import { fieldsOf, type Json, type JsonObject } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import { parseBounded, parseResponse } from '../../text/exactJson.ts';
import { messageOf } from '../../contract/exit.ts';
import { defaultReading } from '../columns/events.ts';
import { GrowableArray } from '../columns/growing.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { parseEvent } from '../eventText.ts';
import { HistoryFileError, rejecting } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead, RowsOf } from './format.ts';
import { renumberedWarning } from './constantIndex.ts';
import { appendEvent, countIgnoredFields, excerpt } from './jsonEvent.ts';
import { withinNesting } from './nesting.ts';
import { jsonObjects, listNames, type ObjectText } from './jsonObjects.ts';
import { isPorcupineCall, porcupineOperations } from './porcupineEvents.ts';
import { isTransaction } from './transactions.ts';
import { pairedInEitherOrder } from './pairedEvents.ts';
import { describesTable, type Mapping } from '../tables/mapping.ts';
import { flattened } from '../tables/nested.ts';
import { readTable } from '../tables/readTable.ts';
import { rolesIn } from '../tables/roles.ts';
import { invocationField, typeOf } from '../tables/statuses.ts';
import { Table, type Row } from '../tables/table.ts';
import { Unchecked } from './unchecked.ts';

/** Reads the objects of a stream. `file` is used in messages. O(bytes), plus sorting if they are operations. */
export function readJson(
  file: string,
  source: ByteSource,
  mapping?: Mapping,
  unchecked = new Unchecked(),
): HistoryRead {
  const read = readObjects(file, source, mapping, unchecked);
  return { ...read, ...unchecked.skipped(file), warnings: [...read.warnings, ...unchecked.warnings(file)] };
}

function readObjects(
  file: string,
  source: ByteSource,
  mapping: Mapping | undefined,
  unchecked: Unchecked,
): HistoryRead {
  const warnings: string[] = [];
  let onTruncated = warnOfTruncation(file, warnings);
  const pieces = jsonObjects(file, source, (line) => onTruncated(line), unchecked);
  const first = pieces.next();
  if (first.done) return { history: new HistoryBuilder().build(), warnings };
  const all = startingWith(first.value, pieces);
  const fields = fieldsOf(parseObject(file, first.value, parseEvent));
  if (
    describesTable(mapping) ||
    isPorcupineCall(fields) ||
    isTableRow(fields) ||
    !('process' in fields || invocationField(fields))
  ) {
    onTruncated = skipsOperation(unchecked);
    const read = readTable(Table.of(file, rowsOfObjects(file, all, unchecked, mapping)), mapping);
    return { ...read, warnings: [...warnings, ...read.warnings] };
  }
  return readEvents(file, all, warnings, unchecked);
}

function warnOfTruncation(file: string, warnings: string[]): (line: number) => void {
  return (line) =>
    warnings.push(`${file}:${line}: the file is truncated; its incomplete last entry was ignored`);
}

/** Events that end early are still a history. A row is a whole operation, such as the write that explains an earlier read. */
function skipsOperation(unchecked: Unchecked | undefined): (line: number) => void {
  return (line) => unchecked?.addOperation('the incomplete last entry', line);
}

function* startingWith<T>(first: T, rest: Iterable<T>): Generator<T> {
  yield first;
  yield* rest;
}

/** `warnings` may still grow while the pieces are read. */
function readEvents(
  file: string,
  pieces: Iterable<ObjectText>,
  warnings: string[],
  unchecked: Unchecked,
): HistoryRead {
  const builder = new HistoryBuilder();
  const lines = new GrowableArray(Int32Array);
  let firstIndex: Json | undefined;
  let lastIndex = -1;
  let isConstant = true;
  let isRenumbered = false;
  for (const piece of pieces) {
    let event = parseObject(file, piece, parseEvent);
    const { index = null } = fieldsOf(event);
    // Jepsen's indices have gaps once a history has been filtered, and some libraries never set them.
    if (builder.length === 0) firstIndex = index;
    isConstant &&= index === firstIndex;
    if (typeof index === 'number' ? isConstant || index > lastIndex : isConstant && index !== null) {
      lastIndex = Number(index);
      isRenumbered ||= index !== builder.length;
      event = { ...fieldsOf(event), index: builder.length };
    }
    appendEvent(builder, event, (problem) => rejecting(file)(piece.line, problem), excerpt(piece.text));
    countIgnoredFields(event, unchecked, piece.line);
    lines.push(piece.line);
  }
  if (isRenumbered) warnings.push(renumberedWarning(file));
  const read = pairedInEitherOrder(file, builder.build(), (index) => lines.at(index) ?? 1, warnings);
  return { ...read, lifetime: unchecked.lifetime };
}

function parseObject(file: string, piece: ObjectText, parse: (text: string) => Json): Json {
  try {
    return withinNesting(file, piece.line, () => parse(piece.text));
  } catch (error) {
    if (error instanceof HistoryFileError) throw error;
    const problem = `expected JSON: ${messageOf(error)}; found '${piece.text.slice(0, 80)}'`;
    throw new HistoryFileError(file, piece.line, problem);
  }
}

function* parsed(file: string, pieces: Iterable<ObjectText>): Generator<Row<JsonObject>> {
  for (const piece of pieces)
    yield { line: piece.line, fields: fieldsOf(parseObject(file, piece, parseBounded)) };
}

/** The objects of a format whose fixed shape has no duplicate names. Adds to `warnings` if the file is truncated. */
export function* objectsOfJson(
  file: string,
  source: ByteSource,
  warnings: string[],
): Iterable<Row<JsonObject>> {
  for (const piece of jsonObjects(file, source, warnOfTruncation(file, warnings)))
    yield { line: piece.line, fields: fieldsOf(parseObject(file, piece, parseResponse)) };
}

function* rowsOfObjects(
  file: string,
  pieces: Iterable<ObjectText>,
  unchecked?: Unchecked,
  mapping?: Mapping,
): Generator<Row> {
  const objects = parsed(file, pieces);
  const first = objects.next();
  if (first.done) return;
  const all = startingWith(first.value, objects);
  for (const { line, fields } of isPorcupineCall(first.value.fields) ? porcupineOperations(file, all) : all)
    yield {
      line,
      fields: flattened(fields, (name, value) => unchecked?.addField(name, value, line), mapping?.columns),
    };
}

export const rowsOfJson: RowsOf = (file, source, unchecked, mapping) => {
  const pieces = jsonObjects(file, source, skipsOperation(unchecked), unchecked);
  return rowsOfObjects(file, pieces, unchecked, mapping);
};

/** Whether an event has the fields of history.jsonl, and a numeric process. */
function hasNativeFields({ process: client, type, f, value = null }: JsonObject): boolean {
  const isNumber = typeof client === 'number' || client === 'nemesis' || client === undefined;
  return isNumber && typeOf(type) !== undefined && (f !== undefined || isTransaction(value));
}

/** Whether an object needs a mapping: it is a whole operation, or an invocation with other field names. */
function isTableRow(fields: JsonObject): boolean {
  if (invocationField(fields) !== undefined) return !hasNativeFields(fields);
  const { start, end, process, f } = rolesIn(fields);
  if (start !== undefined && end !== undefined) return true;
  return process !== undefined && f !== undefined && typeOf(fields['type']) === undefined;
}

function startsWithTableRow(head: string): boolean {
  const [line = ''] = head.trimStart().split('\n');
  const fields = fieldsOf(orElse(() => JSON.parse(line) as Json, null));
  return isPorcupineCall(fields) || isTableRow(fields);
}

const list = new RegExp(`"(?:${[...listNames].join('|')})"\\s*:\\s*\\[\\s*\\{\\s*"`);

export const json: HistoryFormat = {
  name: 'json',
  meaning:
    'a JSON array of events, or of operations: {"process":0,"f":"read","key":"x","output":1,"start":5,"end":9}',
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (_, head) =>
    /^\s*(?:\[\s*\{\s*"|\{\s*\n)/.test(head) ||
    (/^\s*\{/.test(head) && (list.test(head) || startsWithTableRow(head))),
  read: (file, onBytes, mapping) => withBytesOf(file, (source) => readJson(file, source, mapping), onBytes),
  rows: rowsOfJson,
};
