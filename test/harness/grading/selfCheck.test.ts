/** `sim --test all` beside a rubric. */
import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { writeVariant } from '../../../harness/grading/catalogue/variant.ts';
import { planSelfCheck } from '../../../harness/grading/selfCheck.ts';
import { unitNames } from '../../../harness/grading/units/index.ts';
import { runCommand } from '../../command.ts';
import { itFurther, itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { missingProgram, needs } from '../../programs.ts';
import { variantOf } from '../directed/variants.ts';

describe("a student's self-check", () => {
  const folder = temporaryFolder();
  const item = (id: string, fields: object) => ({ id, title: id, points: 1, ...fields });
  const starts = { tests: ['write-and-read'] };

  function writeRubric(where: string, rubric: object): void {
    writeFileSync(join(where, 'rubric.yaml'), JSON.stringify({ title: 'Lab', runtime: 'auto', ...rubric }));
  }

  async function planned(flags: object = {}) {
    const submission = join(folder(), 'store');
    cpSync('test/submissions/quorum-node-forgets', submission, { recursive: true });
    const { tests, notes } = await planSelfCheck({ submission, out: join(folder(), 'runs'), ...flags });
    return { titles: tests?.map(({ title }) => title), notes: notes.map(inEnglish).join('\n') };
  }

  it('says which tests it leaves out without a rubric, and why', async () => {
    const { titles, notes } = await planned();
    assert.equal(titles, undefined);
    assert.match(notes, /^Left out \(needs the option \S+\): \S/m);
  });

  it('takes the items of its own program from the parent folder, once for each set of options', async () => {
    const own = { ...starts, program: 'store' };
    writeRubric(folder(), {
      programs: { store: { model: 'quorum' }, counter: { model: 'crdt' } },
      items: [
        item('first', own),
        item('same', own),
        item('all', { ...own, options: { w: 3 } }),
        item('other', { program: 'counter', tests: ['count-and-read'] }),
      ],
    });
    assert.deepEqual((await planned()).titles, ['write-and-read', 'write-and-read [all]']);
    assert.match((await planned({ nodes: 5 })).notes, /rubric\.yaml was not used: --nodes/);
  });

  it('goes on without a rubric that cannot be read, and says so', async () => {
    writeRubric(folder(), { items: 'none' });
    const { titles, notes } = await planned();
    assert.equal(titles, undefined);
    assert.match(notes, /rubric\.yaml was not used/);
  });

  function checked(variant: ReturnType<typeof variantOf>, test: string) {
    const submission = writeVariant(variant, folder());
    writeRubric(submission, {
      model: variant.family.model,
      items: [item('graded', { tests: [test] }), item('Any faults', { id: 'random', random: {} })],
    });
    return runCommand(['sim', submission, '--test', 'all', '--no-store', '--out', join(folder(), 'runs')]);
  }

  it('runs the tests of the rubric and no others, and names the items that need a grading', async function () {
    needs(this, missingProgram('python3'));
    const { code, stdout, stderr } = await checked(variantOf('crdt', 'one-total'), 'sum-overwritten');
    assert.equal(code, 1, stdout + stderr);
    assert.deepEqual(stdout.match(/^[✓✗] .*/gm), ['✗ sum-overwritten failed']);
    assert.match(stdout, /“Any faults” also has random runs/);
  });

  for (const unit of unitNames)
    (unit === 'storage-node' ? it : itFurther)(
      `prints at most 40 lines for the starter of ${unit}`,
      async function () {
        needs(this, missingProgram('python3'));
        const starter = join(folder(), unit);
        await runCommand(['grade', 'init', '--rubric', unit, '--out', starter]);
        const args = ['sim', starter, '--test', 'all', '--jobs', '1', '--out', join(folder(), 'runs')];
        const { code, stdout, stderr } = await runCommand(args, 240);
        assert.equal(code, 1, stdout + stderr);
        assert.ok((stdout + stderr).trimEnd().split('\n').length <= 40, stdout + stderr);
        assert.doesNotMatch(stdout, /failed: A run broke a promise/);
        // The last failure is that of the search, whose own command would quote the whole statement.
        const stored = /^✗ search failed: .* --replay (\S+)$/m.exec(stdout)![1]!;
        assert.equal((await runCommand(['sim', '--replay', stored, '--exact', '--no-store'])).code, 1);
      },
    );

  itLong('includes the measurement of pace if it fails and may cost points', async function () {
    needs(this, missingProgram('python3'));
    const submission = writeVariant(variantOf('raft', 'needs-all'), folder());
    const tests = ['leader-down', 'forgets-after-kill'];
    writeRubric(submission, { pace: {}, items: [item('graded', { tests })] });
    const plan = await planSelfCheck({ submission, out: join(folder(), 'runs') });
    assert.deepEqual(
      plan.tests?.map(({ test }) => test),
      [...tests, 'one-node-down'],
    );
  });

  itLong('waits for a slow program as grading does', async function () {
    needs(this, missingProgram('python3'));
    const { code, stdout, stderr } = await checked(variantOf('crdt', 'gossip-30s'), 'many-additions');
    assert.equal(code, 0, stdout + stderr);
  });
});
