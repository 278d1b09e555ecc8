/**
 * Writes grades.csv. Given a roster, it keeps the roster's rows and columns and adds the grades, so that the platform
 * that exported the roster can import the file. Otherwise it writes one row per submission.
 */
import { csvLine, plainText } from '../../text/spreadsheet.ts';
import type { SubmissionGrade } from '../../contract/grading.ts';
import { legible } from '../../../reports/data/text.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { entryFor, type MatchedRoster } from './entries.ts';
import { feedbackOf } from './feedback.ts';
import { addedColumn } from './gradeColumns.ts';
import type { Row } from './cells.ts';
import type { ClassRoster } from './roster.ts';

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
  // Gradescope names a submission by a number.
  const hasSubmitters = submissions.some(({ submitters }) => submitters !== undefined);
  return [
    csvLine(['submission', 'score', 'max', ...ids, 'feedback', ...(hasSubmitters ? ['student'] : [])]),
    ...submissions.map((grade) =>
      csvLine([
        plainText(legible(grade.name)),
        grade.needsPerson ? '' : String(grade.score),
        String(grade.max),
        ...pointsIn(grade, ids),
        feedbackCell(grade, language),
        ...(hasSubmitters ? [plainText(legible(grade.student ?? ''))] : []),
      ]),
    ),
  ];
}

function rosterLines(
  submissions: readonly SubmissionGrade[],
  language: string,
  matchedRoster: MatchedRoster,
): readonly string[] {
  const { roster, matched } = matchedRoster;
  const { above, headings, columns, below, rows, totals, separator, platform } = roster;
  const { grade, feedback } = matchedRoster.columns;
  const ids = itemIds(submissions);
  const decimal = decimalSeparator(roster);
  const number = (value: number | string): string => String(value).replace('.', decimal);
  const extraCells = (score: string, details: Row, comment: string): Row =>
    platform === undefined || grade < 0
      ? [...(grade < 0 ? [score] : []), ...details, ...(feedback < 0 ? [comment] : [])]
      : [];
  // Moodle imports the grade and the comments, which come last. Canvas imports what follows the student's name.
  const isImported = (at: number): boolean =>
    platform === 'canvas'
      ? at > 1
      : platform === 'moodle' && [grade, feedback, columns.length - 1].includes(at);
  const original = (row: Row): string[] =>
    row.map((cell, at) => (isImported(at) ? cell : withoutFormula(cell)));
  const cellsOf = (row: Row): Row => {
    const cells = original(columns.map((_, at) => row[at] ?? ''));
    const { grade: found, score, comment } = entryFor(row, submissions, language, matchedRoster);
    if (found === undefined) {
      const hasWork = matched.submissionsOf.has(row) || matched.disputed.has(row);
      const note = hasWork ? '' : gradeWords(language).noSubmission;
      return [...cells, ...extraCells('', ['', ...ids.map(() => '')], note)];
    }
    if (grade >= 0 && score !== undefined) cells[grade] = number(score);
    if (feedback >= 0 && comment !== undefined) cells[feedback] = comment;
    const maximum = matchedRoster.columns.maximum(row);
    const details = [typeof maximum === 'number' ? maximum : found.max, ...pointsIn(found, ids)].map(number);
    return [...cells, ...extraCells(number(score ?? ''), details, comment ?? '')];
  };
  const header = headings.map((row) => columns.map((_, at) => row[at] ?? ''));
  header[0]!.push(...extraCells(addedColumn, ['max', ...ids], 'feedback'));
  return [
    ...above.map(original),
    ...header,
    ...below.map(original),
    ...rows.map(cellsOf),
    ...totals.map(original),
  ].map((cells) => csvLine(cells, separator));
}

/** Leaves phone numbers unchanged, and notes such as "- late", which call no function and refer to no other file. */
function withoutFormula(cell: string): string {
  return /^\s*[+-]([\d\s().,/-]*|\s[^(|!]*)$/.test(cell) ? cell : plainText(cell);
}

/**
 * Uses the decimal separator of the numbers in the roster. If there are none, a semicolon delimiter implies a locale
 * with decimal commas, where a spreadsheet would read 7.5 as 7 May.
 */
function decimalSeparator({ below, rows, separator }: ClassRoster): string {
  const number = [...below, ...rows].flat().find((cell) => /^\s*\d+([.,]\d{3})*[.,]\d{1,2}\s*$/.test(cell));
  if (number !== undefined) return /,\d{1,2}\s*$/.test(number) ? ',' : '.';
  return separator === ';' ? ',' : '.';
}

function feedbackCell(grade: SubmissionGrade, language: string): string {
  return plainText(legible(feedbackOf(grade, language)));
}

function itemIds(submissions: readonly SubmissionGrade[]): readonly string[] {
  return [...new Set(submissions.flatMap(({ items }) => items.map(({ id }) => id)))];
}

function pointsIn({ items }: SubmissionGrade, ids: readonly string[]): readonly string[] {
  const judged = items.filter(({ status }) => status !== 'withheld');
  return ids.map((id) => String(judged.find((item) => item.id === id)?.points ?? ''));
}
