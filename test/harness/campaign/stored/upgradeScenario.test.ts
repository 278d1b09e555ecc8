/** The files in ../released were written by the release in their name. Only the paths of programs were changed. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { simulate } from '../../../../harness/campaign/simulate.ts';
import { readScenario } from '../../../../harness/campaign/stored/scenarioFile.ts';
import { upgradeScenario } from '../../../../harness/campaign/stored/upgradeScenario.ts';
import { burstsOfVersion1, worldOfVersion1 } from '../../../../harness/campaign/stored/version1Draws.ts';
import { scenarioPath } from '../../../../harness/store/runFolder.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const released = 'test/harness/campaign/released';

describe('a failure that an earlier release stored', function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const kinds: Record<string, string> = {
    partition: 'linearizable',
    js: 'linearizable',
    rounds: 'leader-completeness',
    swarm: 'leader-completeness',
    test: 'expectations',
  };

  for (const replay of globSync(`${released}/[0-9]*.json`).sort())
    it(`fails again at its stored timing: ${basename(replay)}`, async () => {
      const name = /-(\w+)\.json$/.exec(replay)![1]!;
      const program = name === 'js' && { submission: resolve('test/submissions/quorum-node-forgets') };
      const { failures } = await simulate({ replay, exact: true, jobs: 1, store: false, ...program });
      assert.equal(failures[0]?.kind, kinds[name]);
    });

  it('is said to come from another release, and is stored again as complete data', async () => {
    const replay = `${released}/1.1.0-rounds.json`;
    const { failures, coded = [] } = await simulate({ replay, exact: true, jobs: 1, out: folder() });
    assert(coded.some(({ code }) => code === 'scenario-of-unknown-release'));
    const again = JSON.parse(readFileSync(scenarioPath(failures[0]!.folder!), 'utf8')) as object;
    const upgraded = JSON.parse(JSON.stringify(readScenario(replay).scenario)) as object;
    assert.partialDeepStrictEqual(again, { version: 2, scenario: upgraded });
  });

  it('leaves the rounds of a slow program the time that they had', () => {
    const file = JSON.parse(readFileSync(`${released}/1.2.0-rounds.json`, 'utf8')) as object;
    const options = { submission: 'slow', rules: '{"pace": {"failoverSeconds": 10}}', set: [], timeLimit: 8 };
    assert.equal(upgradeScenario({ ...file, options }, 'a').scenario.timeLimitMs, 16 * 60_000 * 10);
  });

  it('is refused by name if it is malformed', () => {
    const file = JSON.parse(readFileSync(`${released}/1.2.0-rounds.json`, 'utf8')) as { scenario: object };
    for (const [changes, cause] of [
      [{ rounds: [{ pick: 1 }] }, /group/],
      [{ rounds: undefined, lapses: [null] }, /group/],
      [{ rounds: undefined, profile: 'gentle' }, /unknown profile 'gentle'/],
      [{ seed: 'one' }, /seed/],
    ] as const)
      assert.throws(
        () => upgradeScenario({ ...file, scenario: { ...file.scenario, ...changes } }, 'a'),
        cause,
      );
  });
});

describe('the draws of version 1', () => {
  // The digest was taken while these were equal to what the profiles of 1.2.0 draw. It must never change.
  it('stay as they are', () => {
    const timed = [
      'swarm',
      'crash',
      'partition',
      'slow',
      'leaders',
      'members',
      'messages',
      'failover',
      'conflicts',
      'bytes',
    ];
    const digest = createHash('sha256');
    for (let seed = 1; seed <= 70; seed++) {
      for (const profile of [...timed, 'rounds', 'syncs', 'laggards', 'directed', 'maelstrom'])
        for (const subject of [{ model: 'raft' }, { model: 'quorum' }, { submission: 'a' }])
          digest.update(
            JSON.stringify(worldOfVersion1(profile, seed, { ...subject, set: [], timeLimit: 8 })),
          );
      for (const profile of timed)
        digest.update(JSON.stringify([3, 8].map((seconds) => burstsOfVersion1(profile, seed, seconds))));
    }
    assert.equal(digest.digest('hex').slice(0, 16), 'd24abd476df037c0');
  });
});
