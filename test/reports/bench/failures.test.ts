/** Availability and durability in the report, the terminal and bench.csv. */
import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { benchCsv } from '../../../harness/bench/csv.ts';
import { planBench } from '../../../harness/bench/plan/plan.ts';
import { resultsOf } from '../../../harness/bench/results.ts';
import type { BenchConfig } from '../../../harness/bench/config.ts';
import { benchSummary } from '../../../harness/cli/bench/summary.ts';
import { probability } from '../../../harness/cli/flagValues.ts';
import type { BenchResults, FailureResults } from '../../../harness/contract/bench.ts';
import { renderBench } from '../../../reports/bench/report.tsx';
import { availabilityText, downtimeText } from '../../../reports/data/availability.ts';
import { measured } from '../../harness/bench/plan/measured.ts';

function benchOf(config: Partial<BenchConfig>, failures: readonly FailureResults[] = []): BenchResults {
  const plan = planBench({ set: [], sweep: [], seed: 1, sim: true, ...config });
  const sim = new Map(plan.subjects.map(({ name }) => [name, measured({ failures })]));
  return resultsOf(plan, { sim, real: new Map(), isPartial: false, error: null }, '');
}

const summaryOf = (results: BenchResults): string => stripVTControlCharacters(benchSummary(results));

describe('availability for people', () => {
  it('has enough digits, and no nine too many', () => {
    const downs = [0, 1e-20, 1e-6, 9.85e-6, 1.004e-4, 2.98e-4, 0.01, 0.0297, 1];
    assert.deepEqual(
      downs.map((value) => availabilityText(value)),
      ['100 %', '> 99.9999999999 %', '99.9999 %', '99.99901 %', '99.989 %', '99.97 %', '99 %', '97 %', '0 %'],
    );
    assert.deepEqual(
      [0, 1e-20, 1e-6, 9.85e-6, 2.98e-4, 0.0297].map((value) => downtimeText(value)),
      ['0 s', '< 2 ms', '32 s', '5.2 min', '2.6 h', '11 days'],
    );
  });

  it('takes a failure probability as a fraction or a percentage', () => {
    assert.deepEqual(['0.01', '1e-3', '0.7%', '0'].map(probability), [0.01, 0.001, 0.007, 0]);
    for (const text of ['', '1', '5', '-0.1', 'often', '0,01', '100%'])
      assert.throws(() => probability(text), /probability/, text);
  });

  it('follows the failure probability in the terminal, the report, the CSV and the repeat command', () => {
    const results = benchOf({ model: 'raft', nodes: 3, failureProbability: 0.1 });
    assert.match(results.repro, /--failure-probability 0\.1 /);
    assert.match(
      summaryOf(results),
      /down 10 % of the time.*\n.*\n +raft +1 +97\.1 % +10 days +1 +97\.1 % +10 days +1$/m,
    );
    assert.match(renderBench(results, {}), /<td>97\.1 %<\/td><td>10 days<\/td>/);
    const [head = [], row = []] = benchCsv(results)
      .split('\r\n')
      .map((line) => line.split(','));
    const cells = ['writes: failures tolerated', 'writes: unavailability', 'lost disks survived'];
    assert.deepEqual(
      cells.map((name) => row[head.indexOf(name)]),
      // 2.8 % without a majority, and a failover of 600 ms for each hour that the leader is down.
      ['1', '0.0280167', '1'],
    );
  });

  it('shows the loss of each region', () => {
    const summary = summaryOf(
      benchOf({
        model: 'leader-follower',
        set: ['ack=none'],
        latency: 'wan:tokyo,oregon',
        placement: ['tokyo=2,oregon'],
        leader: ['tokyo'],
      }),
    );
    assert.match(summary, /tokyo +oregon\n.* both fail \* +survives$/m);
  });

  it('fits a sweep over three cluster sizes in 110 columns, with equal rows joined', () => {
    const summary = summaryOf(benchOf({ sweep: ['n=3,5,7', 'r=1..n', 'w=1..n'] }));
    const lines = summary.slice(summary.indexOf('nodes that may fail')).split('\n');
    assert(lines.every(({ length }) => length <= 110));
    // Two headings, a row for each w and max(r, w), and one more for each size, whose recommended configuration stays apart.
    assert.equal(lines.length, 2 + 6 + 15 + 28 + 3);
    assert.match(summary, /n=5 r=1\.\.2 w=3 +2 +99\.99901 % +5\.2 min +2 +99\.99901 % +5\.2 min +2$/m);
  });

  it('says that a system serves after a failover, and on the majority side of a partition', () => {
    const common = { goodput: 0.4, available: { read: 0.4, write: 0.4, all: 0.4 } };
    const steady = { read: 1, write: 1, stopped: [], afterMs: 0, watchedMs: 3000 };
    const results = benchOf({ model: 'raft' }, [
      { ...common, failure: 'leader-killed', recoveredMs: 1200, steady: { ...steady, afterMs: 1200 } },
      {
        ...common,
        failure: 'minority-cut',
        recoveredMs: null,
        steady: { ...steady, cutOff: { read: 0, write: 0 } },
      },
    ]);
    const page = renderBench(results, {});
    for (const text of [summaryOf(results), page]) assert.match(text, /serves, after 1\.2 s/);
    assert.match(page, /majority side.*minority side.*<div>serves<\/div>.*<td>reads 0 %, writes 0 %<\/td>/s);
  });
});
