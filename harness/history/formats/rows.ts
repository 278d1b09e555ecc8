/**
 * Operations with their begin and their end in one row, from tables or JSON objects. Each becomes an invocation and a
 * completion, and their times say in which order these stand in the history.
 */
import { isObject, type Json, type JsonObject } from '../../../nodes/kernel/wire.ts';
import { UnfitValue } from '../columns/canonical.ts';
import { invokeType, okType, usualReading } from '../columns/events.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import { noName } from '../columns/interner.ts';
import { HistoryFileError } from '../historyWriter.ts';
import { Growing } from '../columns/growing.ts';
import { keyText } from '../../specs/describe.ts';
import { columnsOf, laterColumns, unitOfColumn, type Columns, type Role, type Row } from './columnRoles.ts';
import type { HistoryRead } from './format.ts';
import { typeColumn, typeOf } from './eventTypes.ts';
import { sortedByTime } from './orderOfTimes.ts';
import { isNoAnswer, usualOperation, type Asked } from './operationNames.ts';
import { isAbsent, isOutcome, outcomeOf, outcomeOfStatus } from './outcomes.ts';
import { ProcessNames } from './processNames.ts';
import { rowsOfTransactions, transactionColumns } from './rowTransactions.ts';
import { doubtOfTimes } from './timeColumns.ts';
import { nanosecondsIn, Times } from './times.ts';
import { isTransaction, normalized, transactionF } from './transactions.ts';

/** Columns are known by so many rows: not every object has all members. */
const lookedAt = 100;

/** Reads rows into a history. Throws HistoryFileError, and UsageError for columns that nobody can tell. O(rows log rows). */
export function readRows(file: string, rows: Iterable<Row>, chosen: Columns = {}): HistoryRead {
  const reader = new RowReader(file);
  let first: Row[] | undefined = [];
  let columns: Columns = {};
  let columnsIn = (_fields: JsonObject): Columns => columns;
  const ofTransactions: Row[] = [];
  const take = (row: Row): void => {
    columns = columnsIn(row.fields);
    if (columns.txn === undefined) reader.append(row, columns);
    else ofTransactions.push(row);
  };
  const begin = (ahead: readonly Row[]): void => {
    columns = reader.understood(ahead, chosen);
    columnsIn = laterColumns(file, columns, ahead);
    ahead.forEach(take);
  };
  for (const row of rows) {
    if (first === undefined) take(row);
    else if (first.push(row) === lookedAt) {
      begin(first);
      first = undefined;
    }
  }
  if (first !== undefined && first.length > 0) begin(first);
  const whole = rowsOfTransactions(inOrderOfTimes(ofTransactions, columns.start), {
    columns,
    isOk: (status) => outcomeOfStatus(status) === okType,
    refuse: (line, problem) => {
      throw new HistoryFileError(file, line, problem);
    },
  });
  for (const row of whole ?? ofTransactions) reader.append(row, whole ? transactionColumns : columns);
  return reader.history();
}

/** Tables are sorted by anything; what a transaction did first began first. As they are where that is not told. */
function inOrderOfTimes(rows: readonly Row[], start: string | undefined): readonly Row[] {
  if (start === undefined) return rows;
  const times = new Times();
  const timed = rows.map((row) => ({ row, at: times.read(row.fields[start] ?? null) ?? NaN }));
  if (timed.some(({ at }) => Number.isNaN(at))) return rows;
  return timed.sort((a, b) => a.at - b.at).map(({ row }) => row);
}

interface Understood extends Asked {
  readonly outcome: number;
  readonly start: number;
  readonly end: number;
}

class RowReader {
  private readonly file: string;
  private readonly builder = new HistoryBuilder();
  private readonly lines = new Growing(Int32Array);
  private readonly times = new Times();
  private readonly processes = new ProcessNames();
  /** What tells the order: when operations began and ended, one time of each, or its place in the file. */
  private order: 'intervals' | 'moments' | 'places' = 'intervals';
  /** What plain numbers count, where the names of the columns say so. */
  private units: { readonly start?: bigint | undefined; readonly end?: bigint | undefined } = {};

  /** The column of answers that is taken for the status, since they were all outcomes at first. */
  private outcomes: string | undefined;

  constructor(file: string) {
    this.file = file;
  }

  /** Throws UsageError with what was found where it cannot be told which column is which. */
  understood(rows: readonly Row[], chosen: Columns): Columns {
    const names = [...new Set(rows.flatMap(({ fields }) => Object.keys(fields)))];
    const { txn, ...single } = columnsOf(names, chosen, this.file);
    // Where a row has a whole transaction, its number says no more.
    const isWhole = rows.some(({ fields }) => isTransaction(fields[single.value ?? ''] ?? null));
    const columns: Columns = {
      ...(txn === undefined || isWhole ? single : { ...single, txn }),
      ...this.momentsOf(rows, names, single),
    };
    const needed = this.order === 'places' ? (['f'] as const) : (['f', 'start', 'end'] as const);
    // One end and what lies between tell the other end.
    const isThere = (role: (typeof needed)[number]): boolean =>
      columns[role] !== undefined ||
      (role !== 'f' && columns.duration !== undefined && (columns.start ?? columns.end) !== undefined);
    const missing = needed.filter((role) => !isThere(role));
    if (missing.length > 0)
      throw new HistoryFileError(
        this.file,
        rows[0]?.line ?? 1,
        `no column found for ${missing.map((role) => meanings[role]).join(', ')}; the columns are ` +
          `${names.join(', ')}. Map them with --columns ${missing.map((role) => `${role}=NAME`).join(',')}`,
      );
    const doubt = doubtOfTimes(rows, names, columns, chosen);
    if (doubt !== undefined) throw new HistoryFileError(this.file, rows[0]?.line ?? 1, doubt);
    const [start, end] = [unitOfColumn(columns.start), unitOfColumn(columns.end)];
    this.units = { start: start ?? end, end: end ?? start };
    // A result of ok or fail alone is no answer; that may stand in another column.
    const { output, status } = columns;
    const answers = rows.flatMap(({ fields }) => (output === undefined ? [] : [fields[output] ?? null]));
    const isStatus =
      status === undefined && chosen.output === undefined && answers.length > 0 && answers.every(isOutcome);
    if (!isStatus || output === undefined) return columns;
    this.outcomes = output;
    return this.understood(rows, { ...chosen, status: output });
  }

  /**
   * Logs may have one time for each operation, or none. They still say in which order each process did things, unless two other
   * columns may be the times that nobody found.
   */
  private momentsOf(rows: readonly Row[], names: readonly string[], columns: Columns): Columns {
    const { start, end, process, f } = columns;
    if (start !== undefined || end !== undefined || process === undefined || f === undefined) return {};
    // Events, of which the first is no invocation, are no operations.
    if (rows.some(({ fields }) => typeColumn(fields) !== undefined)) return {};
    const moment = names.find((name) => /^(?:time|timestamp|ts|date|datetime)\b/i.test(name));
    const others = names.filter((name) => name !== moment && !Object.values(columns).includes(name));
    const mayBeTimes = others.filter((name) => new Times().read(rows[0]?.fields[name] ?? null) !== undefined);
    if (mayBeTimes.length > 1) return {};
    const { [columns.duration ?? '']: lasted = null } = rows[0]?.fields ?? {};
    if (moment !== undefined && nanosecondsIn(lasted, unitOfColumn(columns.duration)) !== undefined)
      throw new HistoryFileError(
        this.file,
        rows[0]?.line ?? 1,
        `'${moment}' could be the start or the end time; pass --columns start=${moment} or --columns end=${moment}`,
      );
    this.order = moment === undefined ? 'places' : 'moments';
    return moment === undefined ? {} : { start: moment, end: moment };
  }

  /** What reads answered may come after many writes that answered `ok`. */
  private withAnswer({ status, ...others }: Columns, fields: JsonObject): Columns {
    if (status === undefined) return others;
    const isAnswer = status === this.outcomes && !isOutcome(fields[status] ?? null);
    return { ...others, [isAnswer ? 'output' : 'status']: status };
  }

  append({ line, fields }: Row, known: Columns): void {
    const columns = this.outcomes === undefined ? known : this.withAnswer(known, fields);
    const refuse = (problem: string): never => {
      throw new HistoryFileError(this.file, line, problem);
    };
    const given = (role: Role): Json => {
      const name = columns[role];
      const found = (name === undefined ? undefined : fields[name]) ?? null;
      // 1.76543E+18 was another number once, and so were its neighbours.
      if (typeof found === 'string' && /^-?\d[.,]\d+E\+(?:1[1-9]|[2-9]\d)$/.test(found))
        refuse(
          `${found} in ${columns[role]} was rounded by a spreadsheet; format the column as text and export it again`,
        );
      return found;
    };
    const time = (role: 'start' | 'end'): number =>
      (this.order === 'places' ? this.lines.length : this.times.read(given(role), this.units[role])) ??
      refuse(
        `expected a time in ${columns[role]}, found ${JSON.stringify(given(role))}. ` +
          'Use one form throughout: numbers, numbers with a unit (12.5ms), or dates ' +
          '(2024-05-03 10:00:00.125) that all have or all lack a time zone',
      );
    const operation = given('f');
    if (typeof operation !== 'string' || operation === '')
      return refuse(
        `expected an operation name in ${columns.f}, such as read or write, found ${JSON.stringify(operation)}`,
      );
    const [status, error, value, output] = [given('status'), given('error'), given('value'), given('output')];
    const hasEnd =
      this.order !== 'intervals' || given(columns.end === undefined ? 'duration' : 'end') !== null;
    const { f, asked, ...told } = usualOperation(operation, value, output, {
      hasOutput: columns.output !== undefined,
      fields,
    });
    const answered = isAbsent(f, status ?? error, told.answered) ? null : told.answered;
    const outcome =
      outcomeOf({ f, value, output, answered, status, error, hasEnd }) ??
      refuse(`expected ok, fail or info in ${columns.status}, found ${JSON.stringify(status)}`);
    const hasStart = columns.start !== undefined || columns.end === undefined;
    const moment = time(hasStart ? 'start' : 'end');
    const otherEnd = (): number =>
      this.apart(moment, hasStart ? 1 : -1, given('duration'), columns.duration) ??
      refuse(`${columns.start ?? columns.end} and ${columns.duration} need units, as in start_ms or 12.5ms`);
    const start = hasStart ? moment : otherEnd();
    const isOver = hasEnd || outcome === okType;
    const end = !hasStart ? moment : columns.end === undefined ? otherEnd() : isOver ? time('end') : start;
    if (end < start)
      refuse(
        'the operation ends before it starts: start ' +
          `${JSON.stringify(given('start'))}, end ${JSON.stringify(given('end'))}`,
      );
    const doubt =
      outcome === okType ? doubtOf({ f, asked, answered }, value, columns, status !== null) : undefined;
    if (doubt !== undefined) refuse(doubt);
    this.record({ f, asked, answered, outcome, start, end }, line, given, refuse);
  }

  /** The two events of an operation. */
  private record(
    { f, asked, answered, outcome, start, end }: Understood,
    line: number,
    given: (role: Role) => Json,
    refuse: (problem: string) => never,
  ): void {
    const { builder } = this;
    const isTxn = isTransaction(asked);
    const name = builder.fNames.idOf(isTxn ? transactionF : f);
    const key = given('key');
    const keyId = key === null ? noName : builder.keyNames.idOf(keyText(key));
    if (key !== null && typeof key !== 'string') builder.countOtherKey(keyText(key), 2);
    const named = given('process');
    if (named === null) builder.processes.areKnown = false;
    const process = builder.processes.codeOf(this.processes.numberOf(named, line));
    const valueOf = (value: Json): number => {
      try {
        return builder.values.idOf(isTransaction(value) ? normalized(value) : value);
      } catch (error) {
        if (error instanceof UnfitValue) return refuse(error.message);
        throw error;
      }
    };
    const [node, error] = [given('node'), given('error')];
    const nodeId = node === null ? noName : builder.nodeNames.idOf(keyText(node));
    builder.appendIds(invokeType, process, name, keyId, valueOf(asked), start, nodeId);
    if (error !== null && outcome !== okType)
      builder.errors.add(builder.length, builder.errors.texts.idOf(keyText(error)));
    builder.appendIds(outcome, process, name, keyId, valueOf(answered), end, nodeId);
    this.lines.push(line);
  }

  /** The time that lies so long after another one, or before it; undefined where units are missing. */
  private apart(time: number, sign: 1 | -1, duration: Json, column: string | undefined): number | undefined {
    if (this.order !== 'intervals' || duration === null) return time;
    const lasted = nanosecondsIn(duration, unitOfColumn(column));
    return lasted === undefined || !this.times.isInNs ? undefined : time + sign * lasted;
  }

  history(): HistoryRead {
    const { file } = this;
    const { origin, ...read } = sortedByTime(file, new History(this.builder.build().events, usualReading));
    const lines = this.lines.filled();
    const isTimeless = this.order !== 'intervals';
    return {
      ...read,
      isTimeless,
      hasOwnUnit: !this.times.isInNs,
      hasClocks: this.times.isOfDay,
      lineOf: (index) => lines[(origin[index] ?? 0) >> 1] ?? 1,
      warnings: isTimeless ? [...read.warnings, `${file}: ${timesMissing}`] : read.warnings,
    };
  }
}

/** What of an operation that ended well can be meant in two ways, one of which would make a wrong verdict. */
function doubtOf(
  { f, asked, answered }: Asked,
  value: Json,
  columns: Columns,
  hasStatus: boolean,
): string | undefined {
  if (columns.output === undefined) return undefined;
  const isSkipped = asked === null && !sameJson(value, answered);
  if (isSkipped && saysSomething(value))
    return (
      `${f} takes no argument, but ${columns.value} is ${JSON.stringify(value)}; ` +
      `put its result in ${columns.output} and its key in a 'key' column`
    );
  if (f === 'cas' && typeof answered === 'number')
    return `expected true or false in ${columns.output} of cas, found ${answered}`;
  if (!hasStatus && isNoAnswer(f, answered))
    return (
      `expected the result of ${f} in ${columns.output}, found ${JSON.stringify(answered)}; ` +
      "leave the cell empty for null, and put the outcome in a 'status' column"
    );
  // A fencing token, or C's false: each would be wrong as the other.
  if (answered === 0 && (f === 'acquire' || f === 'release'))
    return `expected true, false or {"token":0} in ${columns.output} of ${f}, found 0`;
  return undefined;
}

/** Whether a cell is more than a placeholder, or the zero value that Go has for a missing one. */
function saysSomething(value: Json): boolean {
  if (typeof value === 'string') return !/^(?:[-–—_.?*]*|n\/?a)$/i.test(value);
  return typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value);
}

const sameJson = (a: Json, b: Json): boolean => JSON.stringify(a) === JSON.stringify(b);

const timesMissing =
  'no start and end time columns were found; if the file has them, pass --columns start=NAME,end=NAME';

const meanings = {
  f: 'the operation',
  start: 'the start time',
  end: 'the end time',
} as const;

/** Whether an object is a whole operation, rather than an event: it has a begin and an end, or somebody who did it, and no type. */
export function isRow(value: Json): value is JsonObject {
  if (!isObject(value) || typeOf(value['type']) === 'invoke') return false;
  const { start, end, process, f } = columnsOf(Object.keys(value), {}, '');
  if (start !== undefined && end !== undefined) return true;
  const isEvent = typeColumn(value) !== undefined || typeOf(value['type']) !== undefined;
  return process !== undefined && f !== undefined && !isEvent;
}
