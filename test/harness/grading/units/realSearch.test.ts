/** The units' generated runs, played on real processes with their faults. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { runInWorker } from '../../../../harness/engine/worker.ts';
import { gradeFolders } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import {
  promisingItems,
  statementFor,
  withDrawnRealRuns,
  withStatement,
} from '../../../../harness/grading/trials/searchTrial.ts';
import { unitNames } from '../../../../harness/grading/units/index.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { runPaths } from '../../../../harness/store/runFolder.ts';
import { itFurther, itLong } from '../../../depth.ts';
import { needs } from '../../../programs.ts';
import { programsOf } from '../calibration/knownMistakes.ts';
import { missingFor, onlySearch, pathFor, writeHandIn } from './handIn.ts';

describe('a search on real processes', function () {
  this.timeout(20 * 60_000);
  const path = process.env['PATH'];
  afterEach(() => {
    process.env['PATH'] = path;
  });

  function graded(context: Mocha.Context, unit: string, name: string, runs: number) {
    needs(context, missingFor(unit));
    process.env['PATH'] = pathFor(unit);
    const program = programsOf(unit, loadRubric(unit)).find((one) => one.name === name)!;
    return withTemporaryFolder('ordeal-unit-', async (out) => {
      const { folder, rubric } = writeHandIn(unit, program, out);
      const real = { ...onlySearch(rubric, runs), runtime: 'process' } as const;
      return (await gradeFolders([folder], real, out, { jobs: 1 }))[0]!;
    });
  }

  it('plays the run that its seed draws, and gives a command with that seed', async function () {
    needs(this, missingFor('g-counter'));
    const program = programsOf('g-counter', loadRubric('g-counter')).find(
      ({ name }) => name === 'merge-adds',
    )!;
    await withTemporaryFolder('ordeal-unit-', async (out) => {
      const { folder, rubric } = writeHandIn('g-counter', program, out);
      const { rules } = withDrawnRealRuns(
        withStatement({}, statementFor(rubric, promisingItems(rubric, undefined))),
      );
      const results = await runInWorker({ submission: folder, rules, test: 'search', seed: 2, out }, {});
      assert.equal(results.valid, false, results.reasons.join());
      assert.match(results.repro, /"drawsRealRuns":true.* --seed 2\b/);
      assert.match(readFileSync(runPaths(results.folder).history, 'utf8'), /"f":"start-(partition|slow)"/);
    });
  });

  itFurther('charges a broken promise', async function () {
    const { items } = await graded(this, 'g-counter', 'merge-adds', 1);
    const trial = items.flatMap(({ trials }) => trials).find(({ brokenPromise }) => brokenPromise);
    assert.equal(trial?.runtime, 'process', JSON.stringify(items.map(({ why }) => why)));
  });

  for (const unit of unitNames)
    (unit === 'g-counter' ? itLong : itFurther)(
      `gives the solution of ${unit} full marks`,
      async function () {
        const { score, items } = await graded(this, unit, 'solution', 8);
        assert.equal(score, 100, JSON.stringify(items.map(({ why }) => why)));
      },
    );
});
