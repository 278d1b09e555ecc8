/** Splits whole calls in one cell, such as `SET x 1` or `read(x) -> 1`, into columns. */
import type { Json } from '../../base/json.ts';
import { keyText, sameValue } from '../../specs/describe.ts';
import { canonicalName } from '../operationNames.ts';
import { isObserver, valueOfCell } from './cells.ts';
import { columnsOf, type Columns } from './roles.ts';
import type { Table } from './table.ts';

interface Call {
  /** The name as written. */
  readonly f: string;
  /** The name that the specs use. */
  readonly word: string;
  readonly args: readonly Json[];
  readonly result: Json | undefined;
}

const bracketed = /^([\p{L}\p{N}_.-]+)\s*\((.*?)\)\s*(?:(?:->|=>|→|==?|:)\s*(.+))?$/su;
const spaced = /^([\p{L}\p{N}_.-]+)\s+((?:"(?:[^"\\]|\\.)*"|[^"])+?)(?:(?:\s(?:->|=>|→|==?)|:)\s(.+))?$/su;
const betweenCommas = /(?:"(?:[^"\\]|\\.)*"|\[[^[\]]*\]|[^,])+/g;
const betweenSpaces = /(?:"(?:[^"\\]|\\.)*"|\[[^[\]]*\]|\S)+/g;
const enclosed = /^(?:"(?:[^"\\]|\\.)*"|'[^']*'|\[.*\]|\{.*\})$/s;
/** `value=1`, `key: x`, `b'x'`, `1;` or `ok 1`: taken literally, it would differ from the same value elsewhere. */
const decorated = /["'`]|^\w+=[^=]|^(?:key|val|value):|:\s|[:;]$|^ok\s/i;

const valueIn = (text: string): Json => valueOfCell(text.replace(/^'([^']*)'$/, '$1'));
const isLockCall = ({ word }: Call): boolean => word === 'acquire' || word === 'release';

function parseCall(cell: Json): Call | undefined {
  if (typeof cell !== 'string') return undefined;
  const bareWord = canonicalName(cell);
  if (bareWord !== undefined) return { f: cell, word: bareWord, args: [], result: undefined };
  const inBrackets = bracketed.exec(cell.trim());
  const [, f = '', list = '', result] = inBrackets ?? spaced.exec(cell.trim()) ?? [];
  const word = canonicalName(f);
  const args = (list.match(inBrackets ? betweenCommas : betweenSpaces) ?? []).map((text) => text.trim());
  if (
    word === undefined ||
    [...args, result ?? ''].some((text) => !enclosed.test(text) && decorated.test(text))
  )
    return undefined;
  return { f, word, args: args.map(valueIn), result: result === undefined ? undefined : valueIn(result) };
}

/** Whether the first argument is a key; undefined if the calls disagree. */
function areKeyed(calls: readonly Call[]): boolean | undefined {
  const counts = new Set(
    calls.filter((call) => isObserver(call.word) || isLockCall(call)).map(({ args }) => args.length),
  );
  if (counts.size === 0) return calls.every(({ word, args }) => args.length > (word === 'cas' ? 2 : 1));
  return counts.size === 1 ? !counts.has(0) : undefined;
}

/** Returns the table unchanged unless every row has a call that can be split. Unsplit calls will match no spec. */
export function withCallsSplit(table: Table, chosen: Columns): Table {
  const columns = columnsOf(table.names, chosen);
  const { f, value = 'input', output = 'output' } = columns;
  if (f === undefined || columns.txn !== undefined) return table;
  const parsed = new Map([...new Set(table.values(f))].map((cell) => [cell, parseCall(cell)]));
  if (![...parsed.values()].some((call) => call && (call.args.length > 0 || call.result !== undefined)))
    return table;
  const calls = table.lines.flatMap((_, row) => parsed.get(table.cell(f, row)) ?? []);
  const hasKey = columns.key === undefined ? areKeyed(calls) : false;
  if (calls.length < table.length || hasKey === undefined) return table;
  // A joined key must include the key of the call.
  if (hasKey && chosen.key?.split('+').includes('key') === false) return table;
  rejectAmbiguousCalls(table, calls, columns, hasKey);
  const parts = calls.map((call, row) => {
    const cellOf = (name: string | undefined): Json => {
      const cell = table.cell(name, row);
      return typeof cell === 'string' && /^(?:'[^']*'|".*")$/s.test(cell) ? valueIn(cell) : cell;
    };
    return partsOf({ ...call, args: call.args.slice(Number(hasKey)) }, columns, cellOf);
  });
  if (parts.includes(undefined)) return table;
  return (hasKey ? table.with('key', (row) => calls[row]?.args[0] ?? null) : table)
    .with(f, (row) => calls[row]?.f ?? null)
    .with(value, (row) => parts[row]?.[0] ?? null)
    .with(output, (row) => parts[row]?.[1] ?? null);
}

/** The input and output of a call without its key; undefined if it has the wrong arguments or contradicts its row. */
function partsOf(
  { word, args, result = null }: Call,
  { value, output }: Columns,
  cellOf: (name: string | undefined) => Json,
): readonly [Json, Json] | undefined {
  // Redis deletes several keys at once.
  if (args.length > (word === 'cas' ? 2 : word === 'delete' ? 0 : 1)) return undefined;
  // In `write x: 1`, the 1 is not a result.
  const lacksValue = args.length === 0 && (result !== null || value === undefined);
  if (lacksValue && /^(?:write|put|append|enqueue|cas)$/.test(word)) return undefined;
  const given = [args.length > 1 ? args : (args[0] ?? null), cellOf(value)];
  const isResult = isObserver(word) && output === undefined;
  const [input, response] = isResult
    ? [null, commonValue([result, ...given])]
    : [commonValue(given), commonValue([result, cellOf(output)])];
  return input === undefined || response === undefined ? undefined : [input, response];
}

/** The common non-null value, or undefined if the non-null values differ. */
function commonValue(values: readonly Json[]): Json | undefined {
  const [first = null, ...others] = values.filter((value) => value !== null);
  return others.every((other) => sameValue(other, first)) ? first : undefined;
}

function rejectAmbiguousCalls(
  table: Table,
  calls: readonly Call[],
  { process, value, output }: Columns,
  hasKey: boolean,
): void {
  const hasResult = ({ args, result }: Call, row: number): boolean =>
    result !== undefined ||
    args.length > Number(hasKey) ||
    [value, output].some(
      (name) => name !== undefined && !/^(?:ok|success)$/i.test(keyText(table.cell(name, row))),
    );
  const read = calls.find(({ word }) => isObserver(word));
  if (read !== undefined && !calls.some((call, row) => isObserver(call.word) && hasResult(call, row)))
    table.reject(
      0,
      `no ${read.f} has a result; add it to the call, as in read(x) -> 1, or put it in an 'output' column`,
    );
  if (!hasKey) return;
  const keys = calls.map(({ args }) => keyText(args[0] ?? null));
  const clientOf = new Map(keys.map((key, row) => [key, keyText(table.cell(process, row))]));
  const arePrivate = keys.every((key, row) => clientOf.get(key) === keyText(table.cell(process, row)));
  if (
    clientOf.size > 1 &&
    arePrivate &&
    (calls.every(isLockCall) || keys.every((key) => clientOf.get(key) === key))
  )
    table.reject(
      0,
      `the first argument of ${calls[0]?.f} could be the client or the key; put the key in a 'key' column`,
    );
}
