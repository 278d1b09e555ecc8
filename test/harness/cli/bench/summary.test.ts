/** The terminal output of a benchmark: progress and summary. */
import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { formatSeconds, secondsLeft } from '../../../../harness/cli/workProgress.ts';
import { BenchSteps } from '../../../../harness/bench/steps.ts';
import { assessmentLines, benchSummary } from '../../../../harness/cli/bench/summary.ts';
import { assess } from '../../../../harness/bench/assessment.ts';
import type { SubjectResults } from '../../../../harness/contract/bench.ts';
import { load, measured, results, subject, times, withTotals } from '../../bench/plan/measured.ts';
import { bothGrids } from '../../../reports/bench/bothGrids.ts';
import { outcomeText } from '../../../../harness/cli/bench/outcome.ts';

const linesOf = (...subjects: readonly SubjectResults[]): readonly string[] =>
  stripVTControlCharacters(benchSummary(results(...subjects))).split('\n');

describe('the summary of a benchmark', () => {
  it('shows the latency and the availability of reads and writes separately', () => {
    const available = { read: 1, write: 0, all: 0.5 };
    const sim = measured({
      loads: [load({ read: times({ p50: 0.2, p99: 0.3 }), write: times({ p50: 5, p99: 32 }) })],
      failures: [withTotals({ failure: 'node-down', goodput: 0.5, available, recoveredMs: null })],
      verdict: { valid: true, linearizable: false, runs: 1 },
    });
    assert.deepEqual(linesOf(subject('quorum r=1 w=3', { sim })).slice(-2), [
      '           read ms  write ms  fresh  after 10 ms  one node down  linearizable',
      '  r=1 w=3  0.2/0.3  5.0/32    –      –            writes fail    no',
    ]);
  });

  it('shows p90 if no configuration has enough samples for p99', () => {
    const few = times({ p50: 1, p90: 2, p99: null });
    const lines = linesOf(subject('raft', { real: measured({ loads: [load({ read: few, write: few })] }) }));
    assert.match(lines.join('\n'), /p50\/p90 latency.*\n.*\n.* 1\.0\/2\.0 +1\.0\/2\.0 /);
  });

  const overviewOf = (changes: Parameters<typeof measured>[0]): string =>
    stripVTControlCharacters(outcomeText(results(subject('raft', { sim: measured(changes) })), []));

  it('shows the share of failed operations, and names them in the answer', () => {
    const text = overviewOf({ loads: [load({ all: times({ p50: 5 }, { errors: 250 }) })] });
    assert.match(text, /failed +consistency\n.* 20(\.0)? % +linearizable/);
    assert.match(text, /No configuration without errors is known/);
  });

  it('takes the latency of writes from a load that has some, or else shows none', () => {
    const onlyReads = load({ readShare: 1, write: times({}, { count: 0 }) });
    assert.match(overviewOf({ loads: [onlyReads] }), /^raft +5\.0 +– +5\.0 /m);
    const text = overviewOf({ loads: [onlyReads, load({ write: times({ p50: 9 }) })] });
    assert.match(text, /^raft +5\.0 +9\.0 +5\.0 .*too few writes/ms);
  });

  it('names the options that were derived from the network', () =>
    assert.match(
      overviewOf({ timing: { options: { heartbeatMs: 800 }, clientTimeoutMs: 4800 } }),
      /Derived from the network: heartbeatMs=800\./,
    ));

  it('has one recommendation, beside the figures that decided it', () => {
    const text = stripVTControlCharacters(outcomeText(bothGrids(), []));
    assert.deepEqual(text.match(/.* is the best/g), ['ABD r=2 w=2 is the best']);
    assert.match(text, /^ABD, 3 nodes$.*^ +r=2 +0\.7 0\.7 0\.8 +0\.8 2\.5 6\.5 +75 lin lin$/ms);
  });

  it('shows prediction, overhead and measurement together', () => {
    const real = measured({
      loads: [load({ read: times({ p50: 7.7 }) })],
      overhead: { readMs: 2, writeMs: 0 },
    });
    assert.deepEqual(
      linesOf(subject('raft', { sim: measured(), real }))
        .slice(-3, -1)
        .map((line) => line.trim().split(/ {2,}/)),
      [
        ['metric', 'predicted', 'overhead', 'expected', 'measured', 'difference'],
        ['raft', 'read median', '5 ms', '2 ms', '7 ms', '7.7 ms', '+10 %'],
      ],
    );
  });

  it('shows violated claims above the table', () => {
    const verdict = { valid: false, linearizable: false, runs: 1, why: 'a write was lost' } as const;
    const lines = linesOf(
      subject('raft', { sim: measured() }),
      subject('eventual', { sim: measured({ verdict }) }),
    );
    assert.equal(lines[0], '✗ eventual violates its guarantee: a write was lost');
    assert.deepEqual(
      lines.slice(-2).map((line) => line.replace(/5\.0.* /, '')),
      ['  raft      yes', '  eventual  ✗'],
    );
  });

  it('warns if the machine was busy', () => {
    const three = { p50: 5, p90: 8, p99: 20 };
    const run = { seed: 1, all: three, read: three, write: three, perSecond: 9, lagMs: 9, repeated: 2 };
    const runs = [
      { ...run, block: 0, isDisturbed: true as const },
      { ...run, block: 1 },
    ];
    const lines = linesOf(subject('raft', { real: measured({ loads: [load({ runs })] }) }));
    assert.match(lines[0] ?? '', /^the machine was busy during 1 of 2 runs/);
  });

  it('is one line when nothing was measured', () => {
    const nothing = { ...results(subject('raft', {})), isPartial: true } as const;
    assert.equal(
      stripVTControlCharacters(benchSummary(nothing)),
      'stopped early, before any measurement was complete',
    );
  });

  it('ranks exit codes: a violated claim, then a failed threshold, then an unmeasured one', () => {
    const broken = subject('eventual', {
      sim: measured({ verdict: { valid: false, linearizable: false, runs: 1 } }),
    });
    const fine = subject('raft', { sim: measured() });
    const threshold = (text: string, bound: number) =>
      ({ text, figure: { kind: 'latency', of: 'all', at: 99 }, comparison: '>', bound }) as const;
    const unmeasured = { text: 'x', figure: { kind: 'throughput' }, comparison: '<', bound: 1 } as const;
    const codeOf = (...args: Parameters<typeof assess>): number => assess(...args).exitCode;
    assert.equal(codeOf(results(broken, fine), [threshold('p99>1ms', 1)], null), 1);
    assert.equal(codeOf(results(fine), [threshold('p99>1ms', 1), unmeasured], null), 99);
    assert.equal(codeOf(results(fine), [threshold('p99>99ms', 99), unmeasured], null), 2);
    assert.equal(codeOf(results(fine), [threshold('p99>99ms', 99)], results(fine)), 0);
  });

  it('names the subjects without data for a threshold, unless that is all of them', () => {
    const missing = { text: 'x', figure: { kind: 'throughput' }, comparison: '<', bound: 1 } as const;
    const capacity = { perSecond: 9, clients: 1, steps: [], isSaturated: true };
    const [one, other] = [subject('raft', { sim: measured() }), subject('crdt', { sim: measured() })];
    const known = subject('causal', { sim: measured({ capacity }) });
    const told = (...subjects: readonly ReturnType<typeof subject>[]): string =>
      assessmentLines(assess(results(...subjects), [missing], null), subjects.length, 'en').join();
    assert.match(told(one, other, known), /for raft and crdt/);
    assert.match(told(one, other), /for all 2 configurations/);
  });
});

describe('the steps of a benchmark', () => {
  it('are measured once', async () => {
    const kept = new Map<string, unknown>();
    const told: string[] = [];
    const steps = new BenchSteps(
      {
        results: kept,
        store: (step, result) => kept.set(step, result),
      },
      (event) => told.push(event.type === 'step-started' ? event.description : `${event.estimatedSeconds} s`),
    );
    const measure = (value: number) => (): Promise<number> => Promise.resolve(value);
    assert.equal(await steps.run('run a', 'measuring a', measure(1)), 1);
    assert.equal(await steps.run('run a', 'measuring a', measure(2)), 1);
    assert.deepEqual(told, ['measuring a', '7 s']);
  });

  it('estimate the remaining time from the pace of the completed ones', () => {
    assert.equal(secondsLeft(0, 0, 300), 300);
    assert.equal(secondsLeft(120, 60, 300), 360);
    assert.deepEqual([2, 44, 300, 9000].map(formatSeconds), ['1 s', '45 s', '5 min', '2.5 h']);
  });
});
