/**
 * Reads logs in which each operation follows the time and level, either as JSON:
 *
 *     2024-05-03 10:00:00.125 INFO  {"process":0,"type":"invoke","f":"write","value":1}
 *
 * or as name=value pairs, as many loggers print them:
 *
 *     time=2024-05-03T10:00:00.125Z level=INFO process=0 type=invoke f=write value=1
 *
 * Other lines are skipped, as are objects without an operation or a process.
 */
import { fieldsOf, type Json } from '../../base/json.ts';
import { TooDeep } from '../../text/exactJson.ts';
import { defaultReading } from '../columns/events.ts';
import { rejecting } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import type { Mapping } from '../tables/mapping.ts';
import { columnsOf, rolesIn } from '../tables/roles.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { readJson, rowsOfJson } from './json.ts';
import { linesOf, notUtf8, sourceOfTexts } from './lines.ts';
import { valueOfCell } from '../tables/cells.ts';
import { skippedOperation, Unchecked } from './unchecked.ts';

/** Reads the operations of a log. `file` is used in messages. O(bytes). */
export function readJsonLog(file: string, source: ByteSource, mapping?: Mapping): HistoryRead {
  const unchecked = new Unchecked();
  return readJson(file, operationsIn(file, source, unchecked), mapping, unchecked);
}

/** The operations as JSON, each on its original line. */
function operationsIn(file: string, source: ByteSource, unchecked?: Unchecked): ByteSource {
  const reject = rejecting(file);
  const lines = linesOf(source, reject);
  /**
   * The prefix of the first operation. A line with this prefix but invalid JSON is corrupt and must not be skipped.
   */
  let prefix: string | undefined;
  return sourceOfTexts(() => {
    const next = lines.next();
    if (next.done) return '';
    const { text } = next.value;
    const corrupt = prefix !== undefined && text.includes(prefix) ? text.slice(text.indexOf(prefix)) : '';
    const operation = operationOf(text) || corrupt;
    prefix ??= /^\{"[^"]*"/.exec(operation)?.[0];
    if (operation === '' && resemblesOperation(text))
      unchecked?.addOperation(skippedOperation, next.value.number);
    if (operation !== '' && next.value.isBroken) reject(next.value.number, notUtf8);
    return `${operation}\n`;
  });
}

const pair = /(?:^|\s)([A-Za-z][\w.-]*)=("(?:[^"\\]|\\.)*"|\S*)/g;

/** Whether a line has a field for an operation's name, and one for its process, key or value. */
function resemblesOperation(line: string): boolean {
  const names = [...line.matchAll(/"(\w{1,40})"\s?:|(?:^|\s)(\w{1,40})=/g)].map(
    ([, one, other]) => one ?? other ?? '',
  );
  if (names.length < 2) return false;
  const { f, process, key, value } = columnsOf(names);
  return f !== undefined && (process ?? key ?? value) !== undefined;
}

/** The operation in a line, as JSON, or '' if there is none. */
function operationOf(line: string): string {
  const at = line.indexOf('{"');
  if (at !== -1 && !line.trimEnd().endsWith('}')) return '';
  try {
    const text = at === -1 ? textOfPairs(line) : line.slice(at);
    const { f, process } = rolesIn(fieldsOf(JSON.parse(text) as Json));
    return f !== undefined && process !== undefined ? text : '';
  } catch (error) {
    if (error instanceof TooDeep) throw error;
    return '';
  }
}

function textOfPairs(line: string): string {
  const pairs = [...line.matchAll(pair)].map(
    ([, name = '', value = '']) => [name, valueOfCell(value)] as const,
  );
  return JSON.stringify(Object.fromEntries(pairs));
}

/** The last line of a file's head may end inside a long value. Returns it without its first collection and what follows. */
function withoutCutValue(head: string): string {
  const line = head.slice(head.lastIndexOf('\n') + 1);
  return line.replace(/,\s*"\w+"\s*:\s*[[{].*/, '}');
}

export const jsonLog: HistoryFormat = {
  name: 'json-log',
  meaning:
    'log lines that end in an event: INFO ' +
    '{"process":0,"type":"invoke","f":"read"} or process=0 type=invoke f=read',
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (_, head) =>
    !/^\s*[[({]|\bjepsen\b/.test(head) &&
    [...head.split('\n'), withoutCutValue(head)].some((line) => operationOf(line) !== ''),
  read: (file, onBytes, mapping) =>
    withBytesOf(file, (source) => readJsonLog(file, source, mapping), onBytes),
  rows: (file, source, ...rest) => rowsOfJson(file, operationsIn(file, source, rest[0]), ...rest),
};
