/** `sim --test`. */
import assert from 'node:assert/strict';
import { release } from '../../../../harness/build/release.ts';
import { readScenario } from '../../../../harness/campaign/stored/scenarioFile.ts';
import { applicableTests } from '../../../../harness/engine/applicableTests.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { runCommand } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

interface Printed {
  readonly test: string;
  readonly hash: string;
  readonly failures: readonly { readonly folder: string; readonly repro: string }[];
}

describe('directed tests in virtual time', () => {
  const folder = temporaryFolder();
  const sim = (...args: readonly string[]) => runCommand(['sim', ...args, '--out', folder()]);

  it('are those of a real run, with one line of JSON each, and pass for a correct model', async () => {
    const { code, stdout } = await sim('--model', 'quorum', '--test', 'all', '--json');
    assert.equal(code, 0, stdout);
    const lines = stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Printed);
    assert.deepEqual(
      lines.map(({ test }) => test),
      await applicableTests({ model: 'quorum' }),
    );
    assert.deepEqual(
      lines.flatMap((line) => schemaProblems('sim', line)),
      [],
    );
  });

  it("find a program's bug, store the run, and replay it exactly", async () => {
    const program = ['--submission', 'test/submissions/quorum-node-forgets'];
    assert.equal((await sim(...program, '--test', 'write-and-read')).code, 0);
    const failed = await sim(...program, '--test', 'forgets-after-kill', '--json');
    assert.equal(failed.code, 1, failed.stderr);
    const { hash, failures } = JSON.parse(failed.stdout) as Printed;
    assert.ok(
      failures[0]?.repro.endsWith(`--test forgets-after-kill --seed 1 --profile directed@${release()}`),
    );
    const replayed = await sim('--replay', failures[0]?.folder ?? '', '--json');
    assert.deepEqual([replayed.code, (JSON.parse(replayed.stdout) as Printed).hash], [1, hash]);
  });

  it('start with those that failed last time, and leave the shrinking of later failures to a replay', async () => {
    const args = ['--model', 'quorum', '--bug', 'ack-before-write', '--test', 'all', '--jobs', '1'];
    const verdictsIn = (text: string): readonly string[] => text.match(/^[✓✗] [a-z-]+ (passed|failed)/gm)!;
    const first = verdictsIn((await sim(...args)).stdout);
    const { stdout } = await sim(...args);
    const failed = first.filter((line) => line.endsWith('failed'));
    assert.notDeepEqual(verdictsIn(stdout), first);
    assert.deepEqual(verdictsIn(stdout), [...failed, ...first.filter((line) => !failed.includes(line))]);

    const awaitsShrinking = (run: string): boolean => readScenario(run).awaitsShrinking === true;
    const [told, later] = Array.from(stdout.matchAll(/--replay (\S+)/g), ([, run]) => run!);
    assert.deepEqual([told!, later!].map(awaitsShrinking), [false, true]);
    const [replayed] = (JSON.parse((await sim('--replay', later!, '--json')).stdout) as Printed).failures;
    const { scenario, options } = readScenario(replayed!.folder);
    const alone = await sim(...args.slice(0, 4), '--test', options.test!, '--json');
    assert.deepEqual(
      scenario,
      readScenario((JSON.parse(alone.stdout) as Printed).failures[0]!.folder).scenario,
    );
    assert.equal(awaitsShrinking(replayed!.folder), false);
  });

  itLong("sweep a program's messages", async () => {
    const program = ['--submission', 'test/submissions/quorum-node-forgets'];
    const { code, stdout } = await sim(...program, '--test', 'partition-during-write');
    assert.deepEqual([code, stdout.includes('warning')], [0, false], stdout);
  });

  it('reject flags that they would ignore', async () => {
    for (const flags of [
      ['--rate', '5'],
      ['--faults', 'kill'],
      ['--profile', 'crash'],
    ]) {
      const { code, stderr } = await sim('--model', 'raft', '--test', 'stale-read', ...flags);
      assert.deepEqual([code, stderr.includes(`omit ${flags[0]}`)], [254, true], stderr);
    }
  });
});
