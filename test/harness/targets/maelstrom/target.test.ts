import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunSettings } from '../../../../harness/contract/runOptions.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('the settings of a Maelstrom submission', () => {
  const folder = temporaryFolder();

  async function planned(settings: RunSettings): Promise<readonly unknown[]> {
    const manifest = { name: 'mine', transport: 'maelstrom', workload: 'echo', nodes: 2, run: ['true'] };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const { config } = await planTest({ submission: folder(), ...settings });
    return [config.maelstrom?.workload, config.nodes];
  }

  it('come from the flags, then the challenge, then submission.json', async () => {
    assert.deepEqual(await planned({}), ['echo', 2]);
    assert.deepEqual(await planned({ challenge: '3d' }), ['broadcast', 25]);
    assert.deepEqual(await planned({ challenge: '3d', nodes: 3 }), ['broadcast', 3]);
  });
});
