/**
 * Writes grades.csv. Given a roster, it keeps the roster's rows and columns and adds the grades, so that the platform
 * that exported the roster can import the file. Otherwise it writes one row per submission.
 */
import { csvLine, plainText } from '../../text/spreadsheet.ts';
import type { SubmissionGrade } from '../../contract/grading.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { feedbackOf } from './feedback.ts';
import { gradeColumns } from './gradeColumns.ts';
import type { MatchedRoster, ClassRoster } from './roster.ts';

/** Spreadsheets need this to detect UTF-8. */
const byteOrderMark = '\ufeff';

export function gradesCsv(
  submissions: readonly SubmissionGrade[],
  language: string,
  matchedRoster?: MatchedRoster,
): string {
  const lines =
    matchedRoster === undefined
      ? plainLines(submissions, language)
      : rosterLines(submissions, language, matchedRoster);
  const text = lines.map((line) => `${line}\r\n`).join('');
  return /\P{ASCII}/u.test(text) ? byteOrderMark + text : text;
}

function plainLines(submissions: readonly SubmissionGrade[], language: string): readonly string[] {
  const ids = itemIds(submissions);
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
  { roster, matched, column }: MatchedRoster,
): readonly string[] {
  const { above, columns, below, rows, separator } = roster;
  const { grade, feedback, platform, maximum } = gradeColumns(roster, column);
  const ids = itemIds(submissions);
  const byName = new Map(submissions.map((one) => [one.name, one]));
  const decimal = decimalSeparator(roster);
  const number = (value: number | string): string => String(value).replace('.', decimal);
  const extraCells = <Cell>(score: Cell, details: readonly Cell[], comment: Cell): readonly Cell[] =>
    platform === undefined
      ? [...(grade < 0 ? [score] : []), ...details, ...(feedback < 0 ? [comment] : [])]
      : [];
  const cellsOf = (row: readonly string[]): readonly string[] => {
    const cells = columns.map((_, at) => originalCell(row[at] ?? ''));
    const submission = matched.submissionOf.get(row);
    const found = byName.get(submission ?? '');
    // An importer applies every changed cell, so ungraded rows keep the values that the teacher entered.
    if (found === undefined) {
      const comment = submission === undefined ? gradeWords(language).noSubmission : '';
      return [...cells, ...extraCells('', ['', ...ids.map(() => '')], comment)];
    }
    const score = number(scaled(found, maximum(row)));
    const comment = feedbackOf(found, language);
    if (grade >= 0 && !found.needsPerson) cells[grade] = score;
    if (feedback >= 0) cells[feedback] = plainText(platform === 'moodle' ? asHtml(comment) : comment);
    return [
      ...cells,
      ...extraCells(score, [found.max, ...pointsIn(found, ids)].map(number), plainText(comment)),
    ];
  };
  return [
    ...above.map((row) => row.map(originalCell)),
    [...columns, ...extraCells('score', ['max', ...ids], 'feedback')],
    ...below.map((row) => row.map(originalCell)),
    ...rows.map(cellsOf),
  ].map((cells) => csvLine(cells, separator));
}

/** Moodle stores a comment as HTML, and feedback quotes what the program returned. */
function asHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('\n', '<br>');
}

/** Escapes formulas, but leaves signed numbers and phone numbers unchanged. */
function originalCell(cell: string): string {
  return /^\s*[+-][\d\s().,/-]*$/.test(cell) ? cell : plainText(cell);
}

/**
 * Uses the decimal separator of the numbers in the roster. If there are none, a semicolon delimiter implies a locale
 * with decimal commas, where a spreadsheet would read 7.5 as 7 May.
 */
function decimalSeparator({ below, rows, separator }: ClassRoster): string {
  const number = [...below, ...rows].flat().find((cell) => /^\s*\d+[.,]\d{1,2}\s*$/.test(cell));
  if (number !== undefined) return number.includes(',') ? ',' : '.';
  return separator === ';' ? ',' : '.';
}

/** The score on the roster's scale. */
function scaled({ score, max }: SubmissionGrade, maximum: string | undefined): string {
  const scale = Number(maximum?.trim().replace(',', '.') || Number.NaN);
  return scale > 0 && max > 0 ? ((score * scale) / max).toFixed(2) : String(score);
}

function feedbackCell(grade: SubmissionGrade, language: string): string {
  return plainText(feedbackOf(grade, language));
}

function itemIds(submissions: readonly SubmissionGrade[]): readonly string[] {
  return [...new Set(submissions.flatMap(({ items }) => items.map(({ id }) => id)))];
}

function pointsIn({ items }: SubmissionGrade, ids: readonly string[]): readonly string[] {
  return ids.map((id) => String(items.find((item) => item.id === id)?.points ?? ''));
}
