/** Reads and writes the grading output folder. Every file is replaced atomically. */
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { withheldGroups } from '../../../reports/grade/withheld.ts';
import { orElse } from '../../base/orElse.ts';
import { hasDecision } from '../../contract/decisions.ts';
import { joined, message, phraseOfError } from '../../contract/messages/index.ts';
import { schemaMessages } from '../../contract/schemas/validate.ts';
import { textOf } from '../../text/encoding.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Gradebook, Reconciliation, SubmissionGrade } from '../../contract/grading.ts';
import { makeFolder } from '../../store/makeFolder.ts';
import { writeAtomically } from '../../store/runFolder.ts';
import { withFolderLock } from '../../runtime/process/folderLock.ts';
import { applyDecisions } from '../decisions/apply.ts';
import type { Decisions } from '../decisions/load.ts';
import type { JobOptions } from '../jobs.ts';
import { testVersions } from '../scoring/gradebook.ts';
import { unequalMarks } from '../scoring/reconcile.ts';
import type { NamedSubmission } from './clues.ts';
import { entryFor, maximaOf, type Entry, type MatchedRoster } from './entries.ts';
import type { ColumnChoice } from './gradeColumns.ts';
import { gradesCsv } from './gradesCsv.ts';
import { losesMarks, markChanges } from './markChanges.ts';
import { matchRoster } from './matchRoster.ts';
import { withNotReturned } from './moodleFeedback.ts';
import { writePages } from './pages.ts';
import {
  rememberedColumns,
  rememberedRosterFile,
  rosterFileOf,
  type StoredGrades,
} from './rememberedRoster.ts';
import { replaceCsv } from './replaceCsv.ts';
import { labelOf, readRoster } from './roster.ts';
import { SubmissionNames } from './submissionNames.ts';
import { upgradeGradebook } from './upgrade.ts';

const gradebookName = 'gradebook.json';

/** Returns the absolute path. */
export function makeGradeFolder(path: string): string {
  const out = resolve(path);
  makeFolder(out, (folder, why) => message('grades-unwritable', { folder, why }));
  return out;
}

/** Creates the folder, and waits until no other grading uses it. `use` gets the absolute path. */
export function withGradeFolder<T>(
  { out: path = 'grades', signal, onProgress }: JobOptions & { readonly out?: string },
  use: (out: string) => T | Promise<T>,
): Promise<T> {
  const out = makeGradeFolder(path);
  const onWait = (claim: string): void => onProgress?.({ kind: 'waiting', claim });
  return withFolderLock(out, { signal, onWait }, () => use(out));
}

interface Output extends Pick<JobOptions, 'onProgress'> {
  readonly language: string;
  readonly roster?: MatchedRoster | undefined;
  readonly decisions?: Decisions | undefined;
  /** The whole class, if the gradebook may hold only a part. A name in a decision must be unique in all of it. */
  readonly classmates?: readonly NamedSubmission[];
  /** The folder's gradebook as the command found it, if it has been written since. */
  readonly replaced?: Gradebook | undefined;
}

/** Returns the gradebook as written, which includes the decisions, and the roster's names and part of the reconciliation. */
export function writeGrades(
  out: string,
  marked: Gradebook,
  { language, roster: given, decisions, classmates = [], replaced, onProgress }: Output,
): Gradebook {
  const roster = given && { ...given, entered: marked.entered };
  const ungraded = marked.reconciliation.ungraded.map((name) => ({ name }));
  const book =
    decisions === undefined
      ? marked
      : applyDecisions(
          marked,
          decisions,
          {
            names: new SubmissionNames([...marked.submissions, ...classmates, ...ungraded], roster),
            listMaxima: (submission) => (roster === undefined ? [] : maximaOf(submission, roster)),
            language,
          },
          out,
        );
  const named = {
    ...withGroups(book),
    language,
    ...(roster && { rosterFile: relative(out, roster.file) }),
    submissions: book.submissions.map(({ entered: _, ...grade }) => withStudent(grade, roster)),
  };
  const gradebook = withNotReturned(roster === undefined ? named : withEntries(named, roster, language));
  const maxima = [...new Set(book.submissions.map(({ max }) => max))].sort((one, other) => one - other);
  if (maxima.length > 1) onProgress?.({ kind: 'maxima', maxima });
  // A merge replaces a gradebook that cannot be read.
  const stored = replaced ?? orElse(() => readGradebook(out), undefined);
  const isLoss = stored === undefined ? existsSync(join(out, gradebookName)) : losesMarks(stored, gradebook);
  const keptMarks = isLoss ? keepMarks(out, stored) : undefined;
  const keptCsv = replaceCsv(out, gradesCsv(gradebook.submissions, language, roster));
  const changes = markChanges(stored, gradebook.submissions);
  const remarks = {
    ...(keptMarks && { keptMarks }),
    ...(keptCsv !== undefined && { keptCsv }),
    ...(changes.length > 0 && { changes }),
  };
  const written = { ...gradebook, reconciliation: { ...gradebook.reconciliation, ...remarks } };
  writeGradebook(out, written);
  writePages(out, written, language);
  return written;
}

/** Copies the gradebook and grades.csv, and returns the names of the copies. They lie beside the originals, so their paths stay right. */
function keepMarks(out: string, stored: Gradebook | undefined): readonly string[] {
  for (let number = 1; ; number++) {
    const [book, csv] = [`gradebook.previous-${number}.json`, `grades.previous-${number}.csv`];
    if (existsSync(join(out, book)) || existsSync(join(out, csv))) continue;
    if (stored === undefined) copyFileSync(join(out, gradebookName), join(out, book));
    else writeGradebook(out, stored, book);
    if (!existsSync(join(out, 'grades.csv'))) return [book];
    copyFileSync(join(out, 'grades.csv'), join(out, csv));
    return [book, csv];
  }
}

export function writeGradebook(out: string, book: Gradebook, name: string = gradebookName): void {
  writeAtomically(join(out, name), `${JSON.stringify(book, null, 2)}\n`);
}

/** Adds the groups of submissions that the teacher has to look at, in place of the remarks from an earlier writing. */
function withGroups(book: Gradebook): Gradebook {
  const withheld = withheldGroups(book.submissions);
  const versions = testVersions(book);
  const unequal = versions.flatMap((names) =>
    unequalMarks(book.submissions.filter((grade) => names.includes(grade.name) && !hasDecision(grade))),
  );
  const {
    withheld: _withheld,
    unequal: _unequal,
    versions: _versions,
    keptCsv: _keptCsv,
    keptMarks: _keptMarks,
    changes: _changes,
    ...counts
  } = book.reconciliation;
  const groups = {
    ...(withheld.length > 0 && { withheld }),
    ...(unequal.length > 0 && { unequal }),
    ...(versions.length > 1 && { versions }),
  };
  return { ...book, reconciliation: { ...counts, ...groups } };
}

function withStudent(grade: SubmissionGrade, roster: MatchedRoster | undefined): SubmissionGrade {
  if (roster === undefined && grade.submitters === undefined) return grade;
  const { student: _, ...rest } = grade;
  const student = studentsOf(grade, roster).join('; ');
  return student === '' ? rest : { ...rest, student };
}

/** Whose submission it is: according to the roster or, without one, to its platform. */
export function studentsOf(
  { name, submitters = [] }: NamedSubmission,
  matchedRoster: MatchedRoster | undefined,
): readonly string[] {
  if (matchedRoster === undefined) return submitters.map((one) => one.name || one.email || one.id);
  const { roster, matched } = matchedRoster;
  const rows = roster.rows.filter((row) => matched.submissionsOf.get(row)?.includes(name));
  return rows.map((row) => labelOf(roster, row));
}

/** The roster's part of the reconciliation, as far as it is known before anything is graded. */
export function rosterAccount({
  roster,
  matched,
  columns,
}: MatchedRoster): NonNullable<Reconciliation['roster']> {
  const { submissionsOf, missing, unmatched, contradictions, ambiguities } = matched;
  return {
    students: roster.rows.length,
    matched: submissionsOf.size,
    entered: 0,
    missing,
    unmatched,
    notEntered: [],
    scale: columns.scale,
    contradictions,
    ...(ambiguities.length > 0 && { ambiguities }),
  };
}

function withEntries(book: Gradebook, matchedRoster: MatchedRoster, language: string): Gradebook {
  const { roster, matched } = matchedRoster;
  const entries = roster.rows.map((row) => ({
    student: labelOf(roster, row),
    ...entryFor(row, book.submissions, language, matchedRoster),
  }));
  const students = {
    ...rosterAccount(matchedRoster),
    entered: entries.filter(({ score }) => score !== undefined).length,
    notEntered: entries.flatMap(({ student, notEntered }) => notEntered.map((why) => ({ student, why }))),
  };
  return {
    ...book,
    submissions: book.submissions.map((grade) => withEntered(grade, entries)),
    missing: matched.missing,
    entered: [...new Set([...(book.entered ?? []), ...entries.flatMap(({ fingerprints }) => fingerprints)])],
    reconciliation: { ...book.reconciliation, roster: students },
  };
}

/** The members of a team may have different scales, and then no one mark is the submission's. */
function withEntered(grade: SubmissionGrade, entries: readonly Entry[]): SubmissionGrade {
  const marks = entries.flatMap((entry) => (entry.grade === grade && entry.entered ? [entry.entered] : []));
  const [entered] = marks;
  return entered && marks.every(({ outOf }) => outOf === entered.outOf) ? { ...grade, entered } : grade;
}

/** Returns undefined if the folder has no gradebook. Throws UsageError if the gradebook is corrupt. */
export function readGradebook(folder: string): Gradebook | undefined {
  const file = join(folder, gradebookName);
  if (!existsSync(file)) return undefined;
  let gradebook: unknown;
  try {
    gradebook = JSON.parse(textOf(readFileSync(file)));
  } catch (error) {
    throw new UsageError(message('cannot-read', { file, error: phraseOfError(error) }));
  }
  const problems = schemaMessages('gradebook', gradebook);
  if (problems.length > 0)
    throw new UsageError(message('invalid-gradebook', { file, problems: joined(problems, '; ') }));
  return upgradeGradebook(gradebook as Gradebook);
}

/** The flags that concern the roster. */
export interface RosterOptions extends ColumnChoice {
  readonly roster?: string;
  /** Also replace grades that the teacher entered. */
  readonly replaceGrades?: boolean;
}

/**
 * Reads the roster that was given, or else the one that the `stored` grades have, and matches it against the submissions, and then of the `earlier`
 * ones. Throws UsageError.
 */
export function loadRoster(
  { roster: given, column, outOf, replaceGrades, out = '.', stored }: RosterOptions & Partial<StoredGrades>,
  submissions: readonly NamedSubmission[],
  earlier: readonly NamedSubmission[] = [],
): MatchedRoster | undefined {
  const file = given ?? rememberedRosterFile({ out, stored });
  const flags = { '--column': column, '--out-of': outOf, '--replace-grades': replaceGrades };
  const [flag] = Object.entries(flags).find(([, value]) => value !== undefined) ?? [];
  if (file === undefined && flag !== undefined) throw new UsageError(message('needs-roster', { flag }));
  if (file === undefined) return undefined;
  let text: string;
  try {
    text = textOf(readFileSync(file));
  } catch (error) {
    throw new UsageError(message('unreadable-roster', { file, error: phraseOfError(error) }));
  }
  const roster = readRoster(text, file);
  const isSameFile = resolve(file) === rosterFileOf({ out, stored });
  const columns = rememberedColumns(roster, { column, outOf }, { stored, isSameFile });
  return {
    file: resolve(file),
    roster,
    columns,
    matched: matchRoster(roster, submissions, earlier),
    replaceGrades,
  };
}
