import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { calibrate } from '../../../../harness/grading/calibration/calibrate.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('calibrating a rubric file', () => {
  const folder = temporaryFolder();

  it('leaves out the bugs to which a test does not apply, such as set bugs under a counter test', async () => {
    const rubric = join(folder(), 'rubric.json');
    const item = { id: 'once', title: 'Once', points: 1, tests: ['counted-twice'] };
    writeFileSync(rubric, JSON.stringify({ title: 'Counter', model: 'crdt', items: [item] }));
    const { items, bugs } = await calibrate({ rubric, runs: 0, jobs: 2, out: join(folder(), 'out') });
    assert.deepEqual(items[0]?.catches, ['merge-adds']);
    assert(items[0].tried < bugs.length);
  });
});
