/** Campaigns whose program is refused by the guest for its language. */
import assert from 'node:assert/strict';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readScenario } from '../../../harness/campaign/stored/scenarioFile.ts';
import type { SimResult } from '../../../harness/campaign/result.ts';
import { mergeShards } from '../../../harness/campaign/shards.ts';
import { simulate, type SimOptions } from '../../../harness/campaign/simulate.ts';
import { itDeeper, itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { needs } from '../../programs.ts';
import { missingFor } from '../guests/native/running.ts';

describe('falling back to the native guest', function () {
  this.timeout(240_000);
  const folder = temporaryFolder();
  before(async function () {
    needs(this, await missingFor());
  });

  const spawn = `require('node:child_process').execSync('true');`;
  /** In the JavaScript guest, `luck` is below 0.1 first in seed 2, and above 0.6 first in seed 5. */
  const spawnInSeed5 = `if (luck > 0.6) ${spawn}`;

  function echo(onEcho: string, onStart = ''): SimOptions {
    const maelstrom = join(folder(), 'echo.cjs');
    writeFileSync(
      maelstrom,
      `const luck = Math.random(); ${onStart}
      require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        if (body.type === 'echo') { ${onEcho} }
        const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      });`,
    );
    const quick = { seed: 1, seeds: 1, jobs: 1, timeLimit: 1, rate: 10, nodes: 1, faults: 'none' };
    return { ...quick, maelstrom, workload: 'echo', out: join(folder(), 'runs') };
  }

  itLong(
    'runs all seeds again after a late refusal, with one result for any workers and shards',
    async () => {
      const options = { ...echo('', spawnInSeed5), seeds: 9 };
      const whole = await simulate({ ...options, jobs: 2 });
      assert.deepEqual([whole.valid, whole.seeds], [true, 9]);
      assert.match(whole.caveats[0]!, /^fell back .* because of child_process\.execSync$/);

      const shard = async (number: number, more?: SimOptions): Promise<Required<SimResult>> =>
        (await simulate({ ...options, ...more, shard: { number, of: 2 } })) as Required<SimResult>;
      const [first, second] = [await shard(1), await shard(2)];
      assert.throws(() => mergeShards([first, second]), /run --shard 1\/2 again with --native.*execSync/);
      const merged = mergeShards([await shard(1, { native: true }), second]);
      assert.deepEqual([merged.hash, merged.caveats], [whole.hash, whole.caveats]);
    },
  );

  it('keeps a failure from before the refusal', async () => {
    const options = echo('if (luck < 0.1) process.exit(1);', spawnInSeed5);
    const { seeds, failures, caveats } = await simulate({ ...options, seeds: 9, jobs: 2 });
    assert.deepEqual([seeds, failures.map(({ seed }) => seed)], [4, [2]]);
    assert.deepEqual(caveats, ['stopped at seed 5, which needs --native because of child_process.execSync']);
  });

  itDeeper('records the guest in the command and the scenario of a failure', async (isDeep) => {
    const options = echo('throw new RangeError(luck);', spawn);
    const [found] = (await simulate({ ...options, store: true, shrink: isDeep })).failures;
    assert.match(found!.explanation, /RangeError: 0\.\d+\s+at .*echo\.cjs:4/);
    assert.match(found!.repro, / --native /);
    assert.equal(readScenario(found!.folder!).options.native, true);
    const [again] = (await simulate({ replay: found!.folder!, store: false })).failures;
    const stored = isDeep ? found!.shrunk : found!.unshrunk;
    assert.equal(again?.explanation, stored!.explanation);
  });

  it('gives both reasons if the native guest refuses too', () =>
    assert.rejects(simulate(echo('', `${spawn} require('node:fs').watch('.');`)), {
      name: 'UsageError',
      message: /support child_process\.execSync, and its fallback.* inotify_init1.*\n.*jepsen -- --maelstrom/,
    }));

  it('gives both reasons without a compiler', async () => {
    const { PATH } = process.env;
    symlinkSync(process.execPath, join(folder(), 'node'));
    process.env['PATH'] = folder();
    await assert
      .rejects(simulate(echo('', spawn)), {
        name: 'UsageError',
        message: /execSync, and .* without a C compiler.*\n.*jepsen/,
      })
      .finally(() => (process.env['PATH'] = PATH));
  });

  itLong('does not blame a program that then fails to start', () =>
    assert.rejects(simulate(echo('', `${spawn} process.exit(7);`)), {
      name: 'UsageError',
      message: /execSync, and the program did not work.*\n.*exited with code 7[^]*jepsen/,
    }),
  );
});
