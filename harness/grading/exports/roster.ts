/**
 * Parses a class roster as spreadsheets and learning platforms export it: any separator, optional rows of titles and totals, and
 * students identified by name, number or email address.
 */
import Papa from 'papaparse';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { numberIn, type Row } from './cells.ts';
import { headerIn, namesUnder } from './rosterHeader.ts';
import { withoutTotals } from './rosterTotals.ts';

export interface ClassRoster {
  /** Rows above the header. */
  readonly above: readonly (readonly string[])[];
  /** The header as it was written: one row or two. */
  readonly headings: readonly Row[];
  /** The name of each column. */
  readonly columns: readonly string[];
  /** Canvas's rows between the header and the students. */
  readonly below: readonly (readonly string[])[];
  /** One row per student. */
  readonly rows: readonly (readonly string[])[];
  /** Totals and averages after the students. */
  readonly totals: readonly Row[];
  readonly separator: string;
  /** The platform that exported the file, and will import it. Its importer expects no extra columns. */
  readonly platform: 'canvas' | 'moodle' | undefined;
}

/** Canvas appends the assignment's id to its title. */
export const assignmentId: RegExp = /\s*\(\d+\)$/;

/** `file` is used only in error messages. Throws UsageError. */
export function readRoster(text: string, file: string): ClassRoster {
  const [hint = '', delimiter = ''] = /^"?sep=(.)"?(?:\r\n?|\n)/i.exec(text) ?? [];
  const { data, errors, meta } = Papa.parse<string[]>(withLineFeeds(text.slice(hint.length)), {
    delimiter,
    newline: '\n',
    skipEmptyLines: 'greedy',
  });
  const quoteError = errors.find(({ type }) => type === 'Quotes');
  if (quoteError !== undefined)
    throw new UsageError(
      message('roster-syntax', { file, line: (quoteError.row ?? 0) + 1, error: quoteError.message }),
    );
  const table = data.filter((row) => !isMetadataRow(row));
  const { start = 0, end = table.length } = headerIn(table) ?? {};
  const body = table.slice(end);
  if (body.length === 0) throw new UsageError(message('empty-roster', { file }));
  const headings = table.slice(start, end);
  const headerAt = data.indexOf(headings[0]!);
  const below = data.slice(headerAt).filter(isMetadataRow);
  const rows = withoutTotals(body);
  // A teacher's notes may stand in a column without a heading.
  const length = rows.reduce(
    (most, row) => Math.max(most, row.findLastIndex((cell) => cell !== '') + 1),
    Math.max(...headings.map((row) => row.length)),
  );
  const columns = namesUnder(headings, length);
  return {
    above: data.slice(0, headerAt),
    headings,
    columns,
    below,
    rows,
    totals: body.slice(rows.length),
    separator: meta.delimiter || ',',
    platform: isCanvas(columns, below) ? 'canvas' : isMoodle(columns, rows) ? 'moodle' : undefined,
  };
}

/** Rows that were appended with another editor end differently. Line ends inside quoted cells stay as they are. */
function withLineFeeds(text: string): string {
  const quotedCellOrLineEnd = /((?<=^|[,;\t|\r\n])"[^"]*(?:""[^"]*)*")|\r\n?/g;
  return text.replace(quotedCellOrLineEnd, (_, quoted?: string) => quoted ?? '\n');
}

/** Canvas does not translate these. The row of points may have been deleted. */
function isCanvas(columns: Row, below: readonly Row[]): boolean {
  const has = (name: string): boolean => columns.some((column) => column.trim() === name);
  return (
    below.some(isPointsPossibleRow) ||
    (has('ID') && has('Section') && columns.some((name) => assignmentId.test(name)))
  );
}

/** Moodle translates everything, so a worksheet is known by its shape (mod/assign/gradingtable.php). */
function isMoodle(columns: Row, rows: readonly Row[]): boolean {
  const [label, other] = new Set(rows.map((row) => participantOf(row)?.label));
  if (label === undefined || other !== undefined || !rows.every(participantOf)) return false;
  return /^(participant|teilnehm|partecip|deelnem)/i.test(label) || moodleScaleColumn(columns, rows) >= 0;
}

/** The first cell of a Moodle worksheet: `Participant 101`, or `Teilnehmer/in101`. */
export function participantOf([first = '']: Row):
  | { readonly label: string; readonly id: string }
  | undefined {
  const [, label, id = ''] = /^(\p{L}\D{2,}?)\s*(\d+)$/u.exec(first.trim()) ?? [];
  return label === undefined ? undefined : { label, id };
}

/**
 * The column after a worksheet's grades, or -1. It has the same maximum, or the same lines of a scale of words, in
 * every row. At least two columns follow it.
 */
export function moodleScaleColumn(columns: Row, rows: readonly Row[]): number {
  const isBlankOrNumber = (cell = ''): boolean => cell.trim() === '' || numberIn(cell) !== undefined;
  const candidates = [...columns.keys()].slice(2, -2);
  const isMaximum = (at: number): boolean =>
    numberIn(commonCell(rows, at) ?? '') !== undefined && rows.every((row) => isBlankOrNumber(row[at - 1]));
  const isScale = (at: number): boolean => {
    const grades = commonCell(rows, at)?.split(/\s*\n\s*/) ?? [];
    return grades.length > 1 && rows.every((row) => ['', ...grades].includes(row[at - 1]?.trim() ?? ''));
  };
  return candidates.findLast((at) => isMaximum(at) || isScale(at)) ?? -1;
}

/** The cell that all rows have in this column, if they agree. */
export function commonCell(rows: readonly Row[], column: number): string | undefined {
  const [only, other] = new Set(rows.map((row) => row[column]?.trim() ?? ''));
  return other === undefined ? only : undefined;
}

/** Whether Canvas's importer (lib/gradebook_importer.rb) treats the row as column metadata rather than a student. */
function isMetadataRow(row: readonly string[]): boolean {
  return isPointsPossibleRow(row) || row.every((cell) => /^\s*(Muted|Manual Posting.*)?\s*$/i.test(cell));
}

/** Whether this is the Canvas row that lists each assignment's maximum points. */
export function isPointsPossibleRow([first = '']: readonly string[]): boolean {
  return first.includes('Points Possible');
}

/** The column of GitHub logins, such as Classroom's `github_username`, or -1. */
export function githubColumn({ columns }: ClassRoster): number {
  return columns.findIndex((name) =>
    /^((usuario|cuenta) (de )?)?github([ _]?(user ?name|user|login|handle|account))?$/i.test(name.trim()),
  );
}

export function labelOf(roster: ClassRoster, row: Row): string {
  const { columns } = roster;
  // In Classroom's files, the identifier is what the teacher calls the student. `name` is from their GitHub profile.
  const identifier = columns.findIndex((name) => /^(roster_)?identifier$/.test(name.trim()));
  const login = githubColumn(roster);
  if (identifier >= 0 && login >= 0) return (row[identifier] || row[login] || '').trim();
  const named = row.filter((_, at) =>
    /name|nombre|apellido|student|alumn|estudiante|^nome?\b|naam/i.test(columns[at] ?? ''),
  );
  return (named.length > 0 ? named : row.slice(0, 1)).join(' ').trim();
}
