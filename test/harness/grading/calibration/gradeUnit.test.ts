import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { calibrationTables } from '../../../../harness/cli/grade/calibrationTables.ts';
import type { ItemGrade } from '../../../../harness/contract/grading.ts';
import type { Calibration } from '../../../../harness/grading/calibration/calibrate.ts';
import { unitProgramGrade } from '../../../../harness/grading/calibration/gradeUnit.ts';
import type { UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';

describe("the calibration of a teacher's unit", () => {
  const folder = temporaryFolder();

  it('names the item that a mistake should lose, and keeps', async function () {
    needs(this, missingProgram('python3'));
    const unit = join(folder(), 'unit');
    const items = [{ id: 'starts', title: 'Starts', points: 1, tests: ['count-and-read'] }];
    const edits = [{ replace: 'web.every(2', with: 'web.every(3' }];
    const recorded = { mark: 0, loses: { starts: 1 } };
    cpSync(builtInUnitFolder('g-counter'), unit, { recursive: true });
    writeFiles(unit, {
      'rubric.yaml': JSON.stringify({ title: 'A', model: 'crdt', runtime: 'sim', items }),
      'mistakes.yaml': JSON.stringify([
        { name: 'slow', description: 'is slow', must: ['starts'], ...recorded, edits },
      ]),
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
    assert.deepEqual(grades[2]!.changed, { from: recorded, to: { mark: 1, loses: {} } });
  });
});

describe("a mistake's row", () => {
  const ranged = { name: 'errs', sources: {}, losses: { must: ['a'], may: [] } };
  const measured = { mark: 16, loses: { a: 10, b: 4 } };
  const gradeOf = (program: UnitProgram, b: ItemGrade, c: number) =>
    unitProgramGrade(program, submissionGrade('errs', [itemGrade('a', 0), b, itemGrade('c', c)]), undefined);

  it('without a mark, allows no loss that it does not name', () => {
    const { unexpected, changed } = gradeOf(ranged, itemGrade('b', 6), 10);
    assert.deepEqual([unexpected, changed], [['b'], undefined]);
  });

  it('with a mark, says nothing of the same losses, or of a withheld item', () => {
    for (const item of [itemGrade('b', 6), itemGrade('b', 0, { status: 'withheld' })]) {
      const { unexpected, changed } = gradeOf({ ...ranged, measured }, item, 10);
      assert.deepEqual([unexpected, changed], [[], undefined]);
    }
  });

  it('with a mark, shows other losses as a row to copy, even if their sum is the same', () => {
    const grade = gradeOf({ ...ranged, measured }, itemGrade('b', 10), 6);
    assert.deepEqual(grade.unexpected, []);
    const calibration: Calibration = {
      rubric: loadRubric('g-counter'),
      model: 'crdt',
      items: [],
      bugs: [],
      missed: [],
      misattributions: [],
      styles: { graded: [], leftOut: [], untested: [] },
      unit: [grade],
    };
    const row = '  mark: 16\n  loses: { a: 10, c: 4 }\n';
    assert(
      calibrationTables(calibration, 'en').endsWith(`errs (was mark: 16, loses: { a: 10, b: 4 })\n${row}`),
    );
    assert.match(calibrationTables(calibration, 'es'), /Estas notas difieren.*\nerrs \(antes/);
  });
});
