/** The release set fits its time, and no unit is lost between shards, or counted as passed without running. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { setImmediate as turn } from 'node:timers/promises';
import { families } from '../../harness/grading/catalogue/index.ts';
import { referrersIn } from '../suite/references.ts';
import { allTestFiles } from '../suite/selection.ts';
import { outcomeInDepth } from './inDepth.ts';
import type { Pass, Result } from './record.ts';
import { runUnits, type RunOptions } from './runner.ts';
import { oldestFirst, sampleOf, shardOf, unitsNear } from './selection.ts';
import { Timing } from './timing.ts';
import { pooled, type Outcome, type Unit } from './unit.ts';
import { kinds, longUnits } from './units.ts';

const namesOf = (units: readonly Unit[]): string[] => units.map(({ name }) => name).sort();
const twoCores = new Timing(2);
const releaseSet = longUnits.filter(({ isFurther }) => !isFurther);
const fine: Outcome = { passed: true, figure: 'fine' };

function unitOf(name: string, more: Partial<Unit> = {}): Unit {
  return { name, seconds: 1, run: () => Promise.resolve(fine), ...more };
}

function resultOf(outcome: Outcome, endedMs = 1, seconds = 60): Result {
  return { outcome, seconds, endedMs };
}

describe('the long tests', () => {
  it('have unique names', () => {
    const names = namesOf(longUnits);
    assert.deepEqual(names, [...new Set(names)]);
  });

  it('include the test files that go deeper in the long run', () => {
    assert.ok(namesOf(longUnits).includes('in depth: test/harness/targets/submission/run.test.ts'));
  });

  it("replace npm's shell, which would die of a SIGTERM and leave them running", () => {
    assert.match(readFileSync('package.json', 'utf8'), /"test:long": "exec /);
  });

  // A mark needs the whole rubric, so a grading cannot be split.
  it('take at most five minutes each, but for one grading', () => {
    const slow = longUnits.filter(({ seconds }) => !(seconds > 0 && seconds <= 300));
    assert.deepEqual(namesOf(slow), ['marks: raft needs-all']);
  });

  it('have a release set of at most four hours on two cores', () => {
    const minutes = twoCores.wallSeconds(releaseSet) / 60;
    assert.ok(minutes <= 240, `${minutes} minutes`);
  });

  it('grade each distinct style once for a release', () => {
    const graded = releaseSet.flatMap(
      ({ name }) => /^styles: \S+ (\S+) keeps full marks/.exec(name)?.[1] ?? [],
    );
    const styles = new Set(families.flatMap((family) => family.styles.map(({ name }) => name)));
    assert.deepEqual(graded.sort(), [...styles, ...families.map(() => 'base')].sort());
  });

  for (const count of [1, 3, 8])
    it(`split into ${count} shards of about equal time, with each unit and pool in one`, () => {
      const shards = Array.from({ length: count }, (_, at) => shardOf(longUnits, at + 1, count));
      assert.deepEqual(namesOf(shards.flat()), namesOf(longUnits));
      const pools = shards.flatMap((shard) => [...new Set(shard.flatMap(({ pool }) => pool ?? []))]);
      assert.equal(new Set(pools).size, pools.length);
      const times = shards.map((shard) => twoCores.wallSeconds(shard));
      assert.ok(Math.max(...times) <= 1.05 * Math.min(...times), times.join());
    });
});

describe('the long tests near a change', () => {
  const testFiles = allTestFiles();
  const referrers = referrersIn({
    'test/long/gallery.ts': "readFileSync('harness/docs/gallery.md')",
    'test/long/tables.ts': "import { holds } from './models.ts'",
  });
  const near = (...changed: string[]): string[] => namesOf(unitsNear(changed, kinds, testFiles, referrers));
  const named = (start: string): string[] => namesOf(longUnits).filter((name) => name.startsWith(start));

  it('are none if nothing has changed', () => assert.deepEqual(near(), []));

  it('are those of a changed test file, or of the folder that mirrors a source', () => {
    assert.deepEqual(near('test/e2e/package.test.ts'), ['in depth: test/e2e/package.test.ts']);
    assert.ok(
      near('harness/checkers/causal/causal.ts').includes('fuzzing checkers/causal/causal (seed 1, scale 1)'),
    );
  });

  it('include a kind that refers to the file, or that tests its folder', () => {
    const expected = [...named('gallery:'), ...named('native:')];
    const found = near('harness/docs/gallery.md', 'harness/guests/native/tracer.ts');
    assert.deepEqual(
      found.filter((name) => /^(gallery|native|styles):/.test(name)),
      expected.sort(),
    );
  });

  const changes: readonly (readonly [file: string, unit: string])[] = [
    ['test/long/databases/power.spec.ts', 'power loss: etcd'],
    ['test/long/models.ts', 'holds: --model raft --set machine=sql --workload bank (seed 1)'],
    ['harness/checkers/raft/raftCheck.ts', 'mutants 1 to 20 of the state checks'],
    ['test/harness/results/judge.test.ts', 'mutants 1 to 20 of the judge'],
    ['harness/directed/search/drawRun.ts', 'marks: read-write-quorums solution'],
    ['test/submissions/maelstrom-echo/submission.json', 'maelstrom-echo holds (seed 1)'],
  ];
  for (const [file, unit] of changes)
    it(`include "${unit}" after a change of ${file}`, () => assert.ok(near(file).includes(unit)));

  it('do not include a kind for a README in its folder', () => {
    assert.ok(!near('harness/grading/units/README.md').includes('marks: read-write-quorums solution'));
  });

  it('are found by paths that exist', () => {
    const paths = kinds.flatMap(({ module, folders }) => [module, ...folders]);
    assert.deepEqual(
      paths.filter((path) => !existsSync(path)),
      [],
    );
  });
});

describe('a sample of further units', () => {
  const inOrder = (units: readonly Unit[]): string[] => units.map(({ name }) => name);

  it('starts with failures, then takes what never ran, and then the oldest passes', () => {
    const failed = resultOf({ passed: false, figure: '' }, 3);
    const results = { recent: resultOf(fine, 2), old: resultOf(fine, 1), failed };
    const units = ['recent', 'old', 'new', 'failed'].map((name) => unitOf(name));
    assert.deepEqual(inOrder(oldestFirst(units, results, 'seed')), ['failed', 'new', 'old', 'recent']);
  });

  it('depends on the seed while there is no record', () => {
    assert.notDeepEqual(
      inOrder(oldestFirst(longUnits, {}, 'one')),
      inOrder(oldestFirst(longUnits, {}, 'two')),
    );
  });

  it('fills the budget by measured times and cores, with what this machine can run', () => {
    const units = [
      unitOf('needy', { lacking: () => ['mongod'] }),
      unitOf('half', { seconds: 60, cores: 1 }),
      unitOf('measured', { seconds: 1 }),
      unitOf('too long', { seconds: 20 }),
      unitOf('short', { seconds: 10 }),
    ];
    const timing = new Timing(2, { measured: resultOf(fine) });
    assert.deepEqual(inOrder(sampleOf(units, 100, timing)), ['half', 'measured', 'short']);
  });
});

describe('a run of long tests', () => {
  const good = unitOf('good');
  const broken = unitOf('broken', { run: () => Promise.reject(new Error('no results')) });
  const hanging = unitOf('hanging', { seconds: 2, run: () => new Promise(() => undefined) });
  const passOf = (outcome: Outcome, isOnThisCode: boolean): Pass => ({ ...resultOf(outcome), isOnThisCode });

  async function run(
    units: readonly Unit[],
    options: Partial<RunOptions> = {},
  ): Promise<{ code: number; output: string; recorded: string[] }> {
    const lines: string[] = [];
    const recorded: string[] = [];
    const code = await runUnits(units, {
      budgetSeconds: Infinity,
      passes: new Map(),
      sample: () => [],
      timing: twoCores,
      execute: (unit, stop) =>
        new Promise((resolve, reject) => {
          stop.addEventListener('abort', () => resolve(undefined));
          unit.run().then(resolve, reject);
        }),
      limitSeconds: () => 600,
      interrupt: new AbortController().signal,
      record: (name) => recorded.push(name),
      print: (line) => lines.push(line),
      ...options,
    });
    return { code, output: lines.join('\n'), recorded };
  }

  it('exits 2 and names the units that are over the budget or lack a package', async () => {
    const units = [unitOf('slow', { seconds: 7200 }), unitOf('needy', { lacking: () => ['etcd'] }), good];
    const { code, output } = await run(units, { budgetSeconds: 3600 });
    assert.equal(code, 2);
    assert.match(output, /- slow: over the budget\n- needy: needs etcd\n/);
    assert.match(output, /1 passed .*, 0 failed, 2 not run$/);
  });

  it('exits 0 if only a sampled unit does not fit', async () => {
    const sample = (): Unit[] => [unitOf('slow', { seconds: 7200 }), unitOf('sampled')];
    const { code, recorded } = await run([good], { budgetSeconds: 3600, sample });
    assert.deepEqual([code, recorded], [0, ['good', 'sampled']]);
  });

  it('exits 1 if a unit throws or hangs, and runs the rest', async () => {
    const { code, output } = await run([hanging, broken, good], {
      limitSeconds: (unit) => (unit === hanging ? 0 : 600),
    });
    assert.equal(code, 1);
    assert.match(output, /failed:\n✘ hanging .*did not end within 0 s\n✘ broken .*no results\n/);
    assert.match(output, /1 passed .*, 2 failed, 0 not run$/);
  });

  it('resumes, and says which passes are from earlier code, and how long all took', async () => {
    const passes = new Map([
      ['same', passOf(fine, true)],
      ['broken', passOf(fine, false)],
      ['not chosen', passOf(fine, true)],
    ]);
    const { code, output, recorded } = await run([unitOf('same', { cores: 1 }), broken, good], { passes });
    assert.deepEqual([code, recorded], [0, ['good']]);
    assert.match(
      output,
      /add up to 2 min, or about 90 s on 2 cores\.\n3 passed \(2 on this code, 1 on earlier code\)/,
    );
  });

  it('keeps what has ended when it is interrupted, and blames no unit', async () => {
    const interrupt = new AbortController();
    const ended = run([unitOf('first', { seconds: 3 }), hanging, good], { interrupt: interrupt.signal });
    await turn();
    interrupt.abort();
    const { code, output, recorded } = await ended;
    assert.deepEqual([code, recorded], [2, ['first']]);
    assert.match(output, /- hanging: interrupted\n- good: interrupted\n/);
  });

  it('leaves a unit without `cores` alone, and fills the cores with the others, longest first', async () => {
    const running = new Set<string>();
    const atStarts: string[] = [];
    async function execute({ name, seconds }: Unit): Promise<Outcome> {
      atStarts.push([...running.add(name)].join('+'));
      for (let second = 0; second < seconds; second++) await turn();
      running.delete(name);
      return fine;
    }
    const shared = [2, 9, 3].map((seconds) => unitOf(`${seconds}`, { seconds, cores: 1 }));
    await run([...shared, unitOf('alone')], { execute });
    assert.deepEqual(atStarts, ['alone', '9', '9+3', '9+2']);
  });

  it('judges a pool by the sum of its units, once all have run', async () => {
    const counted = (hits: number): Outcome => ({ ...fine, count: { hits, tries: 10 } });
    const units = pooled('share', 0.7, [unitOf('low', { run: () => Promise.resolve(counted(5)) }), good]);
    const withOther = (hits: number): Partial<RunOptions> => ({
      passes: new Map([['good', passOf(counted(hits), true)]]),
    });
    assert.equal((await run(units, withOther(9))).code, 0);
    const { code, output } = await run(units, withOther(8));
    assert.equal(code, 1);
    assert.match(output, /failed:\n✘ share: 13 of 20, and 70 % are required/);
    assert.match((await run(units.slice(0, 1))).output, /- share: not judged, with 1 of its 2 units/);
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
