/** No unit of the long tests is lost between shards, or counted as passed without running. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { referrersIn } from '../suite/references.ts';
import { allTestFiles } from '../suite/selection.ts';
import { outcomeInDepth } from './inDepth.ts';
import { interleaved, unitsNear } from './selection.ts';
import { runUnits, sampleOf, shardOf, turnsInRotation, type RunOptions } from './runner.ts';
import type { Unit } from './unit.ts';
import { kinds, longUnits } from './units.ts';

const namesOf = (units: readonly Unit[]): string[] => units.map(({ name }) => name).sort();

describe('the long tests', () => {
  it('have unique names', () => {
    const names = namesOf(longUnits);
    assert.deepEqual(names, [...new Set(names)]);
  });

  it('include the test files that go deeper in the long run', () => {
    assert.ok(namesOf(longUnits).includes('in depth: test/harness/targets/submission/run.test.ts'));
  });

  it('run each rotating unit once in a rotation, and the others in every turn', () => {
    const turns = Array.from({ length: turnsInRotation }, (_, at) => sampleOf(longUnits, 53 + at));
    assert.ok(longUnits.some(({ rotates }) => rotates));
    for (const unit of longUnits) {
      const runs = turns.filter((sample) => sample.includes(unit)).length;
      assert.equal(runs, unit.rotates ? 1 : turnsInRotation, unit.name);
    }
  });

  for (const count of [1, 3, 8])
    it(`split into ${count} shards of about equal time, with each unit in one`, () => {
      const shards = Array.from({ length: count }, (_, at) => shardOf(longUnits, at + 1, count));
      assert.deepEqual(namesOf(shards.flat()), namesOf(longUnits));
      const times = shards.map((shard) => shard.reduce((sum, { seconds }) => sum + seconds, 0));
      assert.ok(Math.max(...times) <= 1.05 * Math.min(...times), times.join());
    });
});

describe('the long tests near a change', () => {
  const testFiles = allTestFiles();
  const referrers = referrersIn({ 'test/long/gallery.ts': "readFileSync('harness/docs/gallery.md')" });
  const near = (...changed: string[]): string[] => namesOf(unitsNear(changed, kinds, testFiles, referrers));
  const named = (start: string): string[] => namesOf(longUnits).filter((name) => name.startsWith(start));

  it('are none if nothing has changed', () => assert.deepEqual(near(), []));

  it('are those of a changed test file, or of the folder that mirrors a source', () => {
    assert.deepEqual(near('test/e2e/package.test.ts'), ['in depth: test/e2e/package.test.ts']);
    assert.ok(near('harness/checkers/causal/causal.ts').includes('fuzzing checkers/causal/causal'));
  });

  it('include a kind that refers to the file, or that tests its folder', () => {
    const expected = [...named('gallery:'), ...named('native:')];
    const found = near('harness/docs/gallery.md', 'harness/guests/native/tracer.ts');
    assert.deepEqual(
      found.filter((name) => /^(gallery|native|styles):/.test(name)),
      expected.sort(),
    );
  });

  it('are found by paths that exist', () => {
    const paths = kinds.flatMap(({ module, folders }) => [module, ...folders]);
    assert.deepEqual(
      paths.filter((path) => !existsSync(path)),
      [],
    );
  });
});

describe('the order in which a budget is spent', () => {
  const kindOf = (name: string, length: number, seconds: number): Unit[] =>
    Array.from({ length }, (_, at) => ({ ...longUnits[0]!, name: `${name} ${at}`, seconds }));
  const given = [kindOf('many', 500, 10), kindOf('slow', 20, 100), kindOf('only', 1, 50)];

  it('has every unit once, and gives each kind the same time', () => {
    const order = interleaved(given, 'code');
    assert.deepEqual(namesOf(order), namesOf(given.flat()));
    const counts = given.map((units) => order.slice(0, 34).filter((unit) => units.includes(unit)).length);
    assert.deepEqual(counts, [30, 3, 1]);
  });

  it('is the same for the same code, so that a run can be resumed', () => {
    assert.deepEqual(interleaved(given, 'code'), interleaved(given, 'code'));
    assert.notDeepEqual(interleaved(given, 'code'), interleaved(given, 'other code'));
  });
});

describe('a run of long tests', () => {
  const good: Unit = {
    name: 'good',
    seconds: 1,
    run: () => Promise.resolve({ passed: true, figure: 'fine' }),
  };
  const broken: Unit = { name: 'broken', seconds: 1, run: () => Promise.reject(new Error('no results')) };

  async function run(units: readonly Unit[], options: Partial<RunOptions> = {}): Promise<[number, string]> {
    const lines: string[] = [];
    const defaults = { budgetSeconds: Infinity, earlier: {}, record: () => undefined };
    const code = await runUnits(units, { ...defaults, print: (line) => lines.push(line), ...options });
    return [code, lines.join('\n')];
  }

  it('exits 2 and names the units that are over the budget or lack a package', async () => {
    const slow = { ...good, name: 'slow', seconds: 7200 };
    const needy = { ...good, name: 'needy', lacking: () => ['etcd'] };
    const [code, output] = await run([slow, needy, good], { budgetSeconds: 3600 });
    assert.equal(code, 2);
    assert.match(output, /- slow: over the budget\n- needy: needs etcd\n1 passed, 0 failed, 2 not run$/);
  });

  it('exits 1 if a unit throws, and runs the rest', async () => {
    const [code, output] = await run([broken, good]);
    assert.equal(code, 1);
    assert.match(output, /failed:\n✘ broken .*no results\n1 passed, 1 failed$/);
  });

  it('resumes: reuses what passed, and repeats what failed', async () => {
    const earlier = { broken: { passed: true, figure: 'once' }, good: { passed: false, figure: 'once' } };
    const recorded: string[] = [];
    const [code] = await run([broken, good], { earlier, record: (name) => recorded.push(name) });
    assert.deepEqual([code, recorded], [0, ['good']]);
  });
});

describe('a test file in depth', () => {
  const task = { kind: 'tests', name: 'test/a.test.ts', module: 'a.mjs' } as const;
  const clean = { passed: 2, skipped: 0, leftToLong: 0, failures: [], usesSystem: false };

  it('passes only if it has tests, skips none and leaves nothing open', () => {
    assert.equal(outcomeInDepth(task, clean, true).passed, true);
    assert.equal(outcomeInDepth(task, { ...clean, passed: 0 }, true).passed, false);
    assert.equal(outcomeInDepth(task, { ...clean, skipped: 1 }, true).passed, false);
    assert.equal(outcomeInDepth(task, clean, false).passed, false);
  });

  it('shows each failure with the command that repeats it', () => {
    const failures = [{ title: 'it adds', text: '1 is not 2' }];
    assert.deepEqual(outcomeInDepth(task, { ...clean, failures }, true), {
      passed: false,
      figure: "2 passed\n1 is not 2\n  repeat  ORDEAL_LONG=yes npx mocha test/a.test.ts -f 'it adds'",
    });
  });
});
