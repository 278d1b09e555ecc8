/** Checks on a seeded sample of a unit's known mistakes that a program with two of them earns no more than with either alone. */
import { join } from 'node:path';
import { createPrng } from '../../base/prng.ts';
import { UsageError } from '../../contract/exit.ts';
import type { SubmissionGrade } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { withBothMistakes, type UnitProgram } from '../catalogue/unitPrograms.ts';
import { makeGradeFolder } from '../exports/gradeFolder.ts';
import type { JobOptions } from '../jobs.ts';
import { inHundredths, pointsLostIn } from '../scoring/itemGrade.ts';
import { gradePrograms, programsOfUnit } from './gradeUnit.ts';

/** The flags of `grade calibrate --pairs`. */
export interface PairOptions extends JobOptions {
  readonly rubric?: string;
  readonly pairs: number;
  readonly seed: number;
  readonly out: string;
}

export interface Pair<Program> {
  readonly first: Program;
  readonly second: Program;
  readonly both: Program;
}

export interface PairGrade extends Pair<Pick<SubmissionGrade, 'name' | 'score'>> {
  /** How the mark with both mistakes compares to the lower of the other two. `unknown`: that depends on withheld items. */
  readonly outcome: 'no-higher' | 'higher' | 'unknown';
}

export interface PairSample {
  readonly seed: number;
  /** After an interruption, only those that were finished. */
  readonly pairs: readonly PairGrade[];
}

/** Throws UsageError. */
export async function gradePairs(options: PairOptions): Promise<PairSample> {
  const { seed } = options;
  const unit = programsOfUnit(options.rubric);
  const sample = pairsOf(unit?.programs ?? [], seed).slice(0, options.pairs);
  if (unit === undefined || sample.length === 0) throw new UsageError(message('calibrate.no-pairs'));
  const programs = new Set(sample.flatMap(({ first, second, both }) => [first, second, both]));
  const grades = await gradePrograms(
    unit.folder,
    [...programs],
    join(makeGradeFolder(options.out), 'pairs'),
    options,
  );
  const gradeOf = ({ name }: UnitProgram): SubmissionGrade | undefined =>
    grades.find((each) => each.name === name);
  const pairs = sample.flatMap((pair) => {
    const [first, second, both] = [pair.first, pair.second, pair.both].map(gradeOf);
    return first && second && both ? [pairGrade({ first, second, both })] : [];
  });
  return { seed, pairs };
}

/**
 * The pairs of single mistakes that can be made together and must lose different items. Each mistake is paired with all earlier ones
 * before the next is drawn, so that a sample needs few gradings.
 */
export function pairsOf(programs: readonly UnitProgram[], seed: number): readonly Pair<UnitProgram>[] {
  const single = programs.filter(({ edits, skips }) => edits !== undefined && skips === undefined);
  const mistakes = createPrng(`pairs/${seed}`).shuffle(single);
  return mistakes.flatMap((second, at) =>
    mistakes.slice(0, at).flatMap((first) => {
      // Two mistakes in one feature may undo each other.
      if (first.losses!.must.some((id) => second.losses!.must.includes(id))) return [];
      const both = withBothMistakes(first, second);
      return both === undefined ? [] : [{ first, second, both }];
    }),
  );
}

export function pairGrade({ first, second, both }: Pair<SubmissionGrade>): PairGrade {
  const highest = ({ needsPerson, score, max, items }: SubmissionGrade): number =>
    needsPerson ? inHundredths(max - pointsLostIn(items)) : score;
  const brief = ({ name, score }: SubmissionGrade): PairGrade['both'] => ({ name, score });
  const marks = { first: brief(first), second: brief(second), both: brief(both) };
  if (both.score > Math.min(highest(first), highest(second))) return { ...marks, outcome: 'higher' };
  return { ...marks, outcome: highest(both) > Math.min(first.score, second.score) ? 'unknown' : 'no-higher' };
}
