import assert from 'node:assert/strict';
import { isForTeachers } from '../../../harness/build/teacherOnly.ts';

const unit = 'harness/grading/units/election';

describe("the students' package", () => {
  for (const path of [
    `${unit}/solution/node.py`,
    `${unit}/solution/starter/node.py`,
    `${unit}/mistakes.yaml`,
    `${unit}/notes.md`,
    `${unit}/rubric.yaml.orig`,
    `${unit}/starter-solved/node.py`,
    'harness/grading/catalogue',
    'harness/grading/catalogue/programs/raft.py',
    'harness/docs/tutorial.md',
    'test/examples/job-queue/solution/jobs.py',
    'test/recipes/model.patch',
    'test/submissions/quorum-python/node.py',
  ])
    it(`lacks ${path}`, () => assert.equal(isForTeachers(path), true));

  for (const path of [
    `${unit}/rubric.yaml`,
    `${unit}/statement.es.md`,
    `${unit}/starter`,
    `${unit}/starter/node.py`,
    'harness/grading/units/README.md',
    'harness/grading/handout/store.py',
    'harness/docs/students.md',
    'harness/docs/test-functions.es.md',
    'test/examples/rafts/pysyncobj/node.py',
    'test/submissions.md',
    'dist/programs/main.cjs',
  ])
    it(`has ${path}`, () => assert.equal(isForTeachers(path), false));
});
