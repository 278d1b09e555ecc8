/** Prints grades for the terminal, as JSON, or for a reporter. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  runtimeOf,
  unchargedLines,
  whyNative,
  whyNotSimulated,
} from '../../../reports/grade/itemEvidence.ts';
import { headline, legible, truncated } from '../../../reports/data/text.ts';
import { accountOf, type AccountList } from '../../../reports/grade/reconciliation.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { exitCodes } from '../../contract/exit.ts';
import {
  isUnscored,
  textIn,
  type Gradebook,
  type ItemGrade,
  type SubmissionGrade,
} from '../../contract/grading.ts';
import { localized } from '../../contract/messages/index.ts';
import { gradescopeResults } from '../../grading/exports/gradescope.ts';
import { suitesOf } from '../../grading/exports/suites.ts';
import { writeAtomically } from '../../store/runFolder.ts';
import { reportTo, type OutputFlags } from '../reporters.ts';
import { print } from '../terminal.ts';
import { noticeWords } from './words.ts';

export interface GradeOutput extends OutputFlags {
  readonly out: string;
}

/** Also sets the exit code. */
export function printGrades(book: Gradebook, { out, language, reporter, json }: GradeOutput): void {
  const { submissions, reconciliation } = book;
  reportTo(reporter, 'grades', suitesOf(submissions, language));
  const [only] = submissions;
  for (const { kind, file } of reporter)
    if (kind === 'gradescope' && file !== undefined && only !== undefined)
      writeAtomically(file, `${JSON.stringify(gradescopeResults(only, language), null, 2)}\n`);
  const scores = submissions.map(({ name, student, score, max, items }) => ({
    name,
    student,
    score,
    max,
    items: items.map(({ id, status, points, max: most, trials }) => ({
      id,
      status,
      points,
      max: most,
      runtimes: [...new Set(trials.map(runtimeOf))],
    })),
  }));
  if (json === true) process.stdout.write(`${JSON.stringify({ submissions: scores, reconciliation })}\n`);
  else print(gradesSummary(book, { out, language }));
  process.exitCode = exitCodeOf(book);
}

/** Success means that there are grades, and that every selected submission has its final one. */
export function exitCodeOf({ submissions, unfinished = [] }: Gradebook): number {
  const isComplete = unfinished.length === 0 && !submissions.some(({ needsPerson }) => needsPerson);
  return isComplete && submissions.length > 0 ? exitCodes.valid : exitCodes.unknown;
}

/** The scores, the reconciliation and a link to the class report. */
export function gradesSummary(
  book: Gradebook,
  { out, language }: Pick<GradeOutput, 'out' | 'language'>,
): string {
  const page = pathToFileURL(resolve(out, 'index.html')).href;
  const { totals, lists } = accountOf(book, language);
  const account = [...totals, ...lists.flatMap(listLines)];
  return `${legible(gradeTable(localized(book.submissions, language), language))}\n\n${account.join('\n')}\n${noticeWords[language].results} ${page}\n`;
}

function listLines({ label, names, remedy }: AccountList): readonly string[] {
  return [`  ${label}: ${names.join('; ')}`, ...(remedy === undefined ? [] : [`    ${remedy}.`])];
}

/** One line per submission, then one per item that lost points, or one for their common cause. */
function gradeTable(submissions: readonly SubmissionGrade[], language: string): string {
  const words = gradeWords(language);
  const width = Math.max(0, ...submissions.map(({ name }) => name.length));
  const lossLine = ({ id, status, points, max, why }: ItemGrade): string => {
    const reason = why === undefined ? '' : `: ${headline(textIn(why, language))}`;
    const result =
      status === 'withheld' ? words.withheld(max) : `${words.of(points, max)}, ${words.statuses[status]}`;
    return `${id}: ${result}${reason}`;
  };
  const scoreLine = (grade: SubmissionGrade): string => {
    const score = isUnscored(grade) ? words.withheld(grade.max) : words.of(grade.score, grade.max);
    return `${truncated(grade.name, Infinity).padEnd(width)}  ${score}`;
  };
  return submissions
    .map((grade) => ({ ...grade, heading: scoreLine(grade) }))
    .flatMap(({ heading, items, problem, omitted = [] }) => [
      heading,
      ...(problem === undefined
        ? items.filter((item) => item.points < item.max).map((item) => `  ${lossLine(item)}`)
        : [`  ${headline(problem.explanation)}`]),
      ...unchargedLines(items, words, language).map((line) => `  ${headline(line)}`),
      ...whyNative(items)
        .slice(0, 1)
        .map((why) => `  ${words.evidence.native}: ${headline(why)}`),
      ...whyNotSimulated(items)
        .slice(0, 1)
        .map((why) => `  ${words.evidence.notSimulated}: ${headline(why)}`),
      ...omitted.flatMap(({ id, points, tests: [first] }) =>
        points === undefined || first === undefined
          ? []
          : [`  ${id}: ${words.leftOut(points)}: ${first.name} ${textIn(first.why, language)}`],
      ),
    ])
    .join('\n');
}
