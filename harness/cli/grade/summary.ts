/** Prints grades for the terminal, as JSON, or for a reporter. */
import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  runtimeOf,
  errorsFor,
  unchargedLines,
  whyNative,
  whyNotSimulated,
} from '../../../reports/grade/itemEvidence.ts';
import { headline, legible, truncated } from '../../../reports/data/text.ts';
import { decisionsOf, decisionText, rowsToAdd, scoreText } from '../../../reports/grade/decisions.ts';
import { decisionWords } from '../../../reports/grade/decisionWords.ts';
import { accountOf, changeLines, type AccountList } from '../../../reports/grade/reconciliation.ts';
import { gradeWords } from '../../../reports/grade/words.ts';
import { staleDecisions, undecidedItems } from '../../contract/decisions.ts';
import { exitCodes } from '../../contract/exit.ts';
import { textIn, type Gradebook, type ItemGrade, type SubmissionGrade } from '../../contract/grading.ts';
import { languageCodes } from '../../contract/language.ts';
import { localized } from '../../contract/messages/index.ts';
import { gradescopeResults, returnedPath, suitesOf, type RosterOptions } from '../../grading/index.ts';
import { writeAtomically } from '../../store/runFolder.ts';
import { commandIn } from '../../text/commandIn.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { reportTo, type OutputFlags } from '../reporters.ts';
import { spelled } from '../spelling.ts';
import { print } from '../terminal.ts';
import { noticeWords } from './words.ts';

export interface GradeOutput extends OutputFlags, RosterOptions {
  readonly out: string;
}

type SummaryFlags = Pick<GradeOutput, 'out' | 'language'> & RosterOptions;

/** Also sets the exit code. */
export function printGrades(book: Gradebook, flags: GradeOutput): void {
  const { language, reporter, json } = flags;
  const { submissions, reconciliation } = book;
  reportTo(reporter, 'grades', suitesOf(submissions, language));
  const [only] = submissions;
  for (const { kind, file } of reporter)
    if (kind === 'gradescope' && file !== undefined && only !== undefined)
      writeAtomically(file, `${JSON.stringify(gradescopeResults(only, language), null, 2)}\n`);
  const scores = submissions.map(
    ({ name, student, score, max, needsPerson, isInDoubt, decision, penalty, entered, items }) => ({
      name,
      student,
      score,
      max,
      needsPerson,
      isInDoubt,
      decision,
      penalty,
      entered,
      items: items.map(itemJson),
    }),
  );
  const rejectedDecisions = book.decisions?.rejected;
  if (json === true)
    process.stdout.write(`${JSON.stringify({ submissions: scores, reconciliation, rejectedDecisions })}\n`);
  else print(gradesSummary(book, flags));
  process.exitCode = exitCodeOf(book);
}

function itemJson({ id, status, points, max, trials, decision }: ItemGrade): object {
  return { id, status, points, max, runtimes: [...new Set(trials.map(runtimeOf))], decision };
}

/** Success means that there are grades, that every selected submission has its final one, and that no decision is in doubt. */
export function exitCodeOf({ submissions, unfinished = [], decisions }: Gradebook): number {
  const doubtful = [...(decisions?.rejected ?? []), ...submissions.flatMap(staleDecisions)];
  if (doubtful.length > 0) return exitCodes.unknown;
  const isComplete = unfinished.length === 0 && !submissions.some(({ needsPerson }) => needsPerson);
  return isComplete && submissions.length > 0 ? exitCodes.valid : exitCodes.unknown;
}

/** The scores, the reconciliation and a link to the class report. */
export function gradesSummary(book: Gradebook, flags: SummaryFlags): string {
  const { out, language } = flags;
  const page = pathToFileURL(resolve(out, 'index.html')).href;
  const { totals, lists } = accountOf(book, language);
  const changes = changeLines(book, language).map((line) => `  ${line}`);
  const account = [
    ...(changes.length > 0 ? [`${decisionWords(language).changes}:`, ...changes, ''] : []),
    ...totals,
    ...lists.flatMap(listLines),
    ...unusedTables(book, flags),
    ...howToDecide(book, flags),
    ...filesToUpload(book, flags),
  ];
  return `${legible(gradeTable(localized(book.submissions, language), language))}\n\n${account.join('\n')}\n${noticeWords[language].results} ${page}\n`;
}

function filesToUpload(book: Gradebook, { out, language }: SummaryFlags): readonly string[] {
  const words = noticeWords[language];
  const { submissions, reconciliation } = book;
  const note = submissions.some(({ needsPerson }) => needsPerson) ? ` ${words.provisional}` : '';
  return [
    ...(reconciliation.roster === undefined ? [] : [`${words.toEnter} ${join(out, 'grades.csv')}${note}`]),
    ...(submissions.length > 1 ? [`${words.toReturn} ${returnedPath(out, book)}${note}`] : []),
  ];
}

/** A table is never applied unasked, so a grading into a new folder would lose every appeal without a word. */
function unusedTables({ decisions, shard }: Gradebook, flags: SummaryFlags): readonly string[] {
  if (decisions !== undefined || shard !== undefined) return [];
  return languageCodes
    .map((code) => decisionWords(code).file)
    .filter((file) => existsSync(file))
    .map((file) => legible(`${decisionWords(flags.language).unused(file)} ${decideCommand(file, flags)}`));
}

/** The rows that would settle what is withheld, and the command that applies them. */
function howToDecide(book: Gradebook, flags: SummaryFlags): readonly string[] {
  const { out, language } = flags;
  const rows = rowsToAdd(book, language);
  if (rows.length === 0) return [];
  const words = decisionWords(language);
  const file = book.decisions === undefined ? words.file : relative('.', resolve(out, book.decisions.file));
  return [words.add(file), ...rows, `${words.apply} ${decideCommand(file, flags)}`].map(legible);
}

/** The gradebook remembers all other flags. */
function decideCommand(file: string, { out, language, replaceGrades }: SummaryFlags): string {
  const args = shellCommand([file, '--out', out, ...(replaceGrades === true ? ['--replace-grades'] : [])]);
  return commandIn(spelled(`npm run grade -- decide ${args}`), language);
}

function listLines({ label, names, remedy, rows = [] }: AccountList): readonly string[] {
  // The rows are not indented, so that they can be pasted.
  return [`  ${label}: ${names.join('; ')}`, ...(remedy === undefined ? [] : [`    ${remedy}.`]), ...rows];
}

/** One line per submission, then one per decision and per item that lost points, or one for their common cause. */
function gradeTable(submissions: readonly SubmissionGrade[], language: string): string {
  const words = gradeWords(language);
  const width = Math.max(0, ...submissions.map(({ name }) => name.length));
  const lossLine = (item: ItemGrade): string => {
    const { id, status, points, max, why } = item;
    const sentences = [
      ...errorsFor(item, language).slice(0, 1),
      ...(why === undefined ? [] : [headline(textIn(why, language))]),
    ];
    const reason = sentences.length === 0 ? '' : `: ${sentences.join(' ')}`;
    const result =
      status === 'withheld' ? words.withheld(max) : `${words.of(points, max)}, ${words.statuses[status]}`;
    return `${id}: ${result}${reason}`;
  };
  const headingLines = (grade: SubmissionGrade): readonly string[] => [
    `${truncated(grade.name, Infinity).padEnd(width)}  ${scoreText(grade, language)}`,
    ...decisionsOf(grade, language).map(
      (one) => `  ${one.item?.id ?? 'total'}: ${headline(decisionText(one, language))}`,
    ),
  ];
  return submissions
    .map((grade) => ({ ...grade, heading: headingLines(grade), undecided: undecidedItems(grade) }))
    .flatMap(({ heading, items, undecided, problem, omitted = [] }) => [
      ...heading,
      ...(problem === undefined
        ? undecided.filter((item) => item.points < item.max).map((item) => `  ${lossLine(item)}`)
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
