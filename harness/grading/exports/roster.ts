/**
 * Parses a class roster as spreadsheets and learning platforms export it: any separator, optional title rows, and
 * students identified by name, number or email address.
 */
import Papa from 'papaparse';
import { UsageError } from '../../contract/exit.ts';
import { platformName, prefixName, type PlatformName } from '../submissions/platformNames.ts';

type Row = readonly string[];

export interface ClassRoster {
  /** Rows above the header. */
  readonly above: readonly (readonly string[])[];
  readonly columns: readonly string[];
  /** Canvas's rows between the header and the students. */
  readonly below: readonly (readonly string[])[];
  /** One row per student. */
  readonly rows: readonly (readonly string[])[];
  readonly separator: string;
}

export interface MatchedRoster {
  readonly roster: ClassRoster;
  readonly matched: RosterMatch;
  /** Name of the grade column, if the user chose one. */
  readonly column?: string | undefined;
}

const titleRowsMax = 20;

/** `file` is used only in error messages. Throws UsageError. */
export function readRoster(text: string, file: string): ClassRoster {
  const { data, errors, meta } = Papa.parse<string[]>(text.replace(/^sep=.\r?\n/i, ''), {
    skipEmptyLines: 'greedy',
  });
  const quoteError = errors.find(({ type }) => type === 'Quotes');
  if (quoteError !== undefined)
    throw new UsageError(`the roster ${file}, line ${(quoteError.row ?? 0) + 1}: ${quoteError.message}`);
  const widths = data.map((row) => row.filter((cell) => cell.trim() !== '').length);
  const width = Math.max(0, ...widths.slice(0, titleRowsMax));
  const header = widths.findIndex((filled) => filled >= Math.max(width > 1 ? 2 : 1, width / 2));
  const columns = data[header];
  const rest = data.slice(header + 1);
  const rows = rest.filter((row) => !isMetadataRow(row));
  if (columns === undefined || rows.length === 0)
    throw new UsageError(
      `the roster ${file} has no students: expected a header row, then one row per student`,
    );
  return {
    above: data.slice(0, header),
    columns,
    below: rest.filter(isMetadataRow),
    rows,
    separator: meta.delimiter || ',',
  };
}

/** Whether Canvas's importer (lib/gradebook_importer.rb) treats the row as column metadata rather than a student. */
function isMetadataRow(row: readonly string[]): boolean {
  return isPointsPossibleRow(row) || row.every((cell) => /^\s*(Muted|Manual Posting.*)?\s*$/i.test(cell));
}

/** Whether this is the Canvas row that lists each assignment's maximum points. */
export function isPointsPossibleRow([first = '']: readonly string[]): boolean {
  return first.includes('Points Possible');
}

export interface RosterMatch {
  /** The submission of each roster row. */
  readonly submissionOf: ReadonlyMap<readonly string[], string>;
  /** Submissions that match no student, or several. */
  readonly unmatched: readonly string[];
  /** The names of students without a submission. */
  readonly missing: readonly string[];
}

/** Matches submissions to students by folder or archive name. O(names × rows). */
export function matchRoster({ columns, rows }: ClassRoster, submissions: readonly string[]): RosterMatch {
  const known = rows.map((row) => ({ row, names: new Set(namesIn(row)) }));
  const named = (name: string): readonly Row[] =>
    known.filter(({ names }) => names.has(normalizeName(name))).map(({ row }) => row);
  const group = columns.findIndex((column) => /^(group|team|grupo|equipo)$/i.test(column.trim()));
  const submissionOf = new Map<Row, string>();
  const unmatched: string[] = [];
  for (const submission of submissions) {
    const platform = platformName(submission) ?? prefixName(submission);
    const members = rows.filter(
      (row) =>
        group >= 0 && normalizeName(row[group] ?? '') === normalizeName(platform?.person ?? submission),
    );
    const candidates = [
      ...(platform === undefined ? [] : [byPlatformId(platform, columns, rows, named)]),
      ...namesOf(submission).map(named),
    ];
    const found = members.length > 0 ? members : (candidates.find((matches) => matches.length === 1) ?? []);
    if (found.length === 0 || found.some((row) => submissionOf.has(row))) unmatched.push(submission);
    else for (const row of found) submissionOf.set(row, submission);
  }
  const missing = rows.filter((row) => !submissionOf.has(row)).map((row) => labelOf(columns, row));
  return { submissionOf, unmatched, missing };
}

/**
 * Canvas has a separate id column. Moodle embeds the id, as in `Participant 101`, and it may be a group id, so the
 * name must match too.
 */
function byPlatformId(
  { person, id }: PlatformName,
  columns: Row,
  rows: readonly Row[],
  named: (name: string) => readonly Row[],
): readonly Row[] {
  const column = columns.findIndex((name) => name.trim() === 'ID');
  if (column >= 0) return rows.filter((row) => row[column]?.trim() === id);
  const hasId = ([identifier = '']: Row): boolean => identifier.trim().endsWith(` ${id}`);
  return [...new Set([...named(`${person} ${id}`), ...named(person)])].filter(hasId);
}

/** Ignores case, accents, punctuation and word order: "García, Ana" equals "ana_garcia". */
function normalizeName(text: string): string {
  const words = text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[\p{L}\d]+/gu);
  return (words ?? []).sort().join(' ');
}

/**
 * Strings that may identify a row: any cell, two adjacent cells (first and last name), or the local part of an email
 * address.
 */
function namesIn(row: readonly string[]): readonly string[] {
  const cells = row.filter((cell) => /[\p{L}\d]{2}/u.test(cell));
  const pairs = cells.slice(1).map((cell, at) => `${cells[at]} ${cell}`);
  const addresses = cells.flatMap((cell) => /^([^@\s]+)@/.exec(cell.trim())?.[1] ?? []);
  return [...cells, ...pairs, ...addresses].map(normalizeName);
}

/** Candidate student names for a submission: its full name first, then its parts, as in `garcia_12345_lab`. */
function namesOf(submission: string): readonly string[] {
  const parts = submission.split('_');
  const numbers = parts.filter((part) => /^\d{3,}$/.test(part));
  const hasName = parts.length > 2 || numbers.length > 0;
  // In Canvas file names, the second number is a file id, which may equal another student's id.
  const ids = platformName(submission) === undefined ? numbers : numbers.slice(0, 1);
  return [submission, ...(hasName ? parts.slice(0, 1) : []), ...ids].filter(
    (name) => normalizeName(name) !== '',
  );
}

export function labelOf(columns: readonly string[], row: readonly string[]): string {
  const named = row.filter((_, at) =>
    /name|nombre|apellido|student|alumn|estudiante/i.test(columns[at] ?? ''),
  );
  return (named.length > 0 ? named : row.slice(0, 1)).join(' ').trim();
}
