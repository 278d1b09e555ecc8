/**
 * An in-memory table, stored by column. CSV rows and JSON objects are both loaded into one before they are
 * interpreted.
 */
import type { Json, JsonObject } from '../../base/json.ts';
import { HistoryFileError } from '../historyWriter.ts';

export interface Row<Fields = Partial<JsonObject>> {
  /** Starts at 1. */
  readonly line: number;
  readonly fields: Fields;
}

/** A cell is undefined where a JSON object lacks the field. */
type Column = (Json | undefined)[];

/** About 2 GB. */
const lengthMax = 10_000_000;
/** Further field names are dropped. JSON objects that all have different fields are not a table. */
const columnsMax = 1000;

export class Table {
  /** For messages. */
  readonly file: string;
  readonly lines: readonly number[];
  private readonly columns: ReadonlyMap<string, Column>;

  private constructor(file: string, lines: readonly number[], columns: ReadonlyMap<string, Column>) {
    this.file = file;
    this.lines = lines;
    this.columns = columns;
  }

  static of(file: string, rows: Iterable<Row>, rowsMax = Infinity): Table {
    const lines: number[] = [];
    const columns = new Map<string, Column>();
    for (const { line, fields } of rows) {
      if (lines.length === lengthMax)
        throw new HistoryFileError(file, line, 'a table may have at most 10 million rows; split it by key');
      for (const name of Object.keys(fields)) {
        let column = columns.get(name);
        if (column === undefined && columns.size < columnsMax) columns.set(name, (column = []));
        if (column !== undefined) column[lines.length] = fields[name];
      }
      if (lines.push(line) === rowsMax) break;
    }
    return new Table(file, lines, columns);
  }

  get length(): number {
    return this.lines.length;
  }

  get names(): string[] {
    return [...this.columns.keys()];
  }

  has(name: string | undefined, row: number): boolean {
    return name !== undefined && this.columns.get(name)?.[row] !== undefined;
  }

  /** Null for a missing column or field. */
  cell(name: string | undefined, row: number): Json {
    return name === undefined ? null : (this.columns.get(name)?.[row] ?? null);
  }

  /** The cells of a column that are not null. */
  values(name: string | undefined): Json[] {
    const column = name === undefined ? undefined : this.columns.get(name);
    return column?.filter((cell) => cell !== undefined && cell !== null) ?? [];
  }

  /** By default, only those that the row has. */
  fields(row: number, names = this.names.filter((name) => this.has(name, row))): JsonObject {
    return Object.fromEntries(names.map((name) => [name, this.cell(name, row)]));
  }

  /** The same table with one column added or replaced. */
  with(name: string, cellOf: (row: number) => Json | undefined): Table {
    const column = this.lines.map((_, row) => cellOf(row));
    return new Table(this.file, this.lines, new Map(this.columns).set(name, column));
  }

  /** The first `length` rows. */
  head(length: number): Table {
    const columns = Array.from(this.columns, ([name, column]) => [name, column.slice(0, length)] as const);
    return new Table(this.file, this.lines.slice(0, length), new Map(columns));
  }

  reject(row: number, problem: string): never {
    throw new HistoryFileError(this.file, this.lines[row] ?? 1, problem);
  }
}
