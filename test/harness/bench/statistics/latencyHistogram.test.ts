/** Latency histograms and their percentiles. */
import assert from 'node:assert/strict';
import { LatencyHistogram } from '../../../../harness/bench/statistics/latencyHistogram.ts';
import { percentilesAt, percentilesOf } from '../../../../harness/bench/statistics/percentiles.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

function histogramOf(latenciesMs: Iterable<number>): LatencyHistogram {
  const histogram = new LatencyHistogram();
  for (const ms of latenciesMs) histogram.record(ms);
  return histogram;
}

/** 0.001 ms, 0.002 ms … */
const ascending = (count: number): LatencyHistogram =>
  histogramOf(Array.from({ length: count }, (_, at) => (at + 1) / 1000));

describe('a latency histogram', () => {
  it('has the percentiles of the sorted latencies, within 0.1 %', () => {
    const prng = createPrng('latencies');
    const latencies = Array.from({ length: 10_007 }, () => 0.01 / (prng.next() + 1e-6));
    const histogram = histogramOf(latencies);
    const sorted = latencies.toSorted((a, b) => a - b);
    for (const percentile of [0.1, 10, 50, 90, 99, 99.9, 100]) {
      const exact = sorted[Math.ceil((percentile / 100) * sorted.length) - 1] ?? NaN;
      const off = Math.abs(histogram.msAt(percentile) - exact);
      assert(off <= 0.001 + exact * 0.001, `p${percentile}: ${histogram.msAt(percentile)}, not ${exact}`);
    }
    const mean = latencies.reduce((sum, ms) => sum + ms, 0) / latencies.length;
    assert(Math.abs((histogram.meanMs ?? NaN) / mean - 1) < 0.001);
  });

  it('has the same encoding for any order of recording or merging, and round-trips', () => {
    const prng = createPrng('merging');
    const latencies = Array.from({ length: 500 }, () => prng.next() * 10 ** prng.int(-2, 6));
    const merged = histogramOf(latencies.slice(300));
    merged.add(histogramOf(latencies.slice(0, 300)));
    const text = histogramOf(latencies).encode();
    assert.equal(merged.encode(), text);
    assert.equal(histogramOf(latencies.toReversed()).encode(), text);
    const decoded = LatencyHistogram.decode(text);
    assert.equal(decoded.count, 500);
    assert.equal(decoded.encode(), text);
    decoded.add(merged);
    assert.equal(decoded.count, 1000);
  });

  it('decodes the output of HdrHistogram for Java', () => {
    const written = LatencyHistogram.decode('HISTFAAAAB542pNpmSzMwMDAxAABzFCaEUoz2X+AMIKZAEARAtM=');
    assert.deepEqual([written.count, written.msAt(50)], [1, 0.042]);
  });

  it('clamps latencies to an hour, and rejects negative values and NaN', () => {
    assert(Math.abs(histogramOf([1e9]).msAt(100) / 3.6e6 - 1) < 0.001);
    for (const ms of [-1, NaN]) assert.throws(() => histogramOf([ms]), RangeError);
  });
});

describe('percentiles', () => {
  it('are reported only if at least 20 samples exceed them', () => {
    const names = ['p50', 'p90', 'p95', 'p99', 'p99.9'] as const;
    const leastCounts = { p50: 40, p90: 200, p95: 400, p99: 2000, 'p99.9': 20_000 };
    for (const name of names) {
      const count = leastCounts[name];
      const carried = names.filter((other) => leastCounts[other] <= count);
      const { at } = percentilesOf(ascending(count));
      assert.deepEqual(
        names.filter((other) => at[other] !== null),
        carried,
      );
      assert.equal(percentilesAt(ascending(count - 1), [name])[name], null);
    }
    assert.deepEqual(percentilesAt(ascending(2000), ['p50', 'p99']), { p50: 1, p99: 1.98 });
  });

  it('form an ascending curve that ends where there are too few samples', () => {
    const { curve } = percentilesOf(ascending(2000));
    assert.deepEqual(curve.slice(0, 2), [
      [0, 0.001],
      [10, 0.2],
    ]);
    assert.deepEqual(curve.slice(-2), [
      [98.8, 1.976],
      [99, 1.98],
    ]);
    const ascends = (at: 0 | 1): boolean =>
      curve.every((point, next) => next === 0 || (curve[next - 1]?.[at] ?? NaN) < point[at]);
    assert(ascends(0) && ascends(1));
  });

  it('are null for an empty histogram', () => {
    const { meanMs, at, curve, histogram } = percentilesOf(new LatencyHistogram());
    assert.deepEqual(
      { meanMs, at, curve },
      { meanMs: null, at: { p50: null, p90: null, p95: null, p99: null, 'p99.9': null }, curve: [] },
    );
    assert.equal(LatencyHistogram.decode(histogram).count, 0);
  });
});
