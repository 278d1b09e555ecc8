import assert from 'node:assert/strict';
import { models } from '../../../../nodes/index.ts';
import { guarantees } from '../../../../harness/contract/guarantee.ts';
import { directedTests } from '../../../../harness/directed/index.ts';
import { faults } from '../../../../harness/faults/index.ts';
import { readRubric } from '../../../../harness/grading/rubrics/readRubric.ts';
import { rubrics } from '../../../../harness/grading/rubrics/builtin/index.ts';
import { loadRubric, rubricNames } from '../../../../harness/grading/rubrics/select.ts';
import { workloads } from '../../../../workloads/index.ts';

const namesOf = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name);

describe('the built-in rubrics', () => {
  it('cover every model', () => {
    for (const { name } of models) assert.equal(rubrics[name]?.model, name);
  });

  it('are valid and total 100 points each', () => {
    for (const name of rubricNames) {
      const rubric = rubrics[name] ?? loadRubric(name);
      assert.equal(
        rubric.items.reduce((sum, { points }) => sum + points, 0),
        100,
        name,
      );
      const known = {
        ...{ models: namesOf(models), tests: namesOf(directedTests), workloads: namesOf(workloads) },
        ...{ faults: namesOf(faults), guarantees },
      };
      assert.deepEqual(readRubric(JSON.stringify(rubric), name, known), rubric);
    }
  });
});
