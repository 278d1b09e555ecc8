import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newSince } from '../../../../harness/bench/plan/baseline.ts';
import { LatencyHistogram } from '../../../../harness/bench/statistics/latencyHistogram.ts';
import { percentilesOf } from '../../../../harness/bench/statistics/percentiles.ts';
import { baselineFor, readBaseline } from '../../../../harness/bench/plan/baselineFile.ts';
import { planBench } from '../../../../harness/bench/plan/plan.ts';
import type { BenchResults, BenchSubject } from '../../../../harness/contract/bench.ts';
import { load, measured, results, times } from './measured.ts';

describe('a baseline file', () => {
  let folder = '';
  before(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-test-'))));
  after(() => rmSync(folder, { recursive: true, force: true }));

  const plan = (...sweep: readonly string[]) =>
    planBench({ sim: true, latency: 'lan', set: [], sweep, seed: 1 });
  const resultsFor = (subjects: readonly BenchSubject[]): BenchResults => {
    const latencies = new LatencyHistogram();
    for (let ms = 1; ms <= 100; ms++) latencies.record(ms);
    const all = { ...times({}), response: percentilesOf(latencies) };
    const sim = measured({ loads: [load({ all, read: all, write: all })] });
    const claim = { guarantees: [], because: '' };
    return results(...subjects.map((subject) => ({ subject, claim, sim })));
  };
  const fileWith = (text: string): string => {
    writeFileSync(join(folder, 'bench.json'), text);
    return folder;
  };

  it('must exist and be valid JSON', () => {
    assert.throws(() => readBaseline('no-such-file'), /'no-such-file' does not exist. Give the bench\.json/);
    assert.throws(() => readBaseline('README.md'), /is not valid JSON. Give/);
  });

  it('can be one that an earlier release wrote', () => {
    const config = { sim: true, set: ['r=1', 'w=1'], sweep: [], seed: 1 };
    const now = planBench(readBaseline('test/harness/bench/plan/released').comparable(config));
    const earlier = baselineFor(now, 'test/harness/bench/plan/released');
    assert.deepEqual([earlier.subjects.length, newSince(earlier, resultsFor(now.subjects))], [1, []]);
  });

  it('is rejected up front if a latency histogram is corrupt', () => {
    const text = JSON.stringify(resultsFor(plan('r=1,2').subjects));
    assert.equal(readBaseline(fileWith(text)).subjects.length, 2);
    const damaged = text.replaceAll(/"histogram":"[^"]{20}/g, '"histogram":"');
    assert.throws(() => readBaseline(fileWith(damaged)), /cannot decode the latency histogram of quorum r=1/);
  });

  it('matches a configuration whether or not its defaults were given explicitly', () => {
    const earlier = fileWith(JSON.stringify(resultsFor(plan('n=3,5', 'r=1..n', 'w=1..n').subjects)));
    const now = plan('r=1..n', 'w=1..n');
    assert.equal(now.subjects.length, 9);
    assert.deepEqual(newSince(baselineFor(now, earlier), resultsFor(now.subjects)), []);
    const added = newSince(baselineFor(plan(), earlier), resultsFor(plan().subjects));
    assert.deepEqual(
      added.map(({ subject }) => subject.split(' ')[1]),
      Array(9).fill('one-round'),
    );
    assert.throws(
      () => baselineFor(plan('timestamps=wall'), earlier),
      /it compared quorum n=3 r=1 w=1, .* and 31 more, not quorum timestamps=wall/,
    );
  });
});
