/** Operations that stand in one cell with what they are given, and perhaps what they answered: `SET x 1`, `read(x) -> 1`. */
import type { Json, JsonObject } from '../../../nodes/kernel/wire.ts';
import { keyText } from '../../specs/describe.ts';
import { HistoryFileError } from '../historyWriter.ts';
import { besideCall, callIn, type Call } from './callText.ts';
import { columnsOf, laterColumns, type Columns, type Row } from './columnRoles.ts';
import { isObserver } from './operationNames.ts';

/** Whether the first argument is a key shows in so many rows. */
const lookedAt = 100;

/** What is given no value: the only argument is what it is about. */
const asksOnly = ({ word }: Call): boolean => isObserver(word) || isOfLock(word);
const isOfLock = (word: string): boolean => word === 'acquire' || word === 'release';
/** What says nothing without a value: in `write x: 1` the last part is no answer. */
const givesValue: ReadonlySet<string> = new Set(['write', 'put', 'append', 'enqueue', 'cas']);

/** Whether calls name their key first; undefined where they do not agree. */
function areKeyed(calls: readonly Call[]): boolean | undefined {
  const asking = calls.filter(asksOnly);
  if (asking.length === 0) return calls.every(({ word, args }) => args.length > (word === 'cas' ? 2 : 1));
  const [first = 0] = asking.map(({ args }) => args.length);
  return asking.every(({ args }) => args.length === first) ? first > 0 : undefined;
}

/** The same rows, with operations, keys and values in fields of their own, where all the first ones are such calls. */
export function* withCallsTakenApart(
  file: string,
  rows: Iterable<Row>,
  chosen: Columns = {},
): Generator<Row, undefined> {
  const ahead: Row[] = [];
  let apart: ((row: Row) => Row) | undefined;
  for (const row of rows) {
    if (apart !== undefined) yield apart(row);
    else if (ahead.push(row) === lookedAt) yield* ahead.map((apart = takerOf(file, ahead, chosen)));
  }
  if (apart === undefined) yield* ahead.map(takerOf(file, ahead, chosen));
}

function takerOf(file: string, ahead: readonly Row[], chosen: Columns): (row: Row) => Row {
  const asTheyAre = (row: Row): Row => row;
  const names = [...new Set(ahead.flatMap(({ fields }) => Object.keys(fields)))];
  // `table+key` is joined afterwards, perhaps with the key of the call.
  const { key: said = '', ...others } = chosen;
  const parts = said.includes('+') && !names.includes(said) ? said.split('+') : undefined;
  const columns = columnsOf(names, parts ? others : chosen, file);
  const { f } = columns;
  if (f === undefined || columns.txn !== undefined) return asTheyAre;
  const calls = ahead.map(({ fields }) => callIn(fields[f] ?? null));
  const known = calls.filter((call) => call !== undefined);
  if (
    known.length < calls.length ||
    known.every(({ args, answer }) => args.length === 0 && answer === undefined)
  )
    return asTheyAre;
  const hasKey = columns.key === undefined ? areKeyed(known) : false;
  if (hasKey === undefined || (hasKey && parts?.includes('key') === false)) return asTheyAre;
  const doubt = doubtOf(known, ahead, columns, hasKey);
  if (doubt !== undefined) throw new HistoryFileError(file, ahead[0]?.line ?? 1, doubt);
  const { value = 'input', output = 'output' } = columns;
  const columnsIn = laterColumns(file, columns, ahead);
  return (row) => {
    const call = callIn(row.fields[f] ?? null);
    const told = call && partsOf(call, hasKey, row.fields, columnsIn(row.fields));
    if (call === undefined || told === undefined) return row;
    const { key, asked, answered } = told;
    const apart = { [f]: call.f, ...(hasKey && { key }), [value]: asked, [output]: answered };
    return { ...row, fields: { ...row.fields, ...apart } };
  };
}

const isSuccess = (answer: Json): boolean => typeof answer === 'string' && /^(?:ok|success)$/i.test(answer);

/** What may be meant in two ways, one of which would make a wrong verdict. */
function doubtOf(
  calls: readonly Call[],
  rows: readonly Row[],
  { process = '', value, output }: Columns,
  hasKey: boolean,
): string | undefined {
  const isAnswered = ({ args, answer }: Call, at: number): boolean =>
    answer !== undefined ||
    args.length > Number(hasKey) ||
    [value, output].some((name) => name !== undefined && !isSuccess(rows[at]?.fields[name] ?? null));
  const read = calls.find(({ word }) => isObserver(word));
  if (read !== undefined && !calls.some((call, at) => isObserver(call.word) && isAnswered(call, at)))
    return `no ${read.f} has a result; add it to the call, as in read(x) -> 1, or put it in an 'output' column`;
  if (!hasKey) return undefined;
  const clientsOf = new Map<string, Set<string>>();
  for (const [at, { args }] of calls.entries()) {
    const key = keyText(args[0] ?? null);
    const client = keyText(rows[at]?.fields[process] ?? null);
    clientsOf.set(key, (clientsOf.get(key) ?? new Set()).add(client));
  }
  const areLocks = calls.every(({ word }) => isOfLock(word));
  const mayBeClients = [...clientsOf].every(
    ([key, clients]) => clients.size === 1 && (areLocks || clients.has(key)),
  );
  return clientsOf.size > 1 && mayBeClients
    ? `the first argument of ${calls[0]?.f} could be the client or the key; put the key in a 'key' column`
    : undefined;
}

interface Parts {
  readonly key: Json;
  readonly asked: Json;
  readonly answered: Json;
}

/** Undefined where an operation is given too much, or something else than stands beside it. */
function partsOf(
  { word, args, answer = null }: Call,
  hasKey: boolean,
  fields: JsonObject,
  { value, output }: Columns,
): Parts | undefined {
  const [key = null, ...others] = hasKey ? args : [null, ...args];
  // Redis deletes several keys at once.
  if (others.length > (word === 'cas' ? 2 : word === 'delete' ? 0 : 1)) return undefined;
  const isSilent = others.length === 0 && (answer !== null || value === undefined);
  if (isSilent && givesValue.has(word)) return undefined;
  const given = others.length > 1 ? [...others] : (others[0] ?? null);
  const beside = (column: string | undefined): Json =>
    column === undefined ? null : besideCall(fields[column] ?? null);
  // `read x 1`, or `read x` beside a value: nothing else says what it answered.
  const isAnswer = isObserver(word) && output === undefined;
  const asked = theOne(isAnswer ? [] : [given, beside(value)]);
  const answered = theOne(isAnswer ? [answer, given, beside(value)] : [answer, beside(output)]);
  return asked === undefined || answered === undefined ? undefined : { key, asked, answered };
}

/** What several places say, if they agree; null where none says anything. */
function theOne(said: readonly Json[]): Json | undefined {
  const [first = null, ...others] = said.filter((value) => value !== null);
  return others.every((other) => JSON.stringify(other) === JSON.stringify(first)) ? first : undefined;
}
