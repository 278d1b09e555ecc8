import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SimResult } from '../../../harness/campaign/result.ts';
import { mergeShards, readShard } from '../../../harness/campaign/shards.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

const campaign =
  'sim --model raft --bug ack-before-commit --profile partition --time-limit 2 --seed 1 --seeds 40 --no-store --json';

describe('sim --fail-fast', function () {
  const folder = temporaryFolder();

  async function printed(...flags: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await runCommand([...campaign.split(' '), '--fail-fast', ...flags]);
    assert.equal(code, 1, stderr);
    return stdout;
  }

  async function shardOf(number: number): Promise<ReturnType<typeof readShard>> {
    const file = join(folder(), `${number}.json`);
    writeFileSync(file, await printed('--jobs', '1', '--shard', `${number}/2`));
    return readShard(file);
  }

  it('stops at the lowest failing seed, with several jobs as in shards', async () => {
    const { seeds, failures, hash, caveats } = JSON.parse(await printed('--jobs', '2')) as SimResult;
    assert.deepEqual(
      failures.map(({ seed }) => seed),
      [seeds],
    );
    assert.deepEqual(caveats, [`stopped at the first failure, after ${seeds} of 40 seeds`]);

    const [first, second] = [await shardOf(1), await shardOf(2)];
    const merged = mergeShards([second, first]);
    assert.deepEqual([merged.seeds, merged.hash, merged.caveats], [seeds, hash, caveats]);

    const interrupted = { ...first, shard: { ...first.shard, trials: [] } };
    assert.throws(() => mergeShards([interrupted, second]), /20 seeds are missing/);
    const older = { ...first, shard: { ...first.shard, release: '0.1.0' } };
    assert.throws(() => mergeShards([older, second]), /they have 0\.1\.0 and \d/);
  });

  it('is refused where it would be ignored', async () => {
    const { code, stderr } = await runCommand(['sim', '--model', 'raft', '--test', 'all', '--fail-fast']);
    assert.equal(code, 254);
    assert.match(stderr, /omit it with --test/);
  });
});
