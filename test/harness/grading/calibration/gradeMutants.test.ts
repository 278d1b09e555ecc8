import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gradeMutants } from '../../../../harness/grading/calibration/gradeMutants.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { runCommand } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

describe("grading the mutants of a teacher's unit", () => {
  const folder = temporaryFolder();

  /** The counter, with a rubric that looks at one node only. */
  function weakUnit(name: string, edit = (solution: string) => solution) {
    const unit = join(folder(), name);
    cpSync(builtInUnitFolder('g-counter'), unit, { recursive: true });
    const items = [{ id: 'starts', title: 'Starts', points: 1, tests: ['count-and-read'] }];
    writeFiles(unit, {
      'rubric.yaml': JSON.stringify({ title: 'A', model: 'crdt', runtime: 'sim', items }),
      'mistakes.yaml': '[]',
      'solution/node.py': edit(readFileSync(join(unit, 'solution/node.py'), 'utf8')),
    });
    return { rubric: unit, seed: 1231, jobs: 1, out: join(folder(), `${name}-out`) };
  }

  it('shows the same sample without grades in a dry run', async () => {
    const options = { ...weakUnit('dry'), dryRun: true };
    const few = await gradeMutants({ ...options, mutants: 2 });
    const all = await gradeMutants({ ...options, mutants: 100 });
    assert.deepEqual(few.mutants, all.mutants.slice(0, 2));
    assert.equal(all.mutants.length, all.possible);
    assert(all.mutants.every(({ grade }) => grade === undefined));
  });

  it('tells a caught mutant from one that the tests cannot see', async function () {
    needs(this, missingProgram('python3'));
    const { rubric, seed, out } = weakUnit('weak');
    const command = `grade calibrate --mutants 3 --seed ${seed} --jobs 1 --json`.split(' ');
    const { code, stdout, stderr } = await runCommand([...command, '--rubric', rubric, '--out', out]);
    assert.equal(code, 0, stderr);
    const { mutants } = JSON.parse(stdout) as Awaited<ReturnType<typeof gradeMutants>>;
    const outcomeOfDropping = (line: string) =>
      mutants.find(({ diff }) => diff.includes(`${line}\n+`) && /^\+ +pass$/m.test(diff))?.grade?.outcome;
    assert.equal(outcomeOfDropping('request.body.get("amount", 1)'), 'caught');
    assert.equal(outcomeOfDropping('max(counts[node], count)'), 'survived');
  });

  itLong('refuses a solution that loses points itself', async function () {
    needs(this, missingProgram('python3'));
    const options = weakUnit('broken', (solution) => solution.replace('sum(counts)', '0'));
    await assert.rejects(gradeMutants({ ...options, mutants: 1 }), /report\.html/);
  });
});
