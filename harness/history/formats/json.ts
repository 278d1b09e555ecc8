/**
 * JSON as programs print it: a list of events, or of operations with a begin and an end, alone or inside an object; or
 * such operations one after the other.
 */
import type { Json } from '../../../nodes/kernel/wire.ts';
import { fieldsOf, isObject } from '../../../nodes/kernel/wire.ts';
import { parseExactly } from '../../contract/exactJson.ts';
import { messageOf } from '../../contract/exit.ts';
import { usualReading } from '../columns/events.ts';
import { Growing } from '../columns/growing.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { parseEvent } from '../eventText.ts';
import { HistoryFileError } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import type { Columns, Row } from './columnRoles.ts';
import { withBytesOf } from './fileBytes.ts';
import { readEventRows } from './eventRows.ts';
import { typeColumn, typeOf } from './eventTypes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { appendEvent } from './jsonEvent.ts';
import { withJoinedKeys } from './joinedKeys.ts';
import { jsonObjects, listNames, type JsonPiece } from './jsonObjects.ts';
import { unnesting } from './nestedInput.ts';
import { isRow, readRows } from './rows.ts';
import { withCallsTakenApart } from './wholeCalls.ts';
import { settledFromEitherEnd } from './settledEvents.ts';

/** Reads the objects of a stream; `file` is for messages. O(bytes), and sorting for operations. */
export function readJson(file: string, source: ByteSource, columns?: Columns): HistoryRead {
  const warnings: string[] = [];
  const refuse = (line: number, problem: string): never => {
    throw new HistoryFileError(file, line, problem);
  };
  const pieces = jsonObjects(source, refuse, (line) =>
    warnings.push(`${file}:${line}: the file is truncated; its incomplete last entry was ignored`),
  );
  const parsed = (piece: JsonPiece, parse: (text: string) => Json): Json => parsedPiece(file, piece, parse);
  const first = pieces.next();
  if (first.done) return { history: new HistoryBuilder().build(), warnings };
  function* all(piece: JsonPiece): Generator<JsonPiece> {
    yield piece;
    yield* pieces;
  }
  const rows = (): Iterable<Row> =>
    withJoinedKeys(withCallsTakenApart(file, rowsOfPieces(file, all(first.value)), columns), columns);
  const event = parsed(first.value, parseEvent);
  if (!isEvent(event) || (columns !== undefined && !isSurelyEvent(event, columns))) {
    const read = readRows(file, rows(), columns);
    return { ...read, warnings: [...warnings, ...read.warnings] };
  }
  const isOwn = hasOwnNames(event);
  const type = isOwn ? 'type' : typeColumn(fieldsOf(parsed(first.value, parseExactly)));
  if (type !== undefined && !(isOwn && columns === undefined)) {
    const read = readEventRows(file, rows(), type, columns);
    return { ...read, warnings: [...warnings, ...read.warnings] };
  }
  const builder = new HistoryBuilder();
  const lines = new Growing(Int32Array);
  for (const piece of all(first.value)) {
    const shown = piece.text.length > 120 ? `'${piece.text.slice(0, 120)}…'` : `'${piece.text}'`;
    appendEvent(builder, parsed(piece, parseEvent), (problem) => refuse(piece.line, problem), shown);
    lines.push(piece.line);
  }
  return settledFromEitherEnd(file, builder.build(), (index) => lines.at(index) ?? 1, warnings);
}

function parsedPiece(file: string, piece: JsonPiece, parse: (text: string) => Json): Json {
  try {
    return parse(piece.text);
  } catch (error) {
    const problem = `expected JSON: ${messageOf(error)}; found '${piece.text.slice(0, 80)}'`;
    throw new HistoryFileError(file, piece.line, problem);
  }
}

function* rowsOfPieces(file: string, pieces: Iterable<JsonPiece>): Generator<Row, undefined> {
  const unnested = unnesting();
  for (const piece of pieces)
    yield { line: piece.line, fields: unnested(fieldsOf(parsedPiece(file, piece, parseExactly))) };
}

/** What stands in the objects of a stream. */
export function rowsOfJson(file: string, source: ByteSource): Iterable<Row> {
  const refuse = (line: number, problem: string): never => {
    throw new HistoryFileError(file, line, problem);
  };
  const pieces = jsonObjects(source, refuse, () => undefined);
  return withCallsTakenApart(file, rowsOfPieces(file, pieces));
}

/** The same where somebody says which member is what: without a type it is an operation, and so it is with two times. */
function isSurelyEvent(value: Json, { start, end }: Columns): boolean {
  return (
    (start === undefined || end === undefined) &&
    (hasOwnNames(value) || typeColumn(fieldsOf(value)) !== undefined)
  );
}

function isEvent(value: Json): boolean {
  if (!isObject(value)) return false;
  return (typeColumn(value) !== undefined || Object.hasOwn(value, 'process')) && !isRow(value);
}

/** Whether an event has its parts under the names of history.jsonl, and a number for its process. */
function hasOwnNames(event: Json): boolean {
  const { process: client, type, f } = fieldsOf(event);
  const isNumber = typeof client === 'number' || client === 'nemesis' || client === undefined;
  return isNumber && typeOf(type) !== undefined && f !== undefined;
}

/** Whether the first object of a file, as far as it can be seen, is for this reader, and no line of a history.jsonl. */
function beginsWithOther(head: string): boolean {
  const [line = ''] = head.trimStart().split('\n');
  try {
    const first = JSON.parse(line) as Json;
    const isInvocation = typeColumn(fieldsOf(first)) !== undefined;
    return isRow(first) || (isInvocation && !hasOwnNames(first));
  } catch {
    return false;
  }
}

const list = new RegExp(`"(?:${[...listNames].join('|')})"\\s*:\\s*\\[\\s*\\{\\s*"`);

export const json: HistoryFormat = {
  name: 'json',
  meaning:
    'a JSON array of events, or of operations: {"process":0,"f":"read","key":"x","output":1,"start":5,"end":9}',
  readings: [{ of: 'operations', reading: usualReading }],
  recognises: (_, head) =>
    /^\s*(?:\[\s*\{\s*"|\{\s*\n)/.test(head) ||
    (/^\s*\{/.test(head) && (list.test(head) || beginsWithOther(head))),
  read: (file, onBytes, columns) => withBytesOf(file, (source) => readJson(file, source, columns), onBytes),
  rows: rowsOfJson,
};
