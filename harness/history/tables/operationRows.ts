/** Applies a mapping to a table with one row per operation. Each row becomes two events, which are sorted by time. */
import type { Json } from '../../base/json.ts';
import { keyText, sameValue } from '../../specs/describe.ts';
import { InvalidValue } from '../columns/canonical.ts';
import { invokeType, opTypes } from '../columns/events.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { noName } from '../columns/interner.ts';
import type { HistoryRead } from '../formats/format.ts';
import { sortedByTime } from '../formats/timeOrder.ts';
import { isTransaction, normalized, transactionF } from '../formats/transactions.ts';
import { hasParts, wholeValue } from '../parts.ts';
import { isObserver, valueOfCell } from './cells.ts';
import { flaggedRows, type Flagged } from './flags.ts';
import { holdsResponses } from './infer.ts';
import type { MappedTable } from './mapping.ts';
import { ProcessNames } from './processNames.ts';
import { unitOfColumn, type Columns, type Role } from './roles.ts';
import { flagIn, isOutcome, statusOf, unknownStatus, type CompletionType } from './statuses.ts';
import { nanosecondsIn, Times } from './times.ts';

interface Call {
  readonly f: string;
  readonly input: Json;
  readonly output: Json;
  readonly outcome: CompletionType;
}

/** O(rows log rows). */
export function readOperationRows(mapped: MappedTable): HistoryRead {
  const { table, mapping } = mapped;
  const { columns } = mapping;
  const builder = new HistoryBuilder(2 * table.length);
  const processes = new ProcessNames(builder);
  const times = new Times();
  const intervalOf = intervalReader(mapped, times);
  const flagged = flaggedRows(mapped);
  const isShared = holdsResponses(table, columns.status);
  const { status: shared = '', ...withoutStatus } = columns;
  for (let row = 0; row < table.length; row++) {
    const isResponse = isShared && !isOutcome(table.cell(shared, row));
    const call = callIn(mapped, row, isResponse ? { ...withoutStatus, output: shared } : columns);
    const { f, input, output, outcome } = withFlag(call, flagged.get(row));
    const [start, end] = intervalOf(row, outcome);
    const cell = (role: Role): Json => table.cell(columns[role], row);
    const [key, client, node, error] = [cell('key'), cell('process'), cell('node'), cell('error')];
    const fId = builder.fNames.idOf(isTransaction(input) ? transactionF : f);
    const keyId = key === null ? noName : builder.keyNames.idOf(keyText(key));
    const nodeId = node === null ? noName : builder.nodeNames.idOf(keyText(node));
    const process = builder.processes.codeOf(processes.numberOf(client, table.lines[row] ?? 0));
    if (key !== null && typeof key !== 'string') builder.countNonStringKey(keyText(key), 2);
    if (client === null) builder.processes.areKnown = false;
    const idOf = (value: Json): number => {
      try {
        return builder.values.idOf(isTransaction(value) ? normalized(value) : value);
      } catch (problem) {
        if (problem instanceof InvalidValue) table.reject(row, problem.message);
        throw problem;
      }
    };
    builder.appendIds(invokeType, process, fId, keyId, idOf(input), start, nodeId);
    if (error !== null && outcome !== 'ok')
      builder.errors.add(builder.length, builder.errors.texts.idOf(keyText(error)));
    builder.appendIds(opTypes.indexOf(outcome), process, fId, keyId, idOf(output), end, nodeId);
  }
  const { origin, looser, ...read } = sortedByTime(table.file, builder.build());
  const isTimeless = (columns.start ?? columns.end) === undefined;
  const advice =
    'no start and end time columns were found; if the file has them, pass --columns start=NAME,end=NAME';
  return {
    ...read,
    ...(looser && !isTimeless && { looser }),
    isTimeless,
    hasUnknownUnit: !times.isInNs,
    hasWallClocks: times.isWallClock,
    lineOf: (index) => table.lines[(origin[index] ?? 0) >> 1] ?? 1,
    warnings: isTimeless ? [...read.warnings, `${table.file}: ${advice}`] : read.warnings,
  };
}

function withFlag(call: Call, flag: Flagged | undefined): Call {
  if (flag === undefined || call.outcome !== 'ok') return call;
  return flag === 'info' ? { ...call, output: call.input, outcome: 'info' } : { ...call, ...flag };
}

/** Rejects a number such as 1.76543E+18, which has lost the digits that distinguished it from its neighbours. */
function exactCell({ table }: MappedTable, name: string | undefined, row: number): Json {
  const cell = table.cell(name, row);
  if (typeof cell === 'string' && /^-?\d[.,]\d+E\+(?:1[1-9]|[2-9]\d)$/.test(cell))
    table.reject(
      row,
      `${cell} in ${name} was rounded by a spreadsheet; format the column as text and export it again`,
    );
  return cell;
}

function callIn(mapped: MappedTable, row: number, columns: Columns): Call {
  const { table, mapping } = mapped;
  const cell = (role: Role): Json => exactCell(mapped, columns[role], row);
  const [name, value, response, status] = [cell('f'), cell('value'), cell('output'), cell('status')];
  // Rounding could also merge two keys or clients.
  for (const role of ['key', 'process'] as const) cell(role);
  const f = name === null ? undefined : mapping.operations[keyText(name)];
  if (!f)
    return table.reject(
      row,
      `expected an operation name in ${columns.f}, such as read or write, found ${JSON.stringify(name)}`,
    );
  // A part that only other rows have was left out for being empty.
  const whole = (part: Json): Json =>
    hasParts(f)
      ? wholeValue(f, wholeValue(f, part, table.fields(row)), table.fields(row, table.names))
      : part;
  const readInput = columns.output !== undefined && cell('key') === null && isKeyOnly(value) ? value : null;
  const input = isObserver(f) ? readInput : ((f === 'cas' ? pairIn(value) : undefined) ?? whole(value));
  const result = columns.output === undefined ? value : response;
  const isEcho = response === null || f === 'write' || f === 'put' || f === 'set';
  const swapped = f === 'cas' ? flagIn(cell('swapped')) : undefined;
  const output = swapped ?? (isObserver(f) ? whole(result) : isEcho ? input : response);
  const ending = {
    status,
    error: cell('error'),
    output: isObserver(f) ? output : response === value ? null : response,
  };
  const ended =
    statusOf(f, ending, mapping.statuses) ?? table.reject(row, unknownStatus(status, columns.status));
  const isTimed = (columns.start ?? columns.end) !== undefined;
  const isPending = isTimed && !hasEnded(table.cell(columns.end ?? columns.duration, row));
  if (flagIn(cell('unknown'))) return { f, input, output: input, outcome: 'info' };
  const call: Call =
    ended === 'absent'
      ? { f, input, output: null, outcome: 'ok' }
      : { f, input, output, outcome: isPending && status === null ? 'info' : ended };
  const problem =
    call.outcome === 'ok' ? responseAmbiguity(call, value, columns, status !== null) : undefined;
  return problem === undefined ? call : table.reject(row, problem);
}

/** `[key, null]`: the input of a read where every value starts with its key. */
function isKeyOnly(value: Json): boolean {
  return Array.isArray(value) && value.length === 2 && value[0] !== null && value[1] === null;
}

/** Porcupine's users give an operation that timed out the largest int64 as its return time. */
const hasEnded = (end: Json): boolean => end !== null && end !== '9223372036854775807N';

const pair = /^\s*[[(]?\s*([^\s,()[\]]+?)\s*(?:->|=>|→|,|;|\s)\s*([^\s,()[\]]+)\s*[\])]?\s*$/;

/** Both values of a cas in one cell: `1 2`, `1,2` or `1->2`. */
function pairIn(cell: Json): Json | undefined {
  return (typeof cell === 'string' ? pair.exec(cell) : null)?.slice(1).map(valueOfCell);
}

/** Returns an error message if a successful call's response is ambiguous in a way that could change the verdict. */
function responseAmbiguity(
  { f, input, output }: Call,
  value: Json,
  columns: Columns,
  hasStatus: boolean,
): string | undefined {
  if (columns.output === undefined) return undefined;
  if (input === null && !isPlaceholder(value) && !sameValue(value, output))
    return (
      `${f} takes no argument, but ${columns.value} is ${JSON.stringify(value)}; ` +
      `if that is its result, move it to ${columns.output}; if it is the key, move it to a 'key' column`
    );
  if (f === 'cas' && typeof output === 'number')
    return `expected true or false in the '${columns.output}' column of a cas, found ${output}`;
  if (
    !hasStatus &&
    isObserver(f) &&
    typeof output === 'string' &&
    /^(?:error|time(?:d ?)?out)$/i.test(output)
  )
    return (
      `expected the result of ${f} in ${columns.output}, found ${JSON.stringify(output)}; ` +
      "if the operation failed or timed out, leave the cell empty and say so in a 'status' column"
    );
  // Either a fencing token or C's false.
  if (output === 0 && (f === 'acquire' || f === 'release'))
    return `${f} has 0 in column ${columns.output}, which could mean failure or a fencing token; write true, false or {"token":0}`;
  return undefined;
}

/** Includes Go's zero values. */
export function isPlaceholder(value: Json): boolean {
  if (typeof value === 'string') return /^(?:[-–—_.?*]*|n\/?a)$/i.test(value);
  return typeof value === 'object' && value !== null ? Object.keys(value).length === 0 : !value;
}

/** Reads the start and end of a row. Without them, both are its single time or its position. */
function intervalReader(
  mapped: MappedTable,
  times: Times,
): (row: number, outcome: CompletionType) => readonly [number, number] {
  const { table, mapping } = mapped;
  const { start, end, duration, time } = mapping.columns;
  const units = new Map(
    [start, end, duration, time].map((name) => [name, unitOfColumn(name) ?? mapping.timeUnit]),
  );
  const timeIn = (name: string, row: number): number =>
    times.read(exactCell(mapped, name, row), units.get(name)) ??
    table.reject(
      row,
      `expected a time in ${name}, found ${JSON.stringify(table.cell(name, row))}. ` +
        'Use one form throughout: numbers, numbers with a unit (12.5ms), or dates ' +
        '(2024-05-03 10:00:00.125) that all have or all lack a time zone',
    );
  const durationIn = (row: number): number =>
    table.cell(duration, row) === null
      ? 0
      : ((times.isInNs ? nanosecondsIn(table.cell(duration, row), units.get(duration)) : undefined) ??
        table.reject(row, `${start ?? end} and ${duration} need units, as in start_ms or 12.5ms`));
  return (row, outcome) => {
    const anchor = start ?? end ?? time;
    const at = anchor === undefined ? row : timeIn(anchor, row);
    if (start === undefined) return [end === undefined ? at : at - durationIn(row), at];
    const isOpen = outcome !== 'ok' && table.cell(end, row) === null;
    const until = end === undefined ? at + durationIn(row) : isOpen ? at : timeIn(end, row);
    if (until >= at) return [at, until];
    const [from, to] = [start, end].map((name) => JSON.stringify(table.cell(name, row)));
    return table.reject(row, `the operation ends before it starts: start ${from}, end ${to}`);
  };
}
