import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { withCounterexample } from '../../../harness/bench/counterexamples/find.ts';
import type { BenchVerdict, Counterexample } from '../../../harness/contract/bench.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import type { ScenarioFile } from '../../../harness/campaign/stored/scenarioFile.ts';
import { record, referenceSubject } from '../../../harness/campaign/serve.ts';
import { readScenario } from '../../../harness/campaign/stored/scenarioFile.ts';
import { BenchFolder } from '../../../harness/bench/folder.ts';
import { planBench } from '../../../harness/bench/plan/plan.ts';
import { resultsOf, writeResults } from '../../../harness/bench/results.ts';
import { withTemporaryFolder } from '../../../harness/runtime/temporaryFolder.ts';
import { measured } from './plan/measured.ts';
import { systemNamed } from './simulated/systems.ts';

/** The shrinker does not run after this verdict. */
const undecided: BenchVerdict = { valid: true, linearizable: 'unknown', runs: 20 };

async function find(options: string, nodes = 3, before = undecided): Promise<Counterexample | undefined> {
  const system = systemNamed('quorum', 'lan', options.split(' '), nodes);
  const { counterexample, linearizable } = await withCounterexample(system, before);
  assert.equal(linearizable, counterexample === undefined ? before.linearizable : false);
  return counterexample;
}

async function assertReplays(found: Counterexample | undefined, what: string): Promise<void> {
  assert(found, what);
  const stored = JSON.parse(JSON.stringify(found.contents)) as ScenarioFile;
  assert.deepEqual(schemaProblems('scenario', stored), []);
  const { trial } = await record(await referenceSubject(stored.options), stored.scenario);
  assert.equal(trial.kind, 'linearizable', what);
}

describe('counterexamples of a benchmark', () => {
  const n = 4;
  const grids: Record<string, (r: number, w: number) => boolean> = {
    'readRepair=sync': (r, w) => r + w <= n,
    'readRepair=async': (r) => r < n,
    'timestamps=wall readRepair=off': () => true,
  };
  for (const [options, isViolated] of Object.entries(grids))
    it(`scripts one for every cell that is not linearizable with ${options}`, async () => {
      for (let r = 1; r <= n; r++)
        for (let w = 1; w <= n; w++) {
          const found = await find(`${options} r=${r} w=${w}`, n);
          if (isViolated(r, w)) await assertReplays(found, `r=${r} w=${w}`);
          else assert.equal(found, undefined);
        }
    });

  it('scripts one for regional levels, and for keys that are not on every node', async () => {
    for (const options of [
      'r=5 w=5 level=LOCAL_QUORUM',
      'r=5 w=5 readLevel=LOCAL_QUORUM',
      'r=5 w=5 writeLevel=LOCAL_QUORUM',
      'n=3 r=1 w=2',
    ])
      await assertReplays(await find(`regions=a,b,c ${options}`, 9), options);
  });

  it('tells what was recorded', async () => {
    assert.deepEqual((await find('r=2 w=1'))?.steps, [
      'Messages from n1 to n2, n3 are delayed by 100 ms.',
      'A write of x = 1 at n1 is acknowledged.',
      'A read of x at n3 finds no value.',
    ]);
    assert.deepEqual((await find('r=1 w=3 readRepair=off'))?.steps, [
      'Messages from n1 to n2, n3 are lost.',
      'A write of x = 1 at n1 begins.',
      'A read of x at n1 returns 1.',
      'A read of x at n3 finds no value.',
    ]);
  });

  it('links a cell to the steps, and to a file that holds the scenario', async () => {
    const counterexample = await find('r=1 w=1');
    assert(counterexample);
    const plan = planBench({ sim: true, model: 'quorum', set: [], sweep: ['r=1..2', 'w=1..2'], seed: 1 });
    const verdict = { ...undecided, linearizable: false, counterexample };
    const sim = new Map([[plan.subjects[0]!.name, measured({ verdict })]]);
    const results = resultsOf(plan, { sim, real: new Map(), isPartial: true, error: null }, '');
    assert.deepEqual(schemaProblems('bench', results), []);
    await withTemporaryFolder('ordeal-counterexample-', async (out) => {
      const folder = BenchFolder.create('quorum', plan.config, out);
      await writeResults(folder, results);
      const page = readFileSync(folder.file('bench.html'), 'utf8');
      const [, id] = /<a href="#([\w-]+)">✗ not linearizable/.exec(page) ?? [];
      assert.match(
        page,
        new RegExp(`id="${id}".*?finds no value.*?npm run sim -- --replay .*?${counterexample.file}`),
      );
      assert.deepEqual(readScenario(folder.file(counterexample.file)), counterexample.contents);
    });
  });

  it('shrinks a failed seed if no script applies', async function () {
    this.timeout(60_000);
    assert.equal(await find('n=2 r=2 w=2 sloppy=on', 5), undefined);
    const found = await find('n=2 r=2 w=2 sloppy=on', 5, { ...undecided, linearizable: false });
    await assertReplays(found, 'sloppy quorums');
    assert(found);
    const { operations } = (found.contents as ScenarioFile).scenario;
    assert(operations !== null && operations.length <= 10, found.steps.join('\n'));
  });
});
