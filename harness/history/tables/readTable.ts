/** Reads a table in two steps: infer its mapping, then apply it. */
import { HistoryBuilder } from '../columns/history.ts';
import type { HistoryRead } from '../formats/format.ts';
import { readEventRows } from './eventRows.ts';
import { inferMapping } from './infer.ts';
import type { Mapping } from './mapping.ts';
import { readOperationRows } from './operationRows.ts';
import { groupedByTransaction } from './statements.ts';
import type { Table } from './table.ts';

/** Throws UsageError or HistoryFileError. O(rows log rows). */
export function readTable(table: Table, given: Mapping = {}, isText = false): HistoryRead {
  if (table.length === 0) return { history: new HistoryBuilder().build(), warnings: [] };
  const mapped = inferMapping(table, given, isText);
  const hasEventRows = mapped.mapping.columns.event !== undefined;
  return {
    ...(hasEventRows ? readEventRows(mapped) : readOperationRows(groupedByTransaction(mapped))),
    mapped,
  };
}
