import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { calibrationJson, calibrationTables } from '../../../../harness/cli/grade/calibrationTables.ts';
import { calibrate } from '../../../../harness/grading/calibration/calibrate.ts';
import { itDeeper } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { assertSpanish } from '../../cli/spanish.ts';

describe('calibrating a rubric file', () => {
  const folder = temporaryFolder();

  itDeeper(
    'leaves out the bugs to which a test does not apply, such as set bugs under a counter test',
    async (isDeep) => {
      const rubric = join(folder(), 'rubric.json');
      const item = { id: 'once', title: 'Once', points: 1, tests: ['counted-twice'] };
      const runtime = isDeep ? 'process' : 'sim';
      writeFileSync(rubric, JSON.stringify({ title: 'Counter', model: 'crdt', runtime, items: [item] }));
      const { items, bugs, missed } = await calibrate({
        rubric,
        runs: 0,
        styles: 0,
        jobs: isDeep ? 2 : 1,
        out: join(folder(), 'out'),
      });
      assert.deepEqual(items[0]?.catches, ['merge-adds']);
      assert(items[0].tried < bugs.length);
      assert.equal(missed.length, bugs.length - 1);
    },
  );

  it('does not call a bug missed if it is interrupted before grading it', async () => {
    const out = join(folder(), 'interrupted');
    const { bugs, missed, misattributions } = await calibrate({
      model: 'crdt',
      runs: 0,
      styles: 0,
      jobs: 1,
      out,
      signal: AbortSignal.abort(),
    });
    assert.deepEqual([bugs, missed, misattributions], [[], [], []]);
  });

  it("reports the styles that lose points, although the rubric has the teacher's own command and API", async function () {
    needs(this, missingProgram('python3'));
    const rubric = join(folder(), 'impatient.json');
    const item = { id: 'starts', title: 'Starts', points: 1, tests: ['count-and-read'] };
    const own = {
      run: ['./counter', '{port}', '{peers}'],
      api: { operations: { count: { path: '/total' } } },
    };
    const rules = { model: 'crdt', runtime: 'sim', readySeconds: 2, ...own };
    writeFileSync(rubric, JSON.stringify({ title: 'Counter', ...rules, items: [item] }));
    const styles = ['operations', 'slow-start'];
    const result = await calibrate({ rubric, runs: 0, styles, jobs: 1, out: join(folder(), 'styles') });

    const { graded } = result.styles;
    const lostIds = graded.map(({ lost }) => lost.map(({ id }) => id));
    assert.deepEqual(lostIds, [[], ['starts']]);
    assert(existsSync(graded[1]!.report));
    assert.match(calibrationTables(result, 'en'), /lose points: 1 of 2 \(9\.5 to 91 %\)[^]*\| slow-start \|/);
    assertSpanish(calibrationTables(result, 'es'));
    assert.match(calibrationJson(result), /"styles":\{"runs":2,"falseFailures":1,/);
  });
});
