/** Describes how to read a file (contract/schemas/mapping.schema.json). Omitted fields are inferred. */
import type { Json } from '../../base/json.ts';
import type { WriteOrder } from '../../contract/claim.ts';
import { UsageError } from '../../contract/exit.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { partNames } from '../parts.ts';
import type { Columns } from './roles.ts';
import type { Status } from './statuses.ts';
import type { Table } from './table.ts';
import type { TimeUnit } from './times.ts';

/** `refused`: a read found nothing, or an operation such as cas returned false. `info`: the outcome is unknown. */
export type FlagMeaning = 'refused' | 'info';

export interface Mapping {
  /** The column for each role. `key` may join several, as in `table+id`. */
  readonly columns?: Columns;
  /** The spec's name for each operation in the file. */
  readonly operations?: Readonly<Record<string, string>>;
  /** The meaning of each value in the status column. */
  readonly statuses?: Readonly<Record<string, Status>>;
  /** For true/false columns without a role, what their values say about an operation that otherwise succeeded. */
  readonly flags?: Readonly<Record<string, { readonly true?: FlagMeaning; readonly false?: FlagMeaning }>>;
  /** Values that stand for null. */
  readonly nulls?: readonly Json[];
  /** The unit of times that have none in their cells or in their column's name. */
  readonly timeUnit?: TimeUnit;
  /** The initial state of every key. */
  readonly initial?: Json;
  readonly spec?: string;
  /** Whether an acknowledged write may lose to one that ended before it started (`merged`) or not (`log`). */
  readonly writeOrder?: WriteOrder;
}

/** A table with a mapping that is complete enough to read its rows. */
export interface MappedTable {
  readonly table: Table;
  readonly mapping: Mapping & Required<Pick<Mapping, 'columns' | 'operations' | 'statuses' | 'nulls'>>;
}

/** Throws UsageError unless the value matches the schema. */
export function validMapping(value: unknown): Mapping {
  const problems = schemaProblems('mapping', value);
  if (problems.length > 0) throw new UsageError(`invalid mapping: ${problems.join('; ')}`);
  return value as Mapping;
}

/** Applies `changes` to a mapping. Columns are merged, and other fields are replaced. */
export function overridden(mapping: Mapping, changes: Mapping): Mapping {
  const columns = changes.columns && { ...mapping.columns, ...changes.columns };
  return { ...mapping, ...changes, ...(columns && { columns }) };
}

/** Whether a mapping has fields that only apply to tables. */
export function describesTable({ columns, statuses, flags, timeUnit }: Mapping = {}): boolean {
  return (columns ?? statuses ?? flags ?? timeUnit) !== undefined;
}

/** The named columns that have no role, and hold no part of a value. */
export function ignoredColumns({
  table,
  mapping: { columns, operations, flags = {} },
}: MappedTable): string[] {
  const parts = [...new Set(Object.values(operations))].flatMap((f) => partNames(f, table.names));
  const used = new Set(['', ...Object.values(columns), ...(columns.key?.split('+') ?? []), ...parts]);
  return table.names.filter((name) => !used.has(name) && Object.keys(flags[name] ?? {}).length === 0);
}
