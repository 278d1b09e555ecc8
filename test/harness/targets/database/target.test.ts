import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { planDatabase } from '../../../../harness/targets/database/target.ts';
import { runDefaults } from '../../../../harness/run/repro.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const described = `module.exports = {
  name: 'toy', port: 1, workloads: ['register', 'lock'], command: () => [], connect: () => 0, close: () => 0,
  claim: (options, workload) => ({ guarantees: workload === 'lock' ? [] : ['linearizable'], because: 'it says so' }),
  judged: () => 'mutual-exclusion',
  operations: { read: () => 0, write: () => 0, acquire: () => 0, release: () => 0 },
};`;

describe('the plan of a run of a database', () => {
  const folder = temporaryFolder();

  it('holds what is promised to those who use it for this workload', () => {
    writeFileSync(join(folder(), 'index.js'), described);
    const { model, config } = planDatabase(folder(), {
      ...{ set: [], network: 'loopback', workload: 'lock', concurrency: runDefaults.concurrency },
      ...{ timeLimit: runDefaults.timeLimitSeconds, faultInterval: runDefaults.faultIntervalSeconds },
    });
    assert.deepEqual(model.claim(config.options).guarantees, []);
    assert.deepEqual(config.system?.claim.guarantees, []);
  });
});
