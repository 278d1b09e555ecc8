/**
 * Bounds the length of statements with their views expanded. SQLite recompiles a view's text wherever it is named, so
 * nested views can double the length at every level. Two dozen short views would keep a node compiling indefinitely,
 * before the statement's cost could be estimated. Every occurrence of a view's name counts, even if it means
 * something else there.
 */
import type { Connection } from './databases.ts';
import { rowsOf } from './instructions.ts';
import { namesIn, canonicalName } from './text.ts';

/** The maximum expanded length in characters, of one statement and of all views together. */
export const expandedLengthMax = 100_000;

type Views = ReadonlyMap<string, string>;

function viewsOf(connection: Connection): Views {
  const rows = rowsOf(connection, "SELECT name, sql FROM sqlite_schema WHERE type = 'view'");
  return new Map(rows.map(([name, sql]) => [canonicalName(String(name)), String(sql)]));
}

/** The reason to reject a statement before compiling it, or null. */
export function lengthProblem(connection: Connection, sql: string): string | null {
  return checkLength(new Lengths(viewsOf(connection)).of(sql));
}

/** The reason to roll back if the views have become too long, or null. */
export function viewsProblem(connection: Connection): string | null {
  const views = viewsOf(connection);
  const lengths = new Lengths(views);
  return checkLength([...views.keys()].reduce((sum, name) => sum + lengths.ofView(name), 0));
}

function checkLength(length: number): string | null {
  return length > expandedLengthMax
    ? `the statement, with its views expanded, is longer than ${expandedLengthMax} characters`
    : null;
}

class Lengths {
  private readonly views: Views;
  /** Memoized lengths. Infinity while a view is being measured, so that cyclic views exceed the limit. */
  private readonly known = new Map<string, number>();

  constructor(views: Views) {
    this.views = views;
  }

  /** A view cannot read itself, so its own name there is either a column or the name being defined. */
  of(sql: string, self: string | null = null): number {
    if (this.views.size === 0) return sql.length;
    return namesIn(sql).reduce((sum, name) => sum + (name === self ? 0 : this.ofView(name)), sql.length);
  }

  /** 0 if `name` is not a view. */
  ofView(name: string): number {
    const known = this.known.get(name);
    const text = this.views.get(name);
    if (known !== undefined || text === undefined) return known ?? 0;
    this.known.set(name, Infinity);
    const length = this.of(text, name);
    this.known.set(name, length);
    return length;
  }
}
