/** What counts as a regression, and which baselines are not comparable. */
import assert from 'node:assert/strict';
import { newSince, checkComparable } from '../../../../harness/bench/plan/baseline.ts';
import type {
  BenchResults,
  LoadRunResults,
  Measured,
  Staleness,
} from '../../../../harness/contract/bench.ts';
import { LatencyHistogram } from '../../../../harness/bench/statistics/latencyHistogram.ts';
import { percentilesOf } from '../../../../harness/bench/statistics/percentiles.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { load, measured, results, subject, times, withTotals } from './measured.ts';
import { assess } from '../../../../harness/bench/assessment.ts';
import { compareWithBaseline } from '../../../../harness/bench/plan/regressions.ts';
import { assessmentLines } from '../../../../harness/cli/bench/summary.ts';

const regressionsSince = (before: BenchResults, now: BenchResults) =>
  compareWithBaseline(before, now).regressions;
const hasOtherTiming = (before: BenchResults, now: BenchResults): boolean =>
  compareWithBaseline(before, now).uncompared.some(({ reason }) => reason === 'method');

function run(block: number, ms: number): LoadRunResults {
  const at = { p50: ms, p90: null, p99: null };
  return { seed: block, block, all: at, read: at, write: at, perSecond: 100, lagMs: 0, repeated: 0 };
}

const withRuns = (p50s: readonly number[]) =>
  results(
    subject('quorum', { real: measured({ loads: [load({ runs: p50s.map((ms, at) => run(at, ms)) })] }) }),
  );

/** In virtual time: 5,000 writes of one distribution, times `factor`. */
function inSim(seed: number, factor: number) {
  const prng = createPrng(seed);
  const latencies = new LatencyHistogram();
  for (let count = 0; count < 5000; count++) latencies.record((factor * 2) / (1.1 - prng.next()));
  const response = percentilesOf(latencies);
  return results(
    subject('quorum', { sim: measured({ loads: [load({ write: { ...times({}), response } })] }) }),
  );
}

const normal = [5.1, 5.3, 4.9, 5, 5.2, 5.4, 4.8, 5.05];

function withFresh(fresh: number, half: number) {
  const share = { afterMs: 10, fresh, reads: 1000, low: fresh - half, high: fresh + half, predicted: null };
  const staleness: Staleness = {
    fresh: [share],
    freshAfterMs: { measured: null, predicted: null },
    versions: [],
    excluded: 0,
  };
  return results(subject('quorum', { sim: measured({ staleness }) }));
}

function withFittedEnds({ subjects, ...others }: BenchResults): BenchResults {
  const fitted = subjects.map((one) =>
    Object.assign({}, one, { sim: { ...one.sim!, hasFittedEnds: true as const } }),
  );
  return { ...others, subjects: fitted };
}

describe('comparison with a baseline', () => {
  it('does not take the delays of clients and coordinators for a regression, if the baseline lacks them', () => {
    const loaded = (fresh: number, factor: number): BenchResults => {
      const { staleness } = withFresh(fresh, 0.004).subjects[0]!.sim!;
      return results(subject('quorum', { sim: { ...inSim(1, factor).subjects[0]!.sim!, staleness } }));
    };
    const [before, now] = [loaded(0.99, 1), withFittedEnds(loaded(0.9, 2))];
    assert.deepEqual([regressionsSince(before, now), hasOtherTiming(before, now)], [[], true]);
    assert.equal(regressionsSince(withFittedEnds(before), now).length, 3);
    assert.equal(hasOtherTiming(withFittedEnds(before), now), false);
  });

  it('reports a latency increase only if it is significant and large enough', () => {
    const slower = (factor: number): readonly string[] =>
      regressionsSince(withRuns(normal), withRuns(normal.map((ms) => ms * factor))).map(({ found }) => found);
    assert.deepEqual(slower(1.3), [
      'read.p50 latency rose from 5.07 ms to 6.6 ms',
      'write.p50 latency rose from 5.07 ms to 6.6 ms',
    ]);
    assert.deepEqual([slower(1.02), slower(1), slower(0.5)], [[], [], []]);
  });

  const only = (changes: Partial<Measured>): BenchResults =>
    results(subject('quorum', { sim: measured(changes) }));

  it('does not take derived resends or a lighter load for a regression of a reference model, but excuses no program', () => {
    const timing = { options: { resendAfterMs: 100 }, clientTimeoutMs: 2000 };
    const found = (name: string, perSecond: number): readonly string[] => {
      const [before, now] = [1, 2].map((factor) => inSim(1, factor).subjects[0]!.sim!);
      const sim = { ...now!, timing, loads: [{ ...now!.loads[0]!, perSecond }] };
      return regressionsSince(results(subject(name, { sim: before! })), results(subject(name, { sim }))).map(
        (one) => one.found.split(' ')[0]!,
      );
    };
    assert.deepEqual(found('quorum', 100), ['write.p50']);
    assert.deepEqual(found('quorum', 10), []);
    assert.deepEqual(found('my-store', 10), ['write.p50', 'write.p99']);
  });

  it("does not take a grid's higher rate for a regression of a reference model, but excuses no program", () => {
    const at = (name: string, perSecond: number, factor: number): BenchResults => {
      const runs = normal.map((ms, block) => run(block, factor * ms));
      return results(subject(name, { real: measured({ loads: [load({ perSecond, runs })] }) }));
    };
    const isWorse = (name: string, perSecond: number): boolean =>
      regressionsSince(at(name, 120, 1), at(name, perSecond, 1.5)).length > 0;
    assert.deepEqual(
      [isWorse('quorum', 300), isWorse('quorum', 120), isWorse('my-store', 300)],
      [false, true, true],
    );
  });

  it('lists the figures that have too few samples', () => {
    const few = only({ loads: [load({ write: times({ p50: 5 }) })] });
    assert.match(
      assessmentLines(assess(few, [], few), 1, 'en').join(),
      /no regressions.*not compared: quorum, in virtual time: write\.p99 \(too few samples\)/,
    );
  });

  it('does not pass if it compared nothing', () => {
    const silent = only({ loads: [], verdict: { valid: 'unknown', linearizable: 'unknown', runs: 0 } });
    const assessment = assess(only({}), [], silent);
    assert.equal(assessment.exitCode, 2);
    assert.doesNotMatch(assessmentLines(assessment, 1, 'en').join(), /no regressions/);
  });

  it('does not pass if one subject has no latency to compare', () => {
    const none = times({});
    const few = measured({ loads: [load({ read: none, write: none, all: none })] });
    const [before, now] = [few, measured()].map((sim) =>
      results(subject('quorum', { sim: measured() }), subject('raft', { sim })),
    );
    const { exitCode, baseline } = assess(now!, [], before!);
    assert.deepEqual([exitCode, baseline?.undecided], [2, [{ subject: 'raft', mode: 'sim' }]]);
  });

  it('does not pass a slower program because its clients now wait longer', () => {
    const exitCodeOf = (name: string, errors: number): number => {
      const [fast, slow] = [1, 66].map((factor) => inSim(1, factor).subjects[0]!.sim!.loads[0]!);
      const before = measured({ loads: [load({ write: { ...fast!.write, errors } })] });
      const now = measured({ loads: [slow!], timing: { options: {}, clientTimeoutMs: 5000 } });
      return assess(results(subject(name, { sim: now })), [], results(subject(name, { sim: before })))
        .exitCode;
    };
    assert.equal(exitCodeOf('my-store', 1), 99);
    assert.equal(exitCodeOf('my-store', 500), 2);
    assert.equal(exitCodeOf('quorum', 500), 0);
  });

  it('does not trust an earlier 100 % for writes that were never sent', () => {
    const [before, now] = [1, 0].map((write) =>
      only({
        loads: [load({ readShare: 1 })],
        failures: [
          withTotals({
            failure: 'node-down',
            goodput: 1,
            available: { read: 1, write, all: 1 },
            recoveredMs: 0,
          }),
        ],
      }),
    );
    const { regressions, uncompared } = compareWithBaseline(before!, now!);
    assert.deepEqual([regressions, uncompared.map(({ figure }) => figure)], [[], ['node-down']]);
  });

  it('tolerates a few disturbed runs', () => {
    const disturbed = [40, 50, ...normal.slice(2)];
    assert.deepEqual(regressionsSince(withRuns(normal), withRuns(disturbed)), []);
  });

  it('reports a regression in virtual time if the confidence intervals are disjoint', () => {
    const found = regressionsSince(inSim(1, 1), inSim(2, 1.3)).map((one) => one.found.split(' ')[0]);
    assert.deepEqual(found, ['write.p50', 'write.p99']);
    const byChance = Array.from({ length: 40 }, (_, seed) => regressionsSince(inSim(1, 1), inSim(seed, 1)));
    assert.equal(byChance.flat().length, 0);
  });

  it('reports staler reads, unless the confidence intervals overlap', () => {
    const found = regressionsSince(withFresh(0.99, 0.004), withFresh(0.98, 0.004));
    assert.deepEqual(
      found.map((one) => one.found),
      ['fresh reads after 10 ms fell from 99.00 % to 98.00 %'],
    );
    assert.deepEqual(regressionsSince(withFresh(0.99, 0.006), withFresh(0.98, 0.006)), []);
  });

  it('reports a newly violated claim', () => {
    const verdict = { valid: false, linearizable: false, runs: 1, why: 'a write was lost' } as const;
    const [broken] = regressionsSince(
      results(subject('quorum', { sim: measured() })),
      results(subject('quorum', { sim: measured({ verdict }) })),
    );
    assert.match(broken?.found ?? '', /now violates its guarantee: a write was lost/);
  });

  it('reports new failures, including those while a node is down', () => {
    const withErrors = (errors: number) =>
      results(
        subject('quorum', { real: measured({ loads: [load({ write: times({ p50: 5 }, { errors }) })] }) }),
      );
    const found = regressionsSince(withErrors(1), withErrors(250)).map((one) => one.found);
    assert.deepEqual(found, ['the error rate of writes rose from 0.1 % to 20.0 %']);
    assert.deepEqual(regressionsSince(withErrors(0), withErrors(5)), []);
    const withNodeDown = (write: number) => {
      const available = { read: 1, write, all: (1 + write) / 2 };
      const failure = withTotals({ failure: 'node-down', goodput: 1, available, recoveredMs: 0 });
      return results(subject('quorum', { sim: measured({ failures: [failure] }) }));
    };
    assert.deepEqual(
      regressionsSince(withNodeDown(0.9), withNodeDown(0)).map((one) => one.found),
      ['writes now fail while one node is down'],
    );
  });

  it('reports a new stop on the majority side of a partition', () => {
    const withCut = (write: number | null) => {
      const stopped = write === 0 ? (['writes'] as const) : [];
      const steady = { read: 1, write, stopped, afterMs: 0, watchedMs: 1000 };
      const available = { read: 0.7, write, all: 0.5 };
      return only({
        failures: [{ failure: 'minority-cut', goodput: 0.5, available, recoveredMs: null, steady }],
      });
    };
    assert.deepEqual(
      regressionsSince(withCut(1), withCut(0)).map((one) => one.found),
      ['writes now fail on the majority side of a partition'],
    );
    for (const write of [0, 1]) assert.deepEqual(regressionsSince(withCut(0), withCut(write)), []);
    const { regressions, uncompared } = compareWithBaseline(withCut(null), withCut(0));
    assert.deepEqual([regressions, uncompared.map(({ figure }) => figure)], [[], ['minority-cut']]);
  });

  it('reports a system that no longer responds', () =>
    assert.deepEqual(
      regressionsSince(
        results(subject('raft', { sim: measured() })),
        results(subject('raft', { sim: measured({ loads: [] }) })),
      ).map((one) => one.found),
      ['it no longer responds'],
    ));

  it('lists the measurements that the baseline lacks', () => {
    const earlier = results(subject('quorum r=1', { sim: measured() }));
    const both = { sim: measured(), real: measured() };
    const now = results(subject('quorum r=1', both), subject('raft', { sim: measured() }));
    assert.deepEqual(
      newSince(earlier, now).map(({ subject: name, mode }) => `${name} ${mode}`),
      ['quorum r=1 real', 'raft sim'],
    );
  });

  it('rejects a baseline with different settings, and names the difference', () => {
    const earlier = results(subject('quorum r=1', { sim: measured() }));
    const planned = {
      network: earlier.network,
      subjects: earlier.subjects.map((one) => one.subject),
      loads: [{ readShare: 0.5, keys: 'uniform' as const }],
      modes: { sim: true, real: true },
    };
    const compareWith = (change: Partial<typeof planned>) => (): void =>
      checkComparable(earlier, { ...planned, ...change }, 'old.json');
    assert.doesNotThrow(compareWith({}));
    assert.throws(
      compareWith({ network: { ...earlier.network, name: 'wan' } }),
      /its network was lan, not wan/,
    );
    assert.throws(
      compareWith({ loads: [{ readShare: 0.95, keys: 'uniform' }] }),
      /its load was 50 % reads of uniform keys, not 95 % reads/,
    );
    assert.throws(
      compareWith({ modes: { sim: false, real: true } }),
      /it measured simulated runs, not real processes/,
    );
    assert.throws(
      compareWith({ subjects: [subject('raft', {}).subject] }),
      /old.json is not comparable with this benchmark: it compared quorum r=1, not raft. The baseline's command was\n {2}npm run bench/,
    );
  });
});
