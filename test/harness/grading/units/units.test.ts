/** Grades a sample of the units' programs. test/long/marks.ts grades all of them. */
import assert from 'node:assert/strict';
import type { Rubric, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { gradeFolders } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { measuredMarkOf } from '../../../../harness/grading/calibration/measuredMark.ts';
import type { UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { unitNames } from '../../../../harness/grading/units/index.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { needs } from '../../../programs.ts';
import { programsOf } from '../calibration/knownMistakes.ts';
import { missingFor, onlySearch, pathFor, writeHandIn } from './handIn.ts';

/** A mistake that loses one item also shows that the solution earns the others. */
const wholeSample: Readonly<Record<string, string>> = { 'storage-node': 'counts-itself' };

/** For each other unit, a mistake that is graded on its own item only. */
const itemSample: Readonly<Record<string, string>> = {
  'g-counter': 'sends-once',
  'vector-clocks': 'scalar-clock',
  'read-write-quorums': 'needs-all',
  election: 'only-leader-reads',
};

function onlyItem(rubric: Rubric, id: string): Rubric {
  const { requires: _, promises: __, ...item } = rubric.items.find((each) => each.id === id)!;
  return { ...rubric, runtime: 'sim', items: [item] };
}

function gradeInHandout(
  unit: string,
  program: UnitProgram,
  edit = (rubric: Rubric) => rubric,
): Promise<SubmissionGrade> {
  return withTemporaryFolder('ordeal-unit-', async (out) => {
    const { folder, rubric } = writeHandIn(unit, program, out);
    const [graded] = await gradeFolders([folder], edit(rubric), out, { jobs: 1 });
    return graded ?? assert.fail(`${folder} was not graded`);
  });
}

for (const unit of unitNames)
  describe(`the unit ${unit}`, () => {
    const programs = programsOf(unit, loadRubric(unit));
    const named = (name: string | undefined) => programs.find((program) => program.name === name)!;

    const path = process.env['PATH'];
    beforeEach(function () {
      needs(this, missingFor(unit));
      process.env['PATH'] = pathFor(unit);
    });
    afterEach(() => {
      process.env['PATH'] = path;
    });

    it('has a solution that keeps its promises in generated runs', async () => {
      const { score, items } = await gradeInHandout(unit, named('solution'), (rubric) =>
        onlySearch(rubric, 2),
      );
      const search = items.flatMap(({ trials }) => trials).find(({ name }) => name === 'search');
      assert.deepEqual([score, search?.outcome], [100, 'held'], JSON.stringify(search));
    });

    if (unit in wholeSample)
      it(`${wholeSample[unit]}: gets its mark`, async () => {
        const mistake = named(wholeSample[unit]);
        const graded = await gradeInHandout(unit, mistake);
        assert.deepEqual(
          measuredMarkOf(graded),
          mistake.measured,
          JSON.stringify(graded.items.map(({ why }) => why)),
        );
        assert.equal(graded.needsPerson, false);
      });
    else
      it(`${itemSample[unit]}: fails its own item`, async () => {
        const mistake = named(itemSample[unit]);
        const { items } = await gradeInHandout(unit, mistake, (rubric) =>
          onlyItem(rubric, mistake.losses!.must[0]!),
        );
        assert.equal(items[0]!.status, 'failed');
      });
  });
