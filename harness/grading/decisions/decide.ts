/** Rewrites the outputs of a grading with the teacher's decisions. It runs no program, and needs no submissions or rubric. */
import { existsSync } from 'node:fs';
import { UsageError } from '../../contract/exit.ts';
import type { Gradebook, Reconciliation, SubmissionGrade } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import type { MatchedRoster } from '../exports/entries.ts';
import {
  loadRoster,
  readGradebook,
  withGradeFolder,
  writeGrades,
  type RosterOptions,
} from '../exports/gradeFolder.ts';
import type { GradeOptions } from '../grade.ts';
import { loadDecisions } from './load.ts';

export interface DecideOptions
  extends RosterOptions, Pick<GradeOptions, 'language' | 'out' | 'onProgress' | 'forGradescope'> {
  /** The file with the table. */
  readonly decisions: string;
}

/** Throws UsageError. */
export async function decideGrades(options: DecideOptions): Promise<Gradebook> {
  const { out: folder = 'grades', language = 'en', onProgress } = options;
  if (!existsSync(folder)) throw new UsageError(message('decisions.not-graded', { folder }));
  return withGradeFolder(options, (out) => {
    const stored = readGradebook(out);
    if (stored === undefined) throw new UsageError(message('decisions.not-graded', { folder }));
    const count = stored.submissions.length;
    if (options.forGradescope === true && count !== 1)
      throw new UsageError(message('gradescope-needs-one', { count }));
    const { reconciliation = { leftOver: [], submissions: count, ungraded: [], dropped: [] } } = stored;
    const roster = rosterFor(stored.submissions, reconciliation, options);
    requireRosterFlags(reconciliation, roster, options);
    const decisions = loadDecisions(options.decisions, new Map([[out, stored]]));
    return writeGrades(out, { ...stored, reconciliation }, { language, roster, decisions, onProgress });
  });
}

/** A grade that `--only` kept may have lost its row to the student's newer submission, and must not claim it again. */
function rosterFor(
  grades: readonly SubmissionGrade[],
  { ungraded, roster }: Reconciliation,
  options: RosterOptions,
): MatchedRoster | undefined {
  const { unmatched = [], ambiguities = [] } = roster ?? {};
  const rowless = grades.filter(
    ({ name }) => unmatched.includes(name) && !ambiguities.some(({ submission }) => submission === name),
  );
  const current = grades.filter((grade) => !rowless.includes(grade));
  return loadRoster(options, [...current, ...ungraded.map((name) => ({ name }))], rowless);
}

/** A forgotten flag must not move the grades of the whole class to another layout, column or scale. */
function requireRosterFlags(
  { roster: before }: Reconciliation,
  roster: MatchedRoster | undefined,
  { column, outOf }: RosterOptions,
): void {
  if (before === undefined) return;
  const forgot = (flag: string): UsageError => new UsageError(message('decisions.repeat-flag', { flag }));
  if (roster === undefined) throw forgot('--roster');
  if (before.scale === undefined) return;
  if (column === undefined && before.scale.column !== roster.columns.scale.column) throw forgot('--column');
  if (outOf === undefined && before.scale.source === 'out-of') throw forgot('--out-of');
}
