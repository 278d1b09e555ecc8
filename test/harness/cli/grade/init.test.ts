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
    it(`starts as it is, and answers what its contract says: ${model} in ${template}`, async () => {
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

  it('asks for what the program is graded by, and no more', async () => {
    const out = join(folder, 'asked');
    const { code, stderr } = await runCommand(['grade', 'init', '--out', out]);
    assert.equal(code, 0, stderr);
    const handedOut = loadRubric(join(out, 'rubric.yaml'));
    assert.deepEqual(handedOut, loadRubric('quorum'));
    // Majorities are right, and acknowledge a write while one node of three is away.
    assert(!JSON.stringify(handedOut).includes('read-one-write-all'));
  });

  it('is never written over files of somebody', async () => {
    const { code, stderr } = await runCommand(['grade', 'init', '--out', join(folder, 'quorum')]);
    assert.equal(code, 254);
    assert.match(stderr, /is not empty/);
  });
});
