/** Grades a unit's own programs as a class, and compares what each loses with what the unit expects. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { SubmissionGrade } from '../../contract/grading.ts';
import { whyNoSandbox } from '../../runtime/netns/machine.ts';
import { unitPrograms, writeUnitProgram, type UnitProgram } from '../catalogue/unitPrograms.ts';
import { completedGrades, type GradeOptions } from '../grade.ts';
import type { JobOptions } from '../jobs.ts';
import { loadRubric, locateRubric } from '../rubrics/select.ts';
import { lostItems } from './gradeStyles.ts';
import { measuredMarkOf, type MeasuredMark } from './measuredMark.ts';
import { compareLosses } from './misattributions.ts';
import { misrankingOf, type Misranking } from './ranking.ts';

interface ProgramsOfUnit {
  readonly folder: string;
  readonly programs: readonly UnitProgram[];
}

/** The lists hold ids of items. */
export interface UnitProgramGrade {
  readonly name: string;
  readonly score: number;
  readonly lost: readonly string[];
  readonly withheld: readonly string[];
  /** Lost though it should be kept, or the reverse. */
  readonly unexpected: readonly string[];
  readonly skips?: UnitProgram['skips'];
  readonly misranked?: Misranking;
  /** Only if the mistake's row has another mark, or other losses, than it got now. */
  readonly changed?: { readonly from: MeasuredMark; readonly to: MeasuredMark };
}

/** Undefined unless `rubric` names a unit with a solution. Throws UsageError. */
export function programsOfUnit(rubric: string | undefined): ProgramsOfUnit | undefined {
  if (rubric === undefined) return undefined;
  const { kind, folder } = locateRubric(rubric);
  if (kind !== 'unit' || !existsSync(join(folder, 'solution'))) return undefined;
  const ids = loadRubric(folder).items.map(({ id }) => id);
  return { folder, programs: unitPrograms(folder, ids) };
}

/** If `signal` aborts, returns the completed grades. */
export async function gradeUnit(
  { folder, programs }: ProgramsOfUnit,
  out: string,
  options: JobOptions,
): Promise<readonly UnitProgramGrade[]> {
  const submissions = await gradePrograms(folder, programs, out, options);
  const starter = submissions.find(({ name }) => name === 'starter');
  return programs.flatMap((program) => {
    const graded = submissions.find(({ name }) => name === program.name);
    return graded === undefined ? [] : unitProgramGrade(program, graded, starter);
  });
}

/**
 * Which further items a mistake loses depends on the rubric's points and seeds, which a teacher may have changed. So a row with a mark is
 * held only to its `must`, and any other difference is reported as a change.
 */
export function unitProgramGrade(
  program: UnitProgram,
  graded: SubmissionGrade,
  starter: SubmissionGrade | undefined,
): UnitProgramGrade {
  const { name, losses, measured, skips } = program;
  const departures = losses === undefined ? [] : compareLosses(name, losses, graded.items);
  const unexpected = departures.filter(({ kind }) => kind === 'kept' || measured === undefined);
  const misranked = misrankingOf(program, graded, starter);
  const now = measuredMarkOf(graded);
  const hasChanged = measured !== undefined && !graded.needsPerson && !isDeepStrictEqual(measured, now);
  return {
    name,
    score: graded.score,
    lost: lostItems(graded).map(({ id }) => id),
    withheld: withheldIds(graded),
    unexpected: unexpected.map(({ item }) => item),
    ...(skips && { skips }),
    ...(misranked && { misranked }),
    ...(hasChanged && { changed: { from: measured, to: now } }),
  };
}

/** A unit without `skips` states no ranking, so it cannot fail. */
export function failsCalibration(grades: readonly UnitProgramGrade[]): boolean {
  const statesRanking = grades.some(({ name, skips }) => name !== 'starter' && skips !== undefined);
  return statesRanking && grades.some((one) => one.misranked !== undefined || one.unexpected.length > 0);
}

/** Writes the programs to `out`/programs, and their grades to `out`/grades. */
export async function gradePrograms(
  unit: string,
  programs: readonly UnitProgram[],
  out: string,
  { jobs, signal, onProgress, untilLoss }: JobOptions & Pick<GradeOptions, 'untilLoss'>,
): Promise<readonly SubmissionGrade[]> {
  if (signal?.aborted === true) return [];
  return completedGrades({
    submissions: programs.map((program) => writeUnitProgram(unit, program, join(out, 'programs'))),
    rubric: unit,
    out: join(out, 'grades'),
    ownsOut: true,
    unsafeNoSandbox: whyNoSandbox() !== null,
    untilLoss,
    jobs,
    signal,
    onProgress,
  });
}

export function withheldIds({ items }: SubmissionGrade): readonly string[] {
  return items.filter(({ status }) => status === 'withheld').map(({ id }) => id);
}
