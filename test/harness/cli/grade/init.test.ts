import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { runCommand } from '../../../command.ts';

describe('a hand-out', () => {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-init-'));
  after(() => rmSync(folder, { recursive: true, force: true }));

  for (const [model, template] of [
    ['quorum', 'python'],
    ['crdt', 'node'],
  ] as const) {
    it(`runs unmodified and follows its documented API: ${model} in ${template}`, async () => {
      const out = join(folder, model);
      const made = await runCommand([
        'grade',
        'init',
        '--model',
        model,
        '--template',
        template,
        '--out',
        out,
      ]);
      assert.equal(made.code, 0, made.stderr);
      assert.match(
        readFileSync(join(out, 'README.md'), 'utf8'),
        model === 'crdt' ? /GET \/value/ : /GET \/get\/KEY/,
      );
      const test = model === 'crdt' ? 'count-and-read' : 'write-and-read';
      const run = await runCommand([
        'jepsen',
        '--submission',
        out,
        '--test',
        test,
        '--out',
        folder,
        '--json',
      ]);
      assert.equal(run.code, 0, run.stdout + run.stderr);
    });
  }

  it('has the same rubric that is used for grading', async () => {
    const out = join(folder, 'asked');
    const { code, stderr } = await runCommand(['grade', 'init', '--out', out]);
    assert.equal(code, 0, stderr);
    const handedOut = loadRubric(join(out, 'rubric.yaml'));
    assert.deepEqual(handedOut, loadRubric('quorum'));
    // Majority quorums are correct, and acknowledge a write while one of three nodes is down.
    assert(!JSON.stringify(handedOut).includes('read-one-write-all'));
  });

  it('never overwrites a folder that is not empty', async () => {
    const { code, stderr } = await runCommand(['grade', 'init', '--out', join(folder, 'quorum')]);
    assert.equal(code, 254);
    assert.match(stderr, /is not empty/);
  });
});
