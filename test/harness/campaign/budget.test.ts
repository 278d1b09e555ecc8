import assert from 'node:assert/strict';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { runCommand } from '../../command.ts';
import { sim } from './editedRaft.ts';

const campaign = '--model raft --time-limit 1 --seed 7 --no-store';

describe('sim --budget', function () {
  it('ends by itself, and names a command that runs the same seeds', async () => {
    // On a busy machine, no seed may end in a short time.
    for (let seconds = 2; ; seconds *= 2) {
      const { covered, seeds, hash } = await sim(`${campaign} --jobs 2 --budget ${seconds}s`);
      if (covered === undefined) continue;
      assert.deepEqual([covered.first, covered.count], [7, seeds]);
      assert.equal((await sim(`${covered.repro} --no-store`)).hash, hash);
      return;
    }
  });

  it('takes --seeds as an upper limit, and says where to go on', async () => {
    const { stdout } = await runCommand(['sim', ...`${campaign} --budget 10m --seeds 3`.split(' ')]);
    assert.match(stdout, /covered seeds 7 to 9; --seed 10 goes on from there/);
  });

  it('finishes its first seed, however short it is', async () => {
    const failing = { model: 'raft', bug: 'ack-before-commit', profile: 'partition', seed: 1, jobs: 1 };
    const { failures, covered } = await simulate({ ...failing, budget: 0.001 });
    assert.deepEqual([failures[0]?.seed, covered?.first], [1, 1]);
  });

  it('is refused where it would be ignored', async () => {
    for (const flags of [{ test: 'all' }, { replay: 'runs' }, { seed: 1, shard: { number: 1, of: 2 } }])
      await assert.rejects(simulate({ model: 'raft', budget: 1, ...flags }), /--budget applies only/);
  });
});
