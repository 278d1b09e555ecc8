/** True/false columns that say how an operation ended, such as `won` for a cas or `exists` for a read. */
import type { Json } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { inEnglish } from '../inEnglish.ts';
import { canonicalName } from '../operationNames.ts';
import type { MappedTable, Mapping } from './mapping.ts';
import { presence } from './nested.ts';
import { missingColumn } from './roles.ts';
import { isCallWord, statusNamed, statusOf, typeOf, type Status } from './statuses.ts';
import type { Table } from './table.ts';
import { isRead } from './unmapped.ts';

/** Operations that cannot be refused in their spec, so `false` means either an error or that nothing changed. */
export const infallible = /^(?:write|put|add|append|enqueue|push|send)$/;

export type OperationKind = 'read' | 'conditional' | 'infallible';

/** The successful rows of one operation, split by a column that varies among them. */
export interface Split {
  readonly kind: OperationKind;
  readonly rows: Readonly<Record<'true' | 'false', readonly number[]>>;
  /** The column is false wherever an operation succeeded, so it may well be about something else. */
  readonly isWeak?: boolean;
}

function booleanIn(cell: Json): boolean | undefined {
  if (typeof cell === 'boolean') return cell;
  if (typeof cell !== 'string') return cell === 0 || cell === 1 ? cell === 1 : undefined;
  const word = inEnglish(cell);
  return /^(?:true|t|yes|y|false|f|no|n)$/.test(word) ? /^[ty]/.test(word) : undefined;
}

/** The first row that is neither true, false nor empty, or −1. */
function otherRow(table: Table, name: string): number {
  return table.lines.findIndex((_, row) => booleanIn(table.cell(name, row) ?? false) === undefined);
}

export const isFlag = (table: Table, name: string): boolean => otherRow(table, name) < 0;

function kindOf(f: string): OperationKind {
  if (isRead(f)) return 'read';
  return infallible.test(canonicalName(f) ?? f) ? 'infallible' : 'conditional';
}

/**
 * How a true/false column splits each operation. An operation in which it is constant is left out, because programs often print `false`
 * in fields that do not apply. But `found` always applies to a query, and a column that splits nothing may be the result of a cas. O(rows).
 */
export function splitsBy(mapped: MappedTable, name: string): Split[] {
  const { table, mapping } = mapped;
  const groups = new Map<string, Record<'true' | 'false' | 'blank', number[]>>();
  const isStatus = name === mapping.columns.status;
  const saysOk = (row: number): boolean => statusNamed(table.cell(mapping.columns.error, row)) === 'ok';
  for (let row = 0; row < table.length; row++) {
    const f = mapping.operations[keyText(table.cell(mapping.columns.f, row))] ?? 'txn';
    if (!isSuccess(mapped, f, row)) continue;
    const group = groups.get(f) ?? { true: [], false: [], blank: [] };
    const cell = table.cell(name, row) ?? (isStatus && saysOk(row) ? true : null);
    // A status that was not filtered out means success, however it is spelt.
    group[cell === null ? 'blank' : booleanIn(cell) || isStatus ? 'true' : 'false'].push(row);
    groups.set(f, group);
  }
  // A status that is not just the result of a cas applies to every update, even if none of them succeeded.
  const isGeneral =
    isStatus &&
    [...groups].some(([f, group]) => kindOf(f) !== 'conditional' && group.true.length > 0) &&
    table.values(name).every(booleanIn);
  const splits = [...groups].flatMap(([f, group]) => {
    // If only one value is ever written, as with Go's `omitempty`, an empty cell is the other.
    const orBlank = (rows: number[]): number[] => (rows.length > 0 ? rows : group.blank);
    const rows = {
      true: isGeneral && !isRead(f) ? group.true : orBlank(group.true),
      false: orBlank(group.false),
    };
    const applies =
      isGeneral || rows.true.length > 0 || (presence.test(name) && (isRead(f) || f === 'contains'));
    const varies = applies && rows.false.length > 0 && rows.true !== rows.false;
    return varies ? [{ kind: kindOf(f), rows }] : [];
  });
  const refused = groups.get('cas')?.false ?? [];
  if (splits.length > 0 || refused.length === 0 || presence.test(name)) return splits;
  const isWeak = [...groups.values()].every((group) => group.true.length + group.blank.length === 0);
  return [{ kind: 'conditional', rows: { true: [], false: refused }, isWeak }];
}

function isSuccess(mapped: MappedTable, f: string, row: number): boolean {
  const event = mapped.table.cell(mapped.mapping.columns.event, row);
  if (isCallWord(event) || (typeOf(event) ?? 'ok') !== 'ok') return false;
  return (statusIn(mapped, f, row) ?? 'ok') === 'ok';
}

/** How a row ended, by its status and its error alone. */
export function statusIn({ table, mapping }: MappedTable, f: string, row: number): Status | undefined {
  const status = table.cell(mapping.columns.status, row);
  const error = table.cell(mapping.columns.error, row);
  return statusOf(f, { status, error, output: null }, mapping.statuses);
}

/** Throws UsageError unless these columns exist, and those that are given a meaning hold true or false. */
export function rejectUnusableFlags(table: Table, flags: Mapping['flags'] = {}): void {
  for (const [name, meanings] of Object.entries(flags)) {
    if (!table.names.includes(name)) throw missingColumn(table.file, table.names, name);
    const row = Object.keys(meanings).length === 0 ? -1 : otherRow(table, name);
    if (row >= 0)
      table.reject(row, `expected true or false in ${name}, found ${JSON.stringify(table.cell(name, row))}`);
  }
}

/** What a flag makes of a successful row: another response, or an unknown outcome. */
export type Flagged = { readonly output: null | false } | 'info';

export const refusals: Readonly<Record<OperationKind, Flagged>> = {
  read: { output: null },
  conditional: { output: false },
  infallible: 'info',
};

/** The rows that true/false columns change: those with a role, and then those in the mapping's `flags`. */
export function flaggedRows(mapped: MappedTable): ReadonlyMap<number, Flagged> {
  const { columns, flags = {} } = mapped.mapping;
  const flagged = new Map<number, Flagged>();
  for (const name of [columns.status, columns.swapped])
    if (name !== undefined && isFlag(mapped.table, name))
      for (const { kind, rows } of splitsBy(mapped, name))
        for (const row of rows.false)
          if (name === columns.status) flagged.set(row, 'info');
          else if (kind !== 'read') flagged.set(row, refusals[kind]);
  for (const [name, meanings] of Object.entries(flags))
    for (const { kind, rows } of splitsBy(mapped, name))
      for (const value of ['true', 'false'] as const)
        for (const row of meanings[value] === undefined ? [] : rows[value])
          flagged.set(row, meanings[value] === 'refused' ? refusals[kind] : 'info');
  return flagged;
}
