/**
 * Parses a class roster as spreadsheets and learning platforms export it: any separator, optional title rows, and
 * students identified by name, number or email address.
 */
import Papa from 'papaparse';
import { UsageError } from '../../contract/exit.ts';

export interface Roster {
  /** Rows above the header. */
  readonly above: readonly (readonly string[])[];
  readonly columns: readonly string[];
  /** One per student. */
  readonly rows: readonly (readonly string[])[];
  readonly separator: string;
}

export interface MatchedRoster {
  readonly roster: Roster;
  readonly matched: Matched;
}

const titlesMax = 20;

/** `file` is for messages. Throws UsageError. */
export function readRoster(text: string, file: string): Roster {
  const { data, errors, meta } = Papa.parse<string[]>(text.replace(/^sep=.\r?\n/i, ''), {
    skipEmptyLines: 'greedy',
  });
  const broken = errors.find(({ type }) => type === 'Quotes');
  if (broken !== undefined)
    throw new UsageError(`the roster ${file}, line ${(broken.row ?? 0) + 1}: ${broken.message}`);
  const widths = data.map((row) => row.filter((cell) => cell.trim() !== '').length);
  const width = Math.max(0, ...widths.slice(0, titlesMax));
  const header = widths.findIndex((filled) => filled >= Math.max(width > 1 ? 2 : 1, width / 2));
  const columns = data[header];
  if (columns === undefined || data.length <= header + 1)
    throw new UsageError(
      `the roster ${file} has no students: expected a header row, then one row per student`,
    );
  return {
    above: data.slice(0, header),
    columns,
    rows: data.slice(header + 1),
    separator: meta.delimiter || ',',
  };
}

export interface Matched {
  /** The submission of each roster row. */
  readonly submissionOf: ReadonlyMap<readonly string[], string>;
  /** Submissions that match no student, or several. */
  readonly unmatched: readonly string[];
  /** The names of students without a submission. */
  readonly missing: readonly string[];
}

/** Matches submissions with students by folder or archive name. O(names × rows). */
export function matchRoster({ columns, rows }: Roster, submissions: readonly string[]): Matched {
  const known = rows.map((row) => ({ row, names: new Set(namesIn(row)) }));
  const submissionOf = new Map<readonly string[], string>();
  const unmatched: string[] = [];
  for (const submission of submissions) {
    const found = candidatesOf(submission)
      .map((name) => known.filter(({ names }) => names.has(name)))
      .find((fitting) => fitting.length === 1)?.[0];
    if (found === undefined || submissionOf.has(found.row)) unmatched.push(submission);
    else submissionOf.set(found.row, submission);
  }
  const missing = rows.filter((row) => !submissionOf.has(row)).map((row) => labelOf(columns, row));
  return { submissionOf, unmatched, missing };
}

/** Ignores case, accents, punctuation and word order: "García, Ana" equals "ana_garcia". */
function plain(text: string): string {
  const words = text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[\p{L}\d]+/gu);
  return (words ?? []).sort().join(' ');
}

/** What may identify a row: any cell, two adjacent cells (first and last name), or the local part of an email address. */
function namesIn(row: readonly string[]): readonly string[] {
  const cells = row.filter((cell) => /[\p{L}\d]{2}/u.test(cell));
  const pairs = cells.slice(1).map((cell, at) => `${cells[at]} ${cell}`);
  const addresses = cells.flatMap((cell) => /^([^@\s]+)@/.exec(cell.trim())?.[1] ?? []);
  return [...cells, ...pairs, ...addresses].map(plain);
}

/** The name itself first, then its parts: Moodle writes `Ana García_12345_assignsubmission_file_`, Canvas `garciaana_12345_678_x`. */
function candidatesOf(submission: string): readonly string[] {
  const parts = submission.split('_');
  const numbers = parts.filter((part) => /^\d{3,}$/.test(part));
  return [submission, ...(parts.length > 2 ? [parts[0] ?? ''] : []), ...numbers]
    .map(plain)
    .filter((name) => name !== '');
}

function labelOf(columns: readonly string[], row: readonly string[]): string {
  const named = row.filter((_, at) =>
    /name|nombre|apellido|student|alumn|estudiante/i.test(columns[at] ?? ''),
  );
  return (named.length > 0 ? named : row.slice(0, 1)).join(' ').trim();
}
