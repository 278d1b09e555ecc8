import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Calibration } from '../../../../harness/grading/calibration/calibrate.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

describe("the calibration of a teacher's unit", () => {
  const folder = temporaryFolder();

  it('names the item that a mistake should lose, and keeps', async function () {
    needs(this, missingProgram('python3'));
    const unit = join(folder(), 'unit');
    const items = [{ id: 'starts', title: 'Starts', points: 1, tests: ['count-and-read'] }];
    const edits = [{ replace: 'web.every(2', with: 'web.every(3' }];
    cpSync(builtInUnitFolder('g-counter'), unit, { recursive: true });
    writeFiles(unit, {
      'rubric.yaml': JSON.stringify({ title: 'A', model: 'crdt', runtime: 'sim', items }),
      'mistakes.yaml': JSON.stringify([{ name: 'slow', description: 'is slow', must: ['starts'], edits }]),
    });
    const command = 'grade calibrate --seeds 1 --styles 0 --jobs 1 --json'.split(' ');
    const { code, stdout, stderr } = await runCommand([
      ...command,
      '--rubric',
      unit,
      '--out',
      join(folder(), 'out'),
    ]);
    assert.equal(code, 0, stderr);
    const { unit: grades = [] } = JSON.parse(stdout) as Pick<Calibration, 'unit'>;
    assert.deepEqual(
      grades.map(({ name, score, unexpected }) => [name, score, unexpected]),
      [
        ['solution', 1, []],
        ['starter', 1, []],
        ['slow', 1, ['starts']],
      ],
    );
  });
});
