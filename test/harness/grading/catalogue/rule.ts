/**
 * The catalogue's rule: a style alone keeps full marks, and a mistake that is caught alone is caught in every style in
 * which it does harm. The catalogue's README says which parts of it are checked when.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import {
  textIn,
  type Rubric,
  type Runtime,
  type SubmissionGrade,
} from '../../../../harness/contract/grading.ts';
import { gradeFolders, lostItems } from '../../../../harness/grading/calibration/gradeStyles.ts';
import type { Family, Mistake, Style } from '../../../../harness/grading/catalogue/family.ts';
import { writeVariant, type Variant } from '../../../../harness/grading/catalogue/variant.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';

/** The model's built-in rubric in one runtime, or an item with just these of its tests. */
export function rubricOf({ model }: Family, runtime: Runtime, tests?: readonly string[]): Rubric {
  const rubric = { ...loadRubric(model), runtime };
  if (tests === undefined) return rubric;
  return { ...rubric, items: tests.map((test) => ({ id: test, title: test, points: 1, tests: [test] })) };
}

export function testsOf({ model }: Family): readonly string[] {
  return loadRubric(model).items.flatMap(({ tests = [] }) => tests);
}

export function harmfulIn({ mistakes }: Family, style: Style | undefined): readonly Mistake[] {
  return mistakes.filter(({ harmlessIn = {} }) => style === undefined || !(style.name in harmlessIn));
}

export function gradeVariant(variant: Variant, rubric: Rubric): Promise<SubmissionGrade> {
  return withTemporaryFolder('ordeal-catalogue-', async (out) => {
    const folder = writeVariant(variant, join(out, 'programs'));
    // A variant without the route stands for a class whose teacher asks for no state.
    const { state: _, ...stateless } = rubric;
    const [graded] = await gradeFolders([folder], variant.hasState === true ? rubric : stateless, out, {
      jobs: 1,
    });
    return graded ?? assert.fail(`${folder} was not graded`);
  });
}

/** The items that a correct variant does not earn in full, each with the reason. */
export async function deductions(variant: Variant, rubric: Rubric): Promise<readonly string[]> {
  const { items } = await gradeVariant(variant, rubric);
  return items
    .filter(({ points, max }) => points < max)
    .map(({ id, status, why = '' }) => `${id} is ${status}: ${textIn(why, 'en')}`);
}

/** A program that is broken, such as by a bad edit, has not been caught at its mistake. */
export async function losesPoints(variant: Variant, rubric: Rubric): Promise<boolean> {
  const lost = lostItems(await gradeVariant(variant, rubric));
  return lost.some(({ status }) => status === 'failed' || status === 'vacuous');
}

/** Tries the mistake's own test first, which is much quicker than the whole rubric. */
export async function isCaught(variant: Variant, runtime: Runtime): Promise<boolean> {
  const { family, mistake } = variant;
  if (mistake?.test !== undefined && (await losesPoints(variant, rubricOf(family, runtime, [mistake.test]))))
    return true;
  return losesPoints(variant, rubricOf(family, runtime));
}

/** Whether the variant's style hides a mistake that is caught without it, with the same runtime and routes. */
export async function isHidden(variant: Variant, runtime: Runtime): Promise<boolean> {
  if (await isCaught(variant, runtime)) return false;
  return isCaught({ ...variant, style: undefined }, runtime);
}
