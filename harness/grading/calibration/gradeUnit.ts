/** Grades a unit's own programs as a class, and compares what each loses with what the unit expects. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { whyNoSandbox } from '../../runtime/netns/machine.ts';
import { unitPrograms, writeUnitProgram, type UnitProgram } from '../catalogue/unitPrograms.ts';
import { grade } from '../grade.ts';
import type { JobOptions } from '../jobs.ts';
import { loadRubric, locateRubric } from '../rubrics/select.ts';
import { lostItems } from './gradeStyles.ts';
import { compareLosses } from './misattributions.ts';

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
  { jobs, signal, onProgress }: JobOptions,
): Promise<readonly UnitProgramGrade[]> {
  if (signal?.aborted === true) return [];
  const { submissions } = await grade({
    submissions: programs.map((program) => writeUnitProgram(folder, program, join(out, 'programs'))),
    rubric: folder,
    out: join(out, 'grades'),
    unsafeNoSandbox: whyNoSandbox() !== null,
    jobs,
    signal,
    onProgress,
  });
  return programs.flatMap(({ name, losses }) => {
    const graded = submissions.find((each) => each.name === name);
    if (graded === undefined) return [];
    const { score, items } = graded;
    return {
      name,
      score,
      lost: lostItems(graded).map(({ id }) => id),
      withheld: items.filter(({ status }) => status === 'withheld').map(({ id }) => id),
      unexpected: losses === undefined ? [] : compareLosses(name, losses, items).map(({ item }) => item),
    };
  });
}
