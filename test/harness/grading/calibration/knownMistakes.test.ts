/** The recorded marks, without a grading. test/long/marks.ts measures them again. */
import assert from 'node:assert/strict';
import { sumOf, type Rubric, type SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { measuredMarkOf } from '../../../../harness/grading/calibration/measuredMark.ts';
import { misrankingOf } from '../../../../harness/grading/calibration/ranking.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { unitNames } from '../../../../harness/grading/units/index.ts';
import { catalogueMarks } from '../catalogue/marks.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';
import { expectationOf, programsOf, type Expectation } from './knownMistakes.ts';

function recordedGrade({ name, measured }: Expectation, rubric: Rubric): SubmissionGrade {
  const items = rubric.items.map(({ id, points: max }) => {
    const lost = measured!.loses[id] ?? 0;
    assert(lost <= max, `${name} loses more than the points of ${id}`);
    return itemGrade(id, max - lost, { max, status: lost === 0 ? 'passed' : 'failed' });
  });
  return { ...submissionGrade(name, items), score: sumOf(items, 'points') };
}

function itHasOneMarkEach(rubric: Rubric, mistakes: readonly Expectation[]): void {
  it('has one mark for each mistake, which adds up and includes the items that it contradicts', () => {
    for (const mistake of mistakes) {
      const { name, losses = { must: [], may: [] }, measured } = mistake;
      assert(measured !== undefined, `${name} has no mark`);
      assert.deepEqual(losses.may, [], `${name} has both a mark and a range`);
      assert.deepEqual(measuredMarkOf(recordedGrade(mistake, rubric)), measured, name);
      assert.notDeepEqual(measured.loses, {}, `${name} loses nothing`);
      for (const id of losses.must) assert(id in measured.loses, `${name} keeps ${id}`);
    }
  });
}

for (const unit of unitNames)
  describe(`the unit ${unit}`, () => {
    const rubric = loadRubric(unit);
    const programs = programsOf(unit, rubric).filter(({ name }) => name !== 'solution');

    it('has a mistake for each item but the first', () => {
      const lost = programs.flatMap(({ losses }) => losses?.must ?? []);
      assert.deepEqual(new Set(lost), new Set(rubric.items.slice(1).map(({ id }) => id)));
    });

    itHasOneMarkEach(rubric, programs);

    it('has marks that rank the work, and a starter that runs', () => {
      const starter = recordedGrade(
        programs.find(({ name }) => name === 'starter')!,
        rubric,
      );
      assert(starter.score > 0);
      for (const program of programs)
        assert.equal(misrankingOf(program, recordedGrade(program, rubric), starter), undefined, program.name);
    });
  });

for (const family of families)
  describe(`the catalogue's family ${family.model}`, () => {
    it('has no row without a mistake', () => {
      const names = family.mistakes.map(({ name }) => name);
      assert.deepEqual(Object.keys(catalogueMarks[family.model]!).sort(), names.sort());
    });

    const mistakes = family.mistakes.map((mistake) => expectationOf(family, mistake));
    itHasOneMarkEach(loadRubric(family.model), mistakes);
  });
