import assert from 'node:assert/strict';
import { fitRubric } from '../../../../harness/grading/calibration/fitRubric.ts';
import { knownPrograms } from '../../../../harness/grading/calibration/knownPrograms.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { modelNamed } from '../../../../nodes/index.ts';

const rubric = {
  title: 'Lab',
  model: 'quorum',
  overlay: 'overlay',
  solution: 'solution',
  items: [
    { id: 'mixed', title: 'Mixed', points: 1, tests: ['write-and-read', 't.mjs:codes'] },
    { id: 'own', title: 'Own', points: 1, tests: ['t.mjs:view'] },
  ],
};

describe("calibrating a rubric with a teacher's functions", () => {
  it("grades the styles without them and the teacher's folders, and says so", () => {
    const fitted = fitRubric(
      rubric,
      families.find(({ model }) => model === 'quorum')!,
    );
    assert.deepEqual(Object.keys(fitted.rubric), ['title', 'model', 'items']);
    assert.deepEqual(
      fitted.untested.map(({ test }) => test),
      ['t.mjs:codes', 't.mjs:view'],
    );
  });

  it('runs none of them on the reference model', () => {
    const [correct] = knownPrograms({ model: modelNamed('quorum')!, rubric, runs: 1 });
    assert.deepEqual(
      correct.rubric.items.map(({ tests }) => tests),
      [['write-and-read']],
    );
  });
});
