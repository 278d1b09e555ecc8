import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { gradeUnit, programsOfUnit } from '../../../../harness/grading/calibration/gradeUnit.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

describe("the calibration of a teacher's unit", () => {
  const folder = temporaryFolder();

  itLong('names the item that a mistake should lose, and keeps', async function () {
    needs(this, missingProgram('python3'));
    const unit = join(folder(), 'unit');
    const items = [{ id: 'starts', title: 'Starts', points: 1, tests: ['count-and-read'] }];
    const edits = [{ replace: 'web.every(2', with: 'web.every(3' }];
    cpSync(builtInUnitFolder('g-counter'), unit, { recursive: true });
    writeFiles(unit, {
      'rubric.yaml': JSON.stringify({ title: 'A', model: 'crdt', runtime: 'sim', items }),
      'mistakes.yaml': JSON.stringify([{ name: 'slow', description: 'is slow', must: ['starts'], edits }]),
    });
    const grades = await gradeUnit(programsOfUnit(unit) ?? assert.fail(), join(folder(), 'out'), { jobs: 1 });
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
