/** `--fail-if`: accepted conditions, their results, and the errors for malformed ones. */
import assert from 'node:assert/strict';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import {
  checkThresholds,
  parseThreshold,
  parseThresholds,
} from '../../../../harness/bench/plan/threshold.ts';
import { LatencyHistogram } from '../../../../harness/bench/statistics/latencyHistogram.ts';
import { percentilesOf } from '../../../../harness/bench/statistics/percentiles.ts';
import { load, measured, results, subject, times } from './measured.ts';

const fresh = { afterMs: 10, fresh: 0.99, reads: 1000, low: 0.98, high: 0.995, predicted: null };
const found = results(
  subject('quorum r=1', {
    sim: measured({
      loads: [
        load({
          read: times({ p99: 12 }),
          write: times({ p99: 61.3 }),
          all: times({ p50: 4, p99: 40 }, { count: 970, errors: 20, dropped: 10 }),
        }),
      ],
      capacity: { perSecond: 900, clients: 8, steps: [], isSaturated: true },
      staleness: {
        fresh: [fresh],
        freshAfterMs: { measured: null, predicted: null },
        versions: [],
        excluded: 0,
      },
    }),
  }),
  subject('crdt', { real: measured({ loads: [load({ all: times({ p50: 1 }) })] }) }),
);

function missesOf(text: string): readonly string[] {
  return checkThresholds([parseThreshold(text)], found).missed.map(
    (miss) => `${miss.subject} ${miss.mode}: ${miss.found}`,
  );
}

describe('a threshold', () => {
  it('is tested against results that match the schema', () => {
    assert.deepEqual(schemaProblems('bench', found), []);
  });

  const misses: Readonly<Record<string, readonly string[]>> = {
    'p99>40ms': [],
    'p99>=40': ['quorum r=1 sim: p99 is 40 ms'],
    'p50 > 0.5 ms': ['quorum r=1 sim: p50 is 4 ms', 'crdt real: p50 is 1 ms'],
    'write.p99>0.05s': ['quorum r=1 sim: write.p99 is 61.3 ms'],
    'writes.p99>0.05s': ['quorum r=1 sim: write.p99 is 61.3 ms'],
    'read.p99>50ms': [],
    'throughput<1000': ['quorum r=1 sim: throughput is 900/s'],
    'throughput<=899/s': [],
    'fresh@10ms<0.999': ['quorum r=1 sim: 99.00 % of reads are fresh after 10 ms'],
    'fresh < 99.9%': ['quorum r=1 sim: 99.00 % of reads are fresh after 10 ms'],
    'fresh@0.01s<99%': [],
    'fresh @ 10 ms < 99.9 %': ['quorum r=1 sim: 99.00 % of reads are fresh after 10 ms'],
    'errors>1%': ['quorum r=1 sim: the error rate is 3.00 %'],
    'errors>0.03': [],
    'P99≥40MS': ['quorum r=1 sim: p99 is 40 ms'],
    'read p99 < 12.1ms': ['quorum r=1 sim: read.p99 is 12 ms'],
    'median>4000μs': [],
  };
  for (const [text, expected] of Object.entries(misses))
    it(`${text} fails for ${expected.length} of the subjects`, () => {
      assert.deepEqual(missesOf(text), expected);
    });

  it('can be part of a comma-separated list', () =>
    assert.deepEqual(
      parseThresholds('p99>5ms, fresh@10ms<99.9%,errors>1%'),
      ['p99>5ms', 'fresh@10ms<99.9%', 'errors>1%'].map(parseThreshold),
    ));

  it('parses a percentage as exactly as a fraction', () => {
    for (const text of ['fresh<99.9%', 'fresh<0.999', 'fresh@10ms<.999'])
      assert.equal(parseThreshold(text).bound, 3996 / 4000, text);
  });

  it('accepts any percentile that has enough samples', () => {
    const latencies = new LatencyHistogram();
    for (let ms = 1; ms <= 1000; ms++) latencies.record(ms);
    const all = { ...times({}), response: percentilesOf(latencies) };
    const of = results(subject('raft', { sim: measured({ loads: [load({ all })] }) }));
    const { missed, unmeasured } = checkThresholds(
      ['p95>940ms', 'p95>960ms', 'p98.1>1ms', 'p999>1ms'].map(parseThreshold),
      of,
    );
    assert.deepEqual(
      missed.map(({ found }) => found),
      ['p95 is 950 ms'],
    );
    assert.deepEqual(
      unmeasured.map(({ threshold }) => threshold),
      ['p98.1>1ms', 'p999>1ms'],
    );
  });

  it('is reported as unmeasured, not as passed, if there is no data', () => {
    const { missed, unmeasured } = checkThresholds(['p99.9>5ms', 'p99>90ms'].map(parseThreshold), found);
    assert.deepEqual(missed, []);
    assert.deepEqual(unmeasured, [
      { threshold: 'p99.9>5ms', subjects: ['quorum r=1', 'crdt'] },
      { threshold: 'p99>90ms', subjects: ['crdt'] },
    ]);
  });

  it('takes the throughput of a system that was not saturated as a lower bound', () => {
    const outcomes = (isSaturated: boolean): readonly string[] => {
      const capacity = { perSecond: 37, clients: 16, steps: [], isSaturated };
      const of = results(subject('raft', { real: measured({ capacity }) }));
      return ['throughput<30', 'throughput<1000'].map((text) => {
        const { missed, unmeasured } = checkThresholds([parseThreshold(text)], of);
        return missed.length > 0 ? 'missed' : unmeasured.length > 0 ? 'unknown' : 'passed';
      });
    };
    assert.deepEqual(outcomes(true), ['passed', 'missed']);
    assert.deepEqual(outcomes(false), ['passed', 'unknown']);
  });

  const rejections: Readonly<Record<string, readonly [RegExp, number]>> = {
    '': [/expected a metric: p50/, 0],
    'p100>5ms': [/unknown metric 'p100'. Metrics: p50/, 0],
    ' troughput<5': [/Did you mean 'throughput'\?/, 1],
    'p99=5ms': [/expected one of > < >= <=/, 3],
    p99: [/Quote the condition so that the shell does not treat > and < as redirections/, 3],
    'p99>': [/expected a number/, 4],
    'p99 > fast': [/expected a number/, 6],
    'p99>5min': [/p99 is measured in ms, s, us or µs/, 5],
    'p99>0,5ms': [/numbers cannot contain commas: write 0\.5/, 5],
    'throughput<10,000': [/numbers cannot contain commas/, 13],
    'p99>5ms and p50>1ms': [/separate conditions with a comma/, 5],
    'throughput<5ms': [/throughput is measured in \/s/, 12],
    'fresh_10<0.9': [/such as fresh@10ms/, 0],
    'fresh@7ms<0.9': [
      /fresh@7ms is not available: freshness is measured only 0, 1, 10, 100 ms after a write/,
      0,
    ],
    'errors>5': [/a fraction and cannot exceed 1 \(100%\). For 5 percent, write 5%/, 7],
    'errors>1': [/For 1 percent, write 1%/, 7],
  };
  for (const [text, [why, at]] of Object.entries(rejections))
    it(`rejects '${text}', with the position and examples`, () => {
      assert.throws(
        () => parseThreshold(text),
        (error: Error) => {
          assert.match(error.message, why);
          assert.match(error.message, /Examples: 'p99>50ms'/);
          assert.equal(error.message.split('\n')[2], `  ${' '.repeat(at)}^`);
          return true;
        },
      );
    });
});
