import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { planTest } from '../../../../harness/engine/planTest.ts';
import { isLinux } from '../../../../harness/runtime/platform.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const described = `module.exports = {
  name: 'toy', port: 1, workloads: ['register', 'lock'], command: () => [], connect: () => 0, close: () => 0,
  claim: (options, workload) => ({ guarantees: workload === 'lock' ? [] : ['linearizable'], because: 'it says so' }),
  judged: () => 'mutual-exclusion',
  operations: { read: () => 0, write: () => 0, acquire: () => 0, release: () => 0 },
};`;

describe('the plan of a database run', () => {
  const folder = temporaryFolder();

  it('uses the claim for the chosen workload', async () => {
    writeFileSync(join(folder(), 'index.js'), described);
    const { description, config } = await planTest({
      system: folder(),
      network: 'loopback',
      workload: 'lock',
    });
    assert.deepEqual(description.claim.guarantees, []);
    assert.deepEqual(config.system?.claim.guarantees, []);
  });

  function writeResettingTest(): { system: string; schedule: string } {
    writeFileSync(join(folder(), 'index.js'), described);
    const schedule = join(folder(), 'reset.json');
    const params = { nodes: ['n1'], mode: 'reset' };
    writeFileSync(schedule, JSON.stringify([{ fault: 'partition', atMs: 100, durationMs: 100, params }]));
    return { system: folder(), schedule };
  }

  it('refuses link faults without namespaces', async () => {
    const { system, schedule } = writeResettingTest();
    for (const settings of [{ schedule }, { faults: 'slow' }, { faults: 'flaky' }, { latency: 'lan' }])
      await assert.rejects(planTest({ system, network: 'loopback', ...settings }), /--network netns/);
  });

  it('keeps the mode of a partition', async function () {
    if (!isLinux) this.skip();
    const { system, schedule } = writeResettingTest();
    const { config } = await planTest({ system, network: 'netns', schedule });
    assert.equal(config.schedule[0]?.params['mode'], 'reset');
  });
});
