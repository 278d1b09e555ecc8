/** Go's `omitempty` leaves 0, "" and false out, so a value that is missing may be one of them instead of null. */
import type { Json } from '../../base/json.ts';
import { message } from '../../contract/messages/index.ts';
import { partNames } from '../../history/parts.ts';
import type { MappedTable } from '../../history/tables/mapping.ts';
import { presence } from '../../history/tables/nested.ts';
import { readTable } from '../../history/tables/readTable.ts';
import type { Table } from '../../history/tables/table.ts';
import { isRead } from '../../history/tables/unmapped.ts';
import { keyText } from '../../specs/describe.ts';
import { checkInputOf, type CheckInput } from '../input.ts';
import { readRecording } from '../recording.ts';
import { isKeyValue, valueFlow } from '../valueFlow.ts';
import { mappingFlag, remapped, type Alternative } from './alternatives.ts';

export function* omittedZeros(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec, options, recording } = input;
  const { mapped } = recording;
  if (mapped === undefined || options.mapping.nulls !== undefined || !isKeyValue(history, spec)) return;
  const { table, mapping } = mapped;
  const { value = '', output = value } = mapping.columns;
  // A null that is written out is no zero.
  const emptyReads = rowsOf(mapped, isRead).filter((row) => !table.has(output, row));
  const zero = typeof (table.values(value)[0] ?? table.values(output)[0]) === 'string' ? '' : 0;
  const choice = message('check.omitted-zero', {
    value: JSON.stringify(zero),
    ifSo: mappingFlag({ nulls: [zero] }),
    otherwise: mappingFlag({ nulls: [] }),
  });
  const isWritten = (): boolean =>
    [...valueFlow(history, spec).written].some((id) => history.events.values.get(id) === zero);
  if (!valid && emptyReads.length > 0 && !table.values(output).includes(zero) && isWritten())
    yield { choice, apply: remapped(input, { nulls: [zero] }) };
  // Only a field such as `found` tells a read of zero from a read of nothing.
  const found = table.names.find((name) => presence.test(name));
  if (found === undefined) return;
  const writes = rowsOf(mapped, (f) => /^(?:put|write|set)$/.test(f));
  const hits = emptyReads.filter((row) => table.cell(found, row) === true);
  let withZeros = filled(filled(table, value, writes, zero), output, hits, zero);
  const swaps = rowsOf(mapped, isCas);
  for (const part of partNames('cas', table.names)) withZeros = filled(withZeros, part, swaps, zero);
  if (withZeros !== table) yield { choice, apply: withTable(input, withZeros) };
}

/** The result of a cas may be missing from all rows because it was always false, or filed under the status. */
export function* refusedSwaps(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { mapped } = input.recording;
  if (mapped === undefined) return;
  const { table, mapping } = mapped;
  const { status, swapped, event, output = event === undefined ? 'swapped' : undefined } = mapping.columns;
  const swaps = rowsOf(mapped, isCas);
  if (swaps.length === 0 || swapped !== undefined || output === undefined) return;
  const statuses = swaps.map((row) => table.cell(status, row)).filter((cell) => cell !== null);
  if (!valid && statuses.length === 0 && !swaps.some((row) => table.has(output, row)))
    yield {
      choice: message('check.cas-without-result'),
      apply: withTable(input, filled(table, output, swaps, false)),
    };
  const isOnlyOfSwaps = statuses.includes(false) && statuses.length === table.values(status).length;
  if (
    valid &&
    status !== undefined &&
    isOnlyOfSwaps &&
    input.options.mapping.statuses?.['false'] === undefined
  )
    yield {
      choice: message('check.cas-status', {
        status,
        otherwise: mappingFlag({ statuses: { false: 'info' } }),
      }),
      apply: remapped(input, { columns: { swapped: status } }),
    };
}

const isCas = (f: string): boolean => f === 'cas';

function rowsOf({ table, mapping }: MappedTable, isWanted: (f: string) => boolean): number[] {
  const wanted = new Set(
    Object.entries(mapping.operations).flatMap(([text, f]) => (isWanted(f) ? [text] : [])),
  );
  return [...table.lines.keys()].filter((row) => wanted.has(keyText(table.cell(mapping.columns.f, row))));
}

/** Puts a value in those of the rows that lack the field. Returns the same table if none does. */
function filled(table: Table, name: string, rows: readonly number[], value: Json): Table {
  const lacking = new Set(rows.filter((row) => !table.has(name, row)));
  if (lacking.size === 0) return table;
  const cellIn = (row: number): Json | undefined =>
    table.has(name, row) ? table.cell(name, row) : undefined;
  return table.with(name, (row) => (lacking.has(row) ? value : cellIn(row)));
}

function withTable({ recording: { source }, options }: CheckInput, table: Table): () => CheckInput {
  const format = { ...source.format, read: () => readTable(table, options.mapping) };
  return () => checkInputOf(readRecording({ ...source, format }, options), options);
}
