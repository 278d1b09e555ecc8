/** Go's `omitempty` leaves 0 and "" out, so a value that is missing may be one of them instead of null. */
import type { Json } from '../../base/json.ts';
import { message } from '../../contract/messages/index.ts';
import type { MappedTable } from '../../history/tables/mapping.ts';
import { presence } from '../../history/tables/nested.ts';
import { readTable } from '../../history/tables/readTable.ts';
import { isRead } from '../../history/tables/unmapped.ts';
import { keyText } from '../../specs/describe.ts';
import { checkInputOf, type CheckInput } from '../input.ts';
import { readRecording } from '../recording.ts';
import { isKeyValue, valueFlow } from '../valueFlow.ts';
import { mappingFlag, remapped, type Alternative } from './alternatives.ts';

export function* omittedZeros(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec, options, recording } = input;
  const { mapped, source } = recording;
  if (mapped === undefined || options.mapping.nulls !== undefined || !isKeyValue(history, spec)) return;
  const { table, mapping } = mapped;
  const { value = '', output = value } = mapping.columns;
  const emptyReads = rowsWithout(mapped, output, isRead);
  if (emptyReads.length === 0) return;
  const zero = typeof table.values(value)[0] === 'string' ? '' : 0;
  const choice = message('check.omitted-zero', {
    value: JSON.stringify(zero),
    ifSo: mappingFlag({ nulls: [zero] }),
    otherwise: mappingFlag({ nulls: [] }),
  });
  if (!valid) {
    const isWritten = [...valueFlow(history, spec).written].some(
      (id) => history.events.values.get(id) === zero,
    );
    if (isWritten && !table.values(output).includes(zero))
      yield { choice, apply: remapped(input, { nulls: [zero] }) };
    return;
  }
  // Only a field such as `found` tells a read of zero from a read of nothing.
  const found = table.names.find((name) => presence.test(name.slice(name.indexOf('.') + 1)));
  const writes = new Set(rowsWithout(mapped, value, (f) => /^(?:put|write|set)$/.test(f)));
  if (found === undefined || writes.size === 0) return;
  const reads = new Set(emptyReads.filter((row) => table.cell(found, row) === true));
  const written = table.with(value, (row): Json => (writes.has(row) ? zero : table.cell(value, row)));
  const filled = written.with(output, (row): Json => (reads.has(row) ? zero : written.cell(output, row)));
  const format = { ...source.format, read: () => readTable(filled, options.mapping) };
  yield { choice, apply: () => checkInputOf(readRecording({ ...source, format }, options), options) };
}

/** The rows of these operations that do not have the field at all. A null that is written out is no zero. */
function rowsWithout(
  { table, mapping }: MappedTable,
  name: string,
  isWanted: (f: string) => boolean,
): number[] {
  const wanted = new Set(
    Object.entries(mapping.operations).flatMap(([text, f]) => (isWanted(f) ? [text] : [])),
  );
  return [...table.lines.keys()].filter(
    (row) => !table.has(name, row) && wanted.has(keyText(table.cell(mapping.columns.f, row))),
  );
}
