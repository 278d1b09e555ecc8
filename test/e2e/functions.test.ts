/** `--test FILE:NAME` of `jepsen` and `sim`. harness/runtime/functions/host.test.ts has the rules for a function's endings. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SimResult } from '../../harness/campaign/result.ts';
import { runCommand } from '../command.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

const here = 'test/e2e/functions';
const echo = `${here}/echo`;

/** `FILE:LINE` of the comment that names a function of wrong.mjs. */
function placeOf(name: string) {
  const lines = readFileSync(`${here}/wrong.mjs`, 'utf8').split('\n');
  return `${here}/wrong.mjs:${lines.findIndex((line) => line.endsWith(`// ${name}`)) + 1}`;
}

describe('a test function', function () {
  this.timeout(180_000);
  const folder = folderOfCheckedRuns();

  async function run(code: number, command: string, test: string, ...args: string[]) {
    const ran = await runCommand([command, ...args, '--test', `${here}/${test}`, '--out', folder()]);
    assert.equal(ran.code, code, ran.stdout + ran.stderr);
    return code === 254 ? ran.stderr : ran.stdout;
  }

  function assertSays(output: string, ...parts: string[]) {
    for (const part of parts)
      assert(output.replaceAll(/\s+/g, ' ').includes(part), `no '${part}' in\n${output}`);
  }

  for (const command of ['sim', 'jepsen'])
    describe(`under ${command}`, () => {
      it('sends requests and injects every fault', () => run(0, command, 'right.ts:everything', echo));

      it('does the same to a defineTest system', async function () {
        if (command === 'jepsen') needsNamespaces(this);
        const output = await run(
          0,
          command,
          'echo.ordeal.ts:everything',
          '--system',
          `${here}/echo.ordeal.ts`,
        );
        assert.doesNotMatch(output, /--faults/);
      });

      it('knows the nodes by the addresses that they use', async function () {
        if (command === 'jepsen') needsNamespaces(this);
        await run(0, command, 'right.ts:view', echo);
      });

      it('shows the sentence, the values and the steps of a failed assertion', async () => {
        assertSays(
          await run(1, command, 'wrong.mjs:forgets', echo),
          `A note must survive: expected 'hi', but got 'nothing' (${placeOf('forgets')})`,
          '1: n1 ← POST /save {"note":"<b>hi</b>"} → 200. Step 2: cut off n2.',
          '8: wait 100 ms. Step 9: start n1 on an empty disk.',
          command === 'sim' ? `--replay ${folder()}` : `--test ${here}/wrong.mjs:forgets`,
        );
        const report = readFileSync(join(folder(), 'latest', 'report.html'), 'utf8');
        assertSays(report, 'A note must survive', 'marks the last request before the assertion');
        assert(!report.includes('<b>hi'));
      });

      it('names the call of a shared assertion', async () => {
        const output = await run(1, command, 'wrong.mjs:shared', echo, '--nodes', '1');
        assertSays(output, `(${placeOf('expectColour')}, called from ${placeOf('shared')})`);
      });

      it('gives no verdict for an assertion that lacks an await', async () => {
        const output = await run(2, command, 'wrong.mjs:hasty', echo, '--nodes', '1');
        assertSays(output, `load() at ${placeOf('hasty')}: add an await`);
      });

      it('gives no verdict for an assertion that fails in the background', async () => {
        assertSays(await run(2, command, 'wrong.mjs:background', echo), placeOf('background'));
      });
    });

  it('gives no verdict for an assertion after a fetch that nothing awaits', async () => {
    assertSays(await run(2, 'sim', 'wrong.mjs:ownClient', echo), placeOf('ownClient'));
  });

  it('replays with the same hash', async () => {
    const first = JSON.parse(await run(1, 'sim', 'wrong.mjs:forgets', echo, '--json')) as SimResult;
    const { stdout } = await runCommand([
      'sim',
      '--replay',
      first.failures[0].folder!,
      '--json',
      '--no-store',
    ]);
    assert.match(first.hash, /^\w+$/);
    assert.equal((JSON.parse(stdout) as SimResult).hash, first.hash);
  });

  it('partitions silently by default', async () => {
    assertSays(await run(1, 'sim', 'wrong.mjs:alone', echo), "but got ''");
  });

  it('gives no verdict if addresses differ only because there are no namespaces', async () => {
    const output = await run(2, 'jepsen', 'right.ts:view', echo, '--network', 'links');
    assert.match(output, /without network namespaces/);
  });

  it('tests a simulated reference model', () => run(0, 'sim', 'right.ts:raftFailsOver', '--model', 'raft'));

  for (const name of ['loops', 'exits'])
    it(`blames no node if it ${name} in the simulator`, async () => {
      assertSays(await run(2, 'sim', `wrong.mjs:${name}`, echo), placeOf(name));
    });

  it('names the line at which it exits beside real processes', async () => {
    assertSays(await run(2, 'jepsen', 'wrong.mjs:exits', echo, '--nodes', '1'), placeOf('exits'));
  });

  it('starts a node that has exited, and passes without namespaces', async () => {
    const output = await run(0, 'jepsen', 'right.ts:startsAfterExit', echo, '--network', 'links');
    assert.doesNotMatch(output, /without network namespaces/);
  });

  it('says why a node did not start again', async () => {
    assertSays(
      await run(2, 'jepsen', 'wrong.mjs:badRestart', echo, '--json'),
      '"no-restart"',
      'a colour is needed',
    );
  });

  it('lists the functions of a file that lacks the name', async () => {
    assertSays(await run(254, 'sim', 'wrong.mjs:toString', echo), 'Its functions: forgets, typo');
  });
});
