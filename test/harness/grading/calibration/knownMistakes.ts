/** The mistakes of the units and of the catalogue, and the starters, each with what it should lose. */
import type { Rubric } from '../../../../harness/contract/grading.ts';
import type { Losses } from '../../../../harness/grading/calibration/expectedLosses.ts';
import type { MeasuredMark } from '../../../../harness/grading/calibration/measuredMark.ts';
import type { Family, Mistake } from '../../../../harness/grading/catalogue/family.ts';
import { unitPrograms, type UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { catalogueMarks } from '../catalogue/marks.ts';

export type Expectation = Pick<UnitProgram, 'name' | 'losses' | 'measured'>;

const starterMarks: Readonly<Record<string, MeasuredMark>> = {
  'g-counter': { mark: 8, loses: { sum: 40, once: 24, 'catches-up': 28 } },
  'vector-clocks': { mark: 8, loses: { alone: 12, agrees: 20, keeps: 24, conflicts: 20, clocks: 16 } },
  'read-write-quorums': {
    mark: 8,
    loses: { majority: 24, reads: 28, available: 16, repair: 8, levels: 8, handoff: 8 },
  },
  'storage-node': { mark: 20, loses: { minimum: 36, available: 16, 'catches-up': 28 } },
  election: {
    mark: 5,
    loses: { available: 8, 'takes-over': 32, keeps: 25, 'steps-down': 20, 'catches-up': 10 },
  },
};

/** The solution, the starter and the mistakes of a built-in unit. */
export function programsOf(unit: string, { items }: Rubric): readonly UnitProgram[] {
  const ids = items.map(({ id }) => id);
  return unitPrograms(builtInUnitFolder(unit), ids).map((program) =>
    program.name === 'starter' ? { ...program, measured: starterMarks[unit] } : program,
  );
}

export function expectationOf({ model }: Family, { name }: Mistake): Expectation {
  const { must, mark, loses = {} } = catalogueMarks[model]![name]!;
  const losses: Losses = { must, may: [] };
  return mark === undefined ? { name, losses } : { name, losses, measured: { mark, loses } };
}
