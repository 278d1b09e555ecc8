import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SimResult } from '../../../../harness/campaign/result.ts';
import { exitCodes } from '../../../../harness/contract/exit.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { runCommand, startCommand } from '../../../command.ts';
import { itDeeper, itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

interface SimJson {
  readonly seeds: number;
  readonly failures: readonly { seed: number; profile: string; kind: string; repro: string }[];
  readonly unknown: number;
  readonly vacuous: number;
  readonly operations: number;
  readonly seedsPerMinute: number;
  readonly hash: string;
}

const short = ['sim', '--model', 'raft', '--time-limit', '2', '--json', '--no-store'];

async function simulate(...args: readonly string[]): Promise<{ code: number | null; json: SimJson }> {
  const { code, stdout, stderr } = await runCommand([...short, ...args]);
  assert.notEqual(stdout, '', stderr);
  const json: unknown = JSON.parse(stdout);
  assert.deepEqual(schemaProblems('sim', json), []);
  return { code, json: json as SimJson };
}

describe('npm run sim', () => {
  it('tells its first failure once, and each other in one line with its command', async () => {
    const args = ['--bug', 'ack-before-commit', '--seeds', '8', '--seed', '1', '--jobs', '1', '--no-store'];
    const { stdout, stderr } = await runCommand(['sim', '--model', 'raft', '--time-limit', '2', ...args]);
    assert.equal((stdout + stderr).match(/^ {2}seed \d .*\n {4}\S/gm)?.length, 1, stdout);
    assert.match(stdout, /^ {2}seed (\d) .*: violates .* To repeat it: npm run sim .* --seed \1 /m);
    assert.doesNotMatch(stderr, /violates|@/);
  });

  itDeeper(
    'has the same hash for the same seeds with any number of jobs, and another one for other seeds',
    async (isDeep) => {
      const count = isDeep ? 20 : 6;
      const args = ['--seeds', String(count), '--seed', '1'];
      const [one, two, other] = await Promise.all([
        simulate(...args, '--jobs', '1'),
        simulate(...args, '--jobs', '2'),
        simulate('--seeds', String(count), '--seed', '2', '--jobs', '1'),
      ]);
      assert.equal(one.code, exitCodes.valid);
      assert.deepEqual([one.json.seeds, one.json.failures, one.json.unknown], [count, [], 0]);
      assert(one.json.operations > 25 * count);
      assert.equal(two.json.hash, one.json.hash);
      assert.notEqual(other.json.hash, one.json.hash);
    },
  );

  itDeeper('exits 1 when a bug is found, and the repro line of a failure repeats it', async (isDeep) => {
    const seeds = isDeep ? ['--seeds', '40', '--seed', '51'] : ['--seeds', '2', '--seed', '57'];
    const bug = ['--bug', 'votes-twice', '--nodes', '3', ...seeds];
    const { code, json } = await simulate(...bug);
    assert.equal(code, exitCodes.invalid);
    const [failure] = json.failures;
    assert(failure);
    assert.match(
      failure.repro,
      /^npm run sim -- --model raft --seeds 1 --seed \d+ --profile \w+@\d+\.\d+\.\d+ /,
    );
    const words = failure.repro.slice('npm run '.length).split(' ');
    const again = await runCommand([...words.filter((word) => word !== '--'), '--json', '--no-store']);
    assert.equal(again.code, exitCodes.invalid);
    const [same] = (JSON.parse(again.stdout) as SimJson).failures;
    assert.deepEqual(same, failure);
  });

  describe('with a broken invariant', () => {
    const out = temporaryFolder();

    itLong(
      'stores the shrunk failure, which check mentions, and keeps the hash of the campaign',
      async () => {
        const args = [
          'sim',
          '--model',
          'quorum',
          '--bug',
          'ack-before-write',
          '--profile',
          'crash',
          '--seed',
          '1',
        ];
        const run = async (...more: string[]): Promise<SimResult> => {
          const { stdout } = await runCommand([
            ...args,
            '--seeds',
            '1',
            '--time-limit',
            '2',
            '--json',
            ...more,
          ]);
          assert.deepEqual(schemaProblems('sim', JSON.parse(stdout)), []);
          return JSON.parse(stdout) as SimResult;
        };
        const { failures, hash } = await run('--out', out());
        const [{ kind, folder = '', shrunk } = assert.fail()] = failures;
        assert.deepEqual([kind, shrunk?.faults, shrunk?.operations], ['replica-forward', 1, 1]);
        assert.equal(shrunk?.repro, `npm run sim -- --replay ${folder}`);
        assert.equal((await run('--no-shrink', '--out', out())).hash, hash);

        const asRun = await runCommand(['check', folder]);
        assert.equal(asRun.code, exitCodes.invalid);
        assert.match(asRun.stdout, /this run failed inside the cluster \(replica-forward: /);
        const checked = await runCommand(['check', folder, '--guarantee', 'linearizable']);
        assert.notEqual(checked.code, exitCodes.invalid);
        assert.match(
          checked.stdout + checked.stderr,
          /this run failed inside the cluster \(replica-forward: /,
        );
      },
    );
  });

  describe('in shards', () => {
    const folder = temporaryFolder();

    itDeeper('gives the same result as an unsharded campaign after merging', async (isDeep) => {
      const campaign = ['--bug', 'votes-twice', '--seeds', isDeep ? '20' : '5', '--seed', '1'];
      const { json: whole } = await simulate(...campaign);
      const files = await Promise.all(
        [3, 1, 2].map(async (number) => {
          const { stdout } = await runCommand([...short, ...campaign, '--shard', `${number}/3`]);
          const file = join(folder(), `${number}.json`);
          writeFileSync(file, stdout);
          return file;
        }),
      );
      const merged = await runCommand(['sim', 'merge', ...files, '--json']);
      assert.equal(merged.code, exitCodes.invalid, merged.stderr);
      const { seedsPerMinute, ...others } = JSON.parse(merged.stdout) as SimJson;
      assert.deepEqual({ ...others, seedsPerMinute: whole.seedsPerMinute }, whole);
      assert(seedsPerMinute > 0);

      const partly = await runCommand(['sim', 'merge', ...files.slice(1)]);
      assert.equal(partly.code, exitCodes.usage);
      assert.match(partly.stderr, /shards are missing: 3\/3/);
    });
  });

  it('rejects invalid flags with a suggestion', async () => {
    for (const [args, hint] of [
      [['--profile', 'crsh'], /Did you mean 'crash'/],
      [['--bug', 'vote-not-persistd'], /vote-not-persisted/],
      [['--seeds', 'many'], /whole number/],
      [['--shard', '4/3'], /i from 1 to n/],
      [['--shard', '1/3'], /needs --seed/],
      [['--model', 'rft'], /raft/],
    ] as const) {
      const { code, stderr } = await runCommand(['sim', '--model', 'raft', ...args]);
      assert.equal(code, exitCodes.usage, stderr);
      assert.match(stderr, hint);
    }
  });

  it('stops on Ctrl-C, and leaves nothing behind', async () => {
    const { child, ended } = startCommand([...short, '--seeds', '1000000', '--seed', '1', '--jobs', '2']);
    const isUnderWay = new Promise<void>((resolve) => {
      child.stderr?.on('data', () => {
        resolve();
      });
    });
    await isUnderWay;
    child.kill('SIGINT');
    const { code } = await ended;
    assert.equal(code, exitCodes.interrupted);
    assert.deepEqual(
      readdirSync(tmpdir()).filter((name) => name.startsWith(`ordeal-program-${child.pid ?? 0}-`)),
      [],
    );
  });
});
