/** `sim --replay` of a scenario that the playground saved. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../../../harness/base/ids.ts';
import type { SimResult } from '../../../../harness/campaign/result.ts';
import { Playground } from '../../../../harness/playground/playground.ts';
import { scenarioFileOf } from '../../../../harness/playground/scenarioFile.ts';
import { models } from '../../../../nodes/index.ts';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { randomSession } from '../../playground/randomSession.ts';
import { fileIn, rowOf } from '../check/inProcess.ts';
import { itLong, itLongUnless } from '../../../depth.ts';

/** Writes at n1, and reads before the replicas have synced. The message to drop does not exist. */
function readAt(node: string, endUs = 50_000): Playground {
  const playground = new Playground({
    setup: { model: 'causal', nodes: 3, set: [], seed: 1, guarantee: 'linearizable' },
    moves: [
      { atUs: 4000, kind: 'drop', message: 999 },
      { atUs: 5000, kind: 'write', node: 'n1' as NodeId, key: 'x' },
      { atUs: 20_000, kind: 'read', node: node as NodeId, key: 'x' },
    ],
  });
  playground.play(endUs);
  return playground;
}

describe('the replay of a playground scenario', () => {
  const folder = temporaryFolder();
  const replay = (path: string, ...flags: string[]) =>
    runCommand(['sim', '--replay', path, '--out', folder(), ...flags]);
  const saved = (json: object): string => fileIn(folder(), 'my session (1).txt', JSON.stringify(json));

  it('finds a write that a second failover lost, although the session ends before the final reads are repeated', async () => {
    const { stdout } = await replay('test/harness/cli/sim/second-failover.json');
    assert.match(stdout, /✗.*lost/);
  });

  async function assertAgrees(page: Playground): Promise<string> {
    const { stdout, stderr } = await replay(saved(scenarioFileOf(page)), '--json');
    assert.notEqual(stdout, '', stderr);
    const { playground } = JSON.parse(stdout) as SimResult;
    assert(playground);
    const lines = readFileSync(join(playground.folder, 'history.jsonl'), 'utf8').trim().split('\n');
    assert.deepEqual(
      lines.map((line): unknown => JSON.parse(line)),
      JSON.parse(JSON.stringify(page.run.history)),
    );
    assert.equal(playground.valid, page.verdict.valid);
    assert.equal((await rowOf(playground.folder)).valid, page.verdict.valid);
    return playground.folder;
  }

  for (const [exit, page, headline] of [
    [0, () => readAt('n1'), /no violation found\n.*before its final reads/],
    [1, () => readAt('n2'), /Not linearizable/],
    [2, () => readAt('n1', 0), /verdict unknown: nothing to check/],
  ] as const) {
    itLongUnless(exit === 1)(
      `with exit code ${exit} leaves a folder that can be checked and replayed`,
      async () => {
        const { code, stdout } = await replay(await assertAgrees(page()));
        assert.equal(code, exit, stdout);
        assert.match(stdout, headline);
        assert.doesNotMatch(stdout, /shr[ui]nk|--seed|--profile|injected|clients moved/);
        assert(existsSync(/report {2}(.*)/.exec(stdout)?.[1] ?? ''));
      },
    );
  }

  // In CI, playground/browser.test.ts replays a saved session.
  for (const model of models)
    itLong(`has the history and the verdict of the page, for ${model.name}`, () =>
      assertAgrees(randomSession(model, 1)),
    );

  it('names what is wrong with a malformed file', async () => {
    const file = scenarioFileOf(readAt('n1'));
    const withMove = (move: object) =>
      JSON.stringify({
        ...file,
        scenario: { ...file.scenario, script: { kind: 'session', steps: [{ atUs: 1, ...move }] } },
      });
    const withOptions = (more: object) => JSON.stringify({ ...file, options: { ...file.options, ...more } });
    for (const [text, cause] of [
      ['{', /is not JSON/],
      [withMove({ kind: 'dance' }), /malformed.*kind/],
      [withMove({ kind: 'kill', node: 'n9' }), /malformed.*n9/],
      [withOptions({ model: 7 }), /malformed.*model/],
      [withOptions({ submission: folder() }), /only a reference model/],
    ] as const) {
      const { code, stderr } = await replay(fileIn(folder(), 'wrong.json', text));
      assert.equal(code, 254, stderr);
      assert.match(stderr, cause);
    }
  });
});
