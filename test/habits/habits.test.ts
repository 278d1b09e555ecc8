/** A correct program is not accused for its habits. Each habit is tried at least once; `test/long/habits.ts` tries more. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { missingForMarks } from '../harness/runtime/process/missingForMarks.ts';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { drawCombination, titleOf, type Combination } from './combination.ts';
import { storeFolder } from './manifest.ts';
import { habits, mistake, models, type Protocol } from './table.ts';
import { runsInProcess, tryCommand, trySeeds, type Finding } from './trial.ts';

const simulated = { runtime: 'virtual', isSandboxed: false, length: 2 } as const;

/** A few drawn combinations that together have every habit which needs no further process. Each adds as many as it can. */
function coveringCombinations(): readonly Combination[] {
  const drawn = habits.map((_, number) => drawCombination(number, simulated)).filter(runsInProcess);
  const missing = new Set(drawn.flatMap((combination) => combination.habits));
  const gainOf = (combination: Combination): number =>
    combination.habits.filter((name) => missing.has(name)).length;
  const chosen: Combination[] = [];
  while (missing.size > 0) {
    const best = drawn.reduce((one, other) => (gainOf(other) > gainOf(one) ? other : one));
    for (const name of best.habits) missing.delete(name);
    chosen.push(best);
  }
  return chosen;
}

/** The protocol's first model, with only these habits. */
function plain(protocol: Protocol, names: readonly string[]): Combination {
  const model = models.find((other) => other.protocol === protocol)!;
  const claim = { ...model, survives: 'kills', survivesClockSkew: false, declaresRefusals: true } as const;
  return { ...simulated, habits: names, claim, workload: 'register', seed: 1 };
}

const withProcesses = habits.filter((habit) => habit.startsProcesses).map(({ name }) => name);
const real: Combination = { ...plain('quorum', withProcesses), runtime: 'real', length: 4 };
const sandboxed: Combination = {
  ...plain('log', ['pid-file']),
  runtime: 'real',
  isSandboxed: true,
  length: 4,
};

function assertNotAccused({ verdict, account }: Finding): void {
  assert.ok(verdict === 'pass' || verdict === 'unknown', `${verdict}: ${account}`);
}

describe('a correct store with ordinary habits', function () {
  this.timeout(180_000);

  it('has a switch for each habit of the table, and for no other', () => {
    const sources = readdirSync(storeFolder).map((file) => readFileSync(join(storeFolder, file), 'utf8'));
    const switches = [...sources.join('').matchAll(/\bhas\('([\w-]+)'\)/g)].map(([, name]) => name);
    // The manifest's command turns on those that start processes.
    assert.deepEqual(
      new Set([...switches, ...withProcesses]),
      new Set([...habits.map(({ name }) => name), mistake]),
    );
  });

  for (const combination of coveringCombinations())
    it(`is not accused: ${titleOf(combination)}`, async () => assertNotAccused(await trySeeds(combination)));

  it('is not accused if its followers agree only after a slow election', async () => {
    const slow = [
      'slow-elections',
      'lagging-application',
      'batched-application',
      'backs-off',
      'few-requests',
    ];
    const combination = plain('log', [...slow, 'hides-leader', 'envelope', 'pid-file']);
    const model = models.find(({ options }) => options?.['reads'] === 'any');
    const claim = { ...combination.claim, ...model };
    assertNotAccused(await trySeeds({ ...combination, claim, workload: 'set', seed: 1281, length: 1 }));
  });

  it(`is not accused: ${titleOf(real)}`, async () => {
    // Where a titled daemon cannot be followed, the other habits are still tried.
    const isFollowed = (name: string): boolean => name !== 'titled-daemon' || missingForMarks().length === 0;
    assertNotAccused(await tryCommand({ ...real, habits: real.habits.filter(isFollowed) }));
  });

  it(`is not accused: ${titleOf(sandboxed)}`, async function () {
    needsSandbox(this);
    assertNotAccused(await tryCommand(sandboxed));
  });

  for (const protocol of ['log', 'quorum', 'gossip'] as const)
    it(`is accused if it drops updates, with the protocol ${protocol}`, async () => {
      const { verdict, account } = await trySeeds({ ...plain(protocol, [mistake]), length: 1 });
      assert.equal(verdict, 'accused', account);
      assert.match(account, /\nnpm run sim -- (--submission )?test\/habits\/store .*drops-updates/);
    });
});
