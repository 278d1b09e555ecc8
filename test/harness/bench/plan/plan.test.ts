import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { planBench } from '../../../../harness/bench/plan/plan.ts';

describe('the plan of a benchmark', () => {
  it('refuses a submission that has the name of a model beside it', () => {
    const folder = mkdtempSync(join(tmpdir(), 'ordeal-test-'));
    try {
      cpSync('test/submissions/eventual-node', folder, { recursive: true });
      const file = join(folder, 'submission.json');
      const manifest = JSON.parse(readFileSync(file, 'utf8')) as object;
      writeFileSync(file, JSON.stringify({ ...manifest, name: 'eventual' }));
      const plan = (compare?: string) =>
        planBench({ submission: folder, ...(compare && { compare }), set: [], sweep: [], seed: 1 });
      assert.equal(plan().subjects.length, 1);
      assert.equal(plan('quorum').subjects.length, 2);
      assert.throws(() => plan('quorum,eventual'), /the submission has the same name as the model eventual/);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });

  it('refuses a comma too many between models', () => {
    const config = { compare: 'raft,,quorum', set: [], sweep: [], seed: 1 };
    assert.throws(() => planBench(config), /'raft,,quorum' has an extra comma/);
  });

  it('names the model that was meant', () => {
    const config = { model: 'quorun', set: [], sweep: [], seed: 1 };
    assert.throws(() => planBench(config), /Did you mean 'quorum'\?/);
  });
});
