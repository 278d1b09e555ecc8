/**
 * Writes grades.csv. With a roster it keeps the rows and columns and adds the grades, so that the platform that
 * exported the roster can import the file. Without one it has a row per submission.
 */
import { csvLine, plainText } from '../../contract/spreadsheet.ts';
import type { SubmissionGrade } from '../../contract/grading.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { feedbackOf } from './feedback.ts';
import type { MatchedRoster, Roster } from './roster.ts';

/** The columns that learning platforms export to be filled in, in English and Spanish. */
const gradeColumn = /^(grade|score|mark|nota|calificaci[oó]n|puntuaci[oó]n)$/i;
const maxColumn = /^(maximum grade|max(imum)? (grade|score|points)|(calificaci[oó]n|nota) m[aá]xima)$/i;
const feedbackColumn =
  /^(feedback( comments)?|retroalimentaci[oó]n|comentarios( de (la )?retroalimentaci[oó]n)?)$/i;

/** Spreadsheets need this to detect UTF-8. */
const byteOrderMark = '\ufeff';

export function gradesCsv(
  submissions: readonly SubmissionGrade[],
  language: string,
  listed?: MatchedRoster,
): string {
  const lines =
    listed === undefined ? plainLines(submissions, language) : rosterLines(submissions, language, listed);
  const text = lines.map((line) => `${line}\r\n`).join('');
  return /\P{ASCII}/u.test(text) ? byteOrderMark + text : text;
}

function plainLines(submissions: readonly SubmissionGrade[], language: string): readonly string[] {
  const ids = itemsIn(submissions);
  return [
    csvLine(['submission', 'score', 'max', ...ids, 'feedback']),
    ...submissions.map((grade) =>
      csvLine([
        plainText(grade.name),
        String(grade.score),
        String(grade.max),
        ...pointsIn(grade, ids),
        feedbackCell(grade, language),
      ]),
    ),
  ];
}

function rosterLines(
  submissions: readonly SubmissionGrade[],
  language: string,
  { roster, matched }: MatchedRoster,
): readonly string[] {
  const { above, columns, rows, separator } = roster;
  const place = (name: RegExp): number => columns.findIndex((column) => name.test(column.trim()));
  const [grade, most, feedback] = [gradeColumn, maxColumn, feedbackColumn].map(place) as [
    number,
    number,
    number,
  ];
  // A platform that exports both columns rejects additional ones.
  const isForm = grade >= 0 && feedback >= 0;
  const ids = isForm ? [] : itemsIn(submissions);
  const further = isForm
    ? []
    : [...(grade < 0 ? ['score'] : []), 'max', ...ids, ...(feedback < 0 ? ['feedback'] : [])];
  const byName = new Map(submissions.map((one) => [one.name, one]));
  const sign = decimalSign(roster);
  const number = (value: number | string): string => String(value).replace('.', sign);
  const lineOf = (row: readonly string[]): string => {
    const submission = matched.submissionOf.get(row);
    const found = byName.get(submission ?? '');
    const cells = columns.map((_, at) => originalCell(row[at] ?? ''));
    // An ungraded submission gets no feedback: it belongs to another shard, or grading was interrupted.
    const words =
      found !== undefined
        ? feedbackCell(found, language)
        : submission === undefined
          ? gradeWords(language).notHandedIn
          : '';
    const score = found === undefined ? '' : number(scaled(found, most < 0 ? undefined : row[most]));
    if (grade >= 0) cells[grade] = score;
    if (feedback >= 0) cells[feedback] = words;
    if (isForm) return csvLine(cells, separator);
    return csvLine(
      [
        ...cells,
        ...(grade < 0 ? [score] : []),
        found === undefined ? '' : number(found.max),
        ...(found === undefined ? ids.map(() => '') : pointsIn(found, ids).map(number)),
        ...(feedback < 0 ? [words] : []),
      ],
      separator,
    );
  };
  return [
    ...above.map((row) => csvLine(row.map(originalCell), separator)),
    csvLine([...columns, ...further], separator),
    ...rows.map(lineOf),
  ];
}

/** Escapes formulas, but leaves signed numbers and phone numbers unchanged. */
function originalCell(cell: string): string {
  return /^\s*[+-][\d\s().,/-]*$/.test(cell) ? cell : plainText(cell);
}

/**
 * Follows the numbers in the roster. Without any, a semicolon separator implies a locale with decimal commas,
 * where a spreadsheet would read 7.5 as 7 May.
 */
function decimalSign({ rows, separator }: Roster): string {
  const number = rows.flat().find((cell) => /^\s*\d+[.,]\d{1,2}\s*$/.test(cell));
  if (number !== undefined) return number.includes(',') ? ',' : '.';
  return separator === ';' ? ',' : '.';
}

/** The score on the roster's scale. */
function scaled({ score, max }: SubmissionGrade, most: string | undefined): string {
  const scale = Number(most?.trim().replace(',', '.') || Number.NaN);
  return scale > 0 && max > 0 ? ((score * scale) / max).toFixed(2) : String(score);
}

function feedbackCell(grade: SubmissionGrade, language: string): string {
  return plainText(feedbackOf(grade, language));
}

function itemsIn(submissions: readonly SubmissionGrade[]): readonly string[] {
  return [...new Set(submissions.flatMap(({ items }) => items.map(({ id }) => id)))];
}

function pointsIn({ items }: SubmissionGrade, ids: readonly string[]): readonly string[] {
  return ids.map((id) => String(items.find((item) => item.id === id)?.points ?? ''));
}
