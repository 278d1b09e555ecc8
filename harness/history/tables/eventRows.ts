/** Applies a mapping to a table with one row per invocation or completion. */
import type { Json } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import type { HistoryRead } from '../formats/format.ts';
import { appendEvent, example } from '../formats/jsonEvent.ts';
import { pairedInEitherOrder } from '../formats/pairedEvents.ts';
import { wholeValue } from '../parts.ts';
import { flaggedRows } from './flags.ts';
import type { MappedTable } from './mapping.ts';
import { ProcessNames } from './processNames.ts';
import { unitOfColumn, type Role } from './roles.ts';
import {
  isCallWord,
  isOutcome,
  isReturnWord,
  statusNamed,
  statusOf,
  typeOf,
  unknownStatus,
} from './statuses.ts';
import { Times } from './times.ts';

/** O(rows). */
export function readEventRows(mapped: MappedTable): HistoryRead {
  const { table, mapping } = mapped;
  const flagged = flaggedRows(mapped);
  const { columns, operations, statuses } = mapping;
  const builder = new HistoryBuilder();
  const processes = new ProcessNames(builder);
  const times = new Times();
  const unit = unitOfColumn(columns.time) ?? mapping.timeUnit;
  const timeNs = new Float64Array(table.length);
  let earliest = 0;
  for (let row = 0; row < table.length; row++) {
    const cell = (role: Role): Json => table.cell(columns[role], row);
    const reject = (problem: string): never => table.reject(row, problem);
    const fields = table.fields(row);
    if (columns.f === undefined)
      reject(`no field names the operation, as f does in ${example}; choose one with --columns f=NAME`);
    const f = operations[keyText(cell('f'))] ?? '';
    // Next to a value, a result of `ok` is a status.
    const isStatus =
      table.has(columns.value, row) && !table.has(columns.status, row) && isOutcome(cell('output'));
    const value = cell('value') ?? (isStatus ? null : cell('output'));
    const status = isStatus
      ? statusNamed(cell('output'))
      : statusOf(f, { status: cell('status'), error: cell('error'), output: value }, statuses);
    const word = cell('event');
    const isReturn = typeOf(word) === undefined && (isReturnWord(word) || statusNamed(word) === 'ok');
    if (isReturn && status === undefined) reject(unknownStatus(cell('status'), columns.status));
    const returned = status === 'absent' ? 'ok' : status;
    const event = {
      process: cell('process') === 'nemesis' ? 'nemesis' : processes.numberOf(cell('process'), 0),
      type:
        (isReturn ? returned : (typeOf(word) ?? (isCallWord(word) ? 'invoke' : statusNamed(word)))) ?? word,
      f: typeof cell('f') === 'string' ? f : cell('f'),
      key: cell('key'),
      value: wholeValue(f, status === 'absent' ? null : value, fields),
      node: cell('node'),
      error: cell('error'),
      unknown: cell('unknown'),
      swapped: cell('swapped'),
    };
    const flag = flagged.get(row);
    const changes = flag === 'info' ? { unknown: true } : flag && { value: flag.output };
    appendEvent(builder, { ...event, ...changes }, reject, JSON.stringify(fields));
    const time = times.read(cell('time'), unit);
    // An event without a timestamp uses its row number as the time.
    timeNs[row] = time ?? row;
    earliest = Math.min(earliest, time ?? 0);
  }
  const history = new History({ ...builder.build().events, timeNs: timeNs.map((time) => time - earliest) });
  const read = pairedInEitherOrder(table.file, history, (index) => table.lines[index] ?? 1, []);
  return { ...read, repeatsArguments: false, hasUnknownUnit: !times.isInNs };
}
