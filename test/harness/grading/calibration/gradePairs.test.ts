import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { pairGrade, pairsOf } from '../../../../harness/grading/calibration/gradePairs.ts';
import { programsOfUnit } from '../../../../harness/grading/calibration/gradeUnit.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { builtInUnitFolder, unitNames } from '../../../../harness/grading/units/index.ts';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';

describe('pairs of known mistakes', () => {
  const folder = temporaryFolder();

  it('exist in every unit, and differ from both halves', () => {
    for (const unit of unitNames) {
      const pairs = pairsOf(programsOfUnit(unit)!.programs, 1);
      assert.ok(pairs.length >= 3, unit);
      for (const { first, second, both } of pairs)
        for (const half of [first, second]) assert.notDeepEqual(both.sources, half.sources, both.name);
    }
  });

  it('are undecided only if withheld points could matter', () => {
    const marked = (points: number) => submissionGrade('a', [itemGrade('a', points)]);
    const withheld = submissionGrade('a', [itemGrade('a', 0, { status: 'withheld' })]);
    assert.equal(pairGrade({ first: marked(4), second: marked(6), both: marked(4) }).outcome, 'no-higher');
    assert.equal(pairGrade({ first: marked(4), second: marked(6), both: withheld }).outcome, 'unknown');
    assert.equal(pairGrade({ first: marked(4), second: withheld, both: marked(5) }).outcome, 'higher');
  });

  it('fail the calibration if one mistake hides the other from the tests', async function () {
    needs(this, missingProgram('python3'));
    const unit = join(folder(), 'unit');
    const items = [{ id: 'starts', title: 'Starts', points: 1, tests: ['count-and-read'] }];
    const mistake = (name: string, replace: string, text: string) => ({
      name,
      description: name,
      must: [],
      edits: [{ replace, with: text }],
    });
    cpSync(builtInUnitFolder('g-counter'), unit, { recursive: true });
    writeFiles(unit, {
      'rubric.yaml': JSON.stringify({ title: 'A', model: 'crdt', runtime: 'sim', items }),
      'mistakes.yaml': JSON.stringify([
        mistake('uses', 'web.serve(args.port)', 'web.serve(own_port)'),
        mistake('defines', 'web.every(2, sync_with, peer)', 'own_port = args.port'),
      ]),
    });
    const command = 'grade calibrate --pairs 1 --seed 1 --jobs 1'.split(' ');
    const { code, stdout, stderr } = await runCommand([
      ...command,
      '--rubric',
      unit,
      '--out',
      join(folder(), 'out'),
    ]);
    assert.equal(code, 1, stdout + stderr);
    assert.match(stdout, /both together 1: more than one alone/);
    assert.match(stdout, /Repeat with: .* --pairs 1 --seed 1/);
  });
});
