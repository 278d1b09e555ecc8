/** Runs a sample of the units' programs. test/long/marks.ts grades all of them. */
import assert from 'node:assert/strict';
import type { Rubric, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { gradeFolders } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { measuredMarkOf } from '../../../../harness/grading/calibration/measuredMark.ts';
import type { UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { needs } from '../../../programs.ts';
import { programsOf } from '../calibration/knownMistakes.ts';
import { failureIn } from '../simulation/failureIn.ts';
import { missingFor, onlySearch, pathFor, withRuns, writeHandIn } from './handIn.ts';

/** Each test belongs to the item that its mistake contradicts. */
const sample: readonly (readonly [unit: string, mistake: string, test: string])[] = [
  ['g-counter', 'sends-once', 'increments-arrive-in-time'],
  ['vector-clocks', 'scalar-clock', 'clocks-compare'],
  ['read-write-quorums', 'needs-all', 'serves-without-each-node'],
  ['election', 'only-leader-reads', 'restarts-behind'],
];

function programOf(unit: string, name: string): UnitProgram {
  return programsOf(unit, loadRubric(unit)).find((program) => program.name === name)!;
}

function gradeInHandout(
  unit: string,
  program: UnitProgram,
  edit: (rubric: Rubric) => Rubric,
): Promise<SubmissionGrade> {
  return withTemporaryFolder('ordeal-unit-', async (out) => {
    const { folder, rubric } = writeHandIn(unit, program, out);
    const [graded] = await gradeFolders([folder], edit(rubric), out, { jobs: 1 });
    return graded ?? assert.fail(`${folder} was not graded`);
  });
}

function searchOutcomeIn({ items }: SubmissionGrade): string | undefined {
  return items.flatMap(({ trials }) => trials).find(({ name }) => name === 'search')?.outcome;
}

function reasonsIn({ items }: SubmissionGrade): string {
  return JSON.stringify(items.map(({ why }) => why));
}

describe("the units' programs", () => {
  const path = process.env['PATH'];
  afterEach(() => {
    process.env['PATH'] = path;
  });

  function usePythonFor(unit: string, context: Mocha.Context): void {
    needs(context, missingFor(unit));
    process.env['PATH'] = pathFor(unit);
  }

  // A mistake that loses one item also shows that the solution earns the others.
  it('storage-node: counts-itself gets its mark from all tests and two generated runs', async function () {
    usePythonFor('storage-node', this);
    const mistake = programOf('storage-node', 'counts-itself');
    const graded = await gradeInHandout('storage-node', mistake, (rubric) => withRuns(rubric, 2));
    assert.deepEqual(measuredMarkOf(graded), mistake.measured, reasonsIn(graded));
    assert.deepEqual([graded.needsPerson, searchOutcomeIn(graded)], [false, 'held']);
  });

  for (const [unit, name, test] of sample) {
    it(`${unit}: the solution keeps its promises in a generated run`, async function () {
      usePythonFor(unit, this);
      const graded = await gradeInHandout(unit, programOf(unit, 'solution'), (rubric) =>
        onlySearch(rubric, 1),
      );
      assert.deepEqual([graded.score, searchOutcomeIn(graded)], [100, 'held'], reasonsIn(graded));
    });

    it(`${unit}: ${name} fails a test of its own item`, async function () {
      usePythonFor(unit, this);
      const mistake = programOf(unit, name);
      await withTemporaryFolder('ordeal-unit-', async (out) => {
        const { folder, rubric } = writeHandIn(unit, mistake, out);
        assert(rubric.items.find(({ id }) => id === mistake.losses!.must[0])!.tests!.includes(test));
        assert.equal(await failureIn(folder, test), 'expectations');
      });
    });
  }
});
