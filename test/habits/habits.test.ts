/** A correct program is not accused for its habits. Each habit is tried at least once; `test/long/habits.ts` tries more. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { drawCombination, titleOf, type Combination } from './combination.ts';
import { storeFolder } from './manifest.ts';
import { habits, mistake, models, type Protocol } from './table.ts';
import { runsInProcess, tryCommand, trySeeds, type Finding } from './trial.ts';

const simulated = { runtime: 'virtual', isSandboxed: false, length: 2 } as const;

/** The first drawn combinations that together have every habit which needs no further process. */
function coveringCombinations(): readonly Combination[] {
  const chosen: Combination[] = [];
  for (const [number, { name }] of habits.entries()) {
    const combination = drawCombination(number, simulated);
    const isCovered = chosen.some((other) => other.habits.includes(name));
    if (!isCovered && runsInProcess(combination)) chosen.push(combination);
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
    const combination = drawCombination(206, { ...simulated, length: 1 });
    assert.ok(combination.habits.includes('slow-elections'));
    assertNotAccused(await trySeeds({ ...combination, seed: 1281 }));
  });

  it(`is not accused: ${titleOf(real)}`, async () => assertNotAccused(await tryCommand(real)));

  it(`is not accused: ${titleOf(sandboxed)}`, async function () {
    needsSandbox(this);
    assertNotAccused(await tryCommand(sandboxed));
  });

  for (const protocol of ['log', 'quorum', 'gossip'] as const)
    it(`is accused if it drops updates, with the protocol ${protocol}`, async () => {
      const { verdict, account } = await trySeeds({ ...plain(protocol, [mistake]), length: 1 });
      assert.equal(verdict, 'accused', account);
      assert.match(account, /\nnpm run sim -- test\/habits\/store .*drops-updates/);
    });
});
