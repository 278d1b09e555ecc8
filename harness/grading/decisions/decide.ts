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
import { collectReports } from '../exports/returnedReports.ts';
import type { StoredGrades } from '../exports/rememberedRoster.ts';
import type { GradeOptions } from '../grade.ts';
import { loadDecisions } from './load.ts';

export interface DecideOptions
  extends RosterOptions, Pick<GradeOptions, 'language' | 'out' | 'onProgress' | 'forGradescope'> {
  /** The file with the table. */
  readonly decisions: string;
}

/** Throws UsageError. */
export async function decideGrades(options: DecideOptions): Promise<Gradebook> {
  const { out: folder = 'grades', onProgress } = options;
  if (!existsSync(folder)) throw new UsageError(message('decisions.not-graded', { folder }));
  return withGradeFolder(options, (out) => {
    const stored = readGradebook(out);
    if (stored === undefined) throw new UsageError(message('decisions.not-graded', { folder }));
    const count = stored.submissions.length;
    if (options.forGradescope === true && count !== 1)
      throw new UsageError(message('gradescope-needs-one', { count }));
    const { submissions, reconciliation } = stored;
    const roster = rosterFor(submissions, reconciliation, { ...options, out, stored });
    // Without the class list that it was made with, grades.csv would lose its layout and scale.
    if (roster === undefined && reconciliation.roster !== undefined)
      throw new UsageError(message('decisions.repeat-flag', { flag: '--roster' }));
    const language = options.language ?? stored.language ?? 'en';
    const decisions = loadDecisions(options.decisions, new Map([[out, stored]]));
    const written = writeGrades(out, stored, { language, roster, decisions, onProgress });
    return collectReports(out, written);
  });
}

/** A grade that `--only` kept may have lost its row to the student's newer submission, and must not claim it again. */
function rosterFor(
  grades: readonly SubmissionGrade[],
  { ungraded, roster }: Reconciliation,
  options: RosterOptions & StoredGrades,
): MatchedRoster | undefined {
  const { unmatched = [], ambiguities = [] } = roster ?? {};
  const rowless = grades.filter(
    ({ name }) => unmatched.includes(name) && !ambiguities.some(({ submission }) => submission === name),
  );
  const current = grades.filter((grade) => !rowless.includes(grade));
  return loadRoster(options, [...current, ...ungraded.map((name) => ({ name }))], rowless);
}
