import assert from 'node:assert/strict';
import { growthPairs, outputPairs, benchCases } from '../../../../harness/selfbench/checkers/cases.ts';
import type { BenchCase, Measured } from '../../../../harness/selfbench/checkers/benchCase.ts';
import { summaryOf } from '../../../../harness/selfbench/checkers/rounds.ts';
import {
  describeGrowth,
  describeOutputCost,
  growthOf,
  outputCostsOf,
  tableOf,
} from '../../../../harness/selfbench/checkers/table.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { runCommand } from '../../../command.ts';

const benchCase = (name: string, aimMs: number): BenchCase => ({
  name,
  meaning: `the case ${name}`,
  aimMs,
  prepare: () => ({ operations: 1, run: () => 'valid', expected: 'valid' }),
});
const measured = (milliseconds: number, result = 'valid', expected = 'valid'): Measured => ({
  operations: milliseconds * 10,
  preparationMs: 5,
  milliseconds,
  cpuMs: 2 * milliseconds,
  peakMib: milliseconds,
  result,
  expected,
});

describe('bench:checkers', () => {
  it('summarizes the rounds of a case', () => {
    const summary = summaryOf(benchCase('a', 10), [measured(30), measured(10), measured(20)]);
    assert.deepEqual(summary.milliseconds, [10, 20, 30]);
    assert.equal(summary.medianMs, 20);
    assert.equal(summary.peakMib, 30);
  });

  it('detects an unexpected result in any round', () => {
    const isExpected = (...rounds: Measured[]): boolean => summaryOf(benchCase('a', 1), rounds).isExpected;
    assert.ok(isExpected(measured(1), measured(1)));
    assert.ok(!isExpected(measured(1), measured(1, 'unknown: no time')));
    assert.ok(isExpected(measured(1, 'invalid: G1a, G0', 'invalid: G0')));
    assert.ok(!isExpected(measured(1, 'invalid: G1a', 'invalid: G0')));
    assert.ok(!isExpected(measured(1, 'valid', 'invalid: G0')));
    assert.ok(!isExpected(measured(1, 'invalid: G0')));
  });

  it('shows measurements next to their targets', () => {
    const summaries = [
      summaryOf(benchCase('small', 10), [measured(9)]),
      summaryOf(benchCase('large', 10), [measured(90, 'unknown: no time')]),
    ];
    assert.deepEqual(tableOf(summaries).split('\n'), [
      'case                      median              range      cpu   target   setup    peak  result',
      'small: the case small     9.0 ms    9.0 ms – 9.0 ms  18.0 ms  10.0 ms  5.0 ms   9 MiB  valid',
      'large: the case large  90.0 ms !  90.0 ms – 90.0 ms   180 ms  10.0 ms  5.0 ms  90 MiB  WRONG: unknown: no time',
    ]);
    const pairs = [
      { small: 'small', large: 'large' },
      { small: 'small', large: 'absent' },
    ];
    assert.deepEqual(growthOf(pairs, summaries).map(describeGrowth), [
      'large has 10 times the operations of small, and takes 10 times as long',
    ]);
  });

  it('compares the cases that differ only in their output', () => {
    const summaries = [
      summaryOf(benchCase('less', 1), [{ ...measured(10), peakMib: 100 }]),
      summaryOf(benchCase('more', 1), [{ ...measured(15), cpuMs: 40, peakMib: 125 }]),
    ];
    const pairs = [
      { less: 'less', more: 'more' },
      { less: 'less', more: 'absent' },
    ];
    assert.deepEqual(outputCostsOf(pairs, summaries).map(describeOutputCost), [
      'more takes 1.50 times the time of less, 2.00 times its CPU time and 1.25 times its peak memory',
    ]);
  });

  it('has unique case names, and growth pairs that refer to them', () => {
    const names = benchCases.map(({ name }) => name);
    assert.equal(new Set(names).size, names.length);
    for (const { small, large } of growthPairs) assert.ok(names.includes(small) && names.includes(large));
    for (const { less, more } of outputPairs) assert.ok(names.includes(less) && names.includes(more));
  });

  it('has a twin with timeouts of each generated case', () => {
    const names = benchCases.filter(({ needsHistories }) => !needsHistories).map(({ name }) => name);
    const { true: twins, false: plain = [] } = Object.groupBy(
      names,
      (name) => `${name.endsWith('-timeouts')}` as const,
    );
    assert.deepEqual(
      twins,
      plain.map((name) => `${name}-timeouts`),
    );
  });

  it('measures a case in its own process, and prints JSON that matches its schema', async () => {
    const { code, stdout, stderr } = await runCommand([
      'bench-checkers',
      '--only',
      'cas-30',
      '--rounds',
      '2',
      '--json',
    ]);
    assert.equal(code, 0, stderr);
    const printed: unknown = JSON.parse(stdout);
    assert.deepEqual(schemaProblems('benchCheckers', printed), []);
    const { rounds, cases } = printed as { rounds: number; cases: ReturnType<typeof summaryOf>[] };
    assert.equal(rounds, 2);
    assert.deepEqual(
      cases.map(({ name, operations, result }) => [name, operations, result]),
      [
        ['cas-30-clients', 1000, 'valid'],
        ['cas-30-clients-timeouts', 1000, 'valid'],
      ],
    );
    assert.equal(cases[0]?.milliseconds.length, 2);
    assert.match(stderr, /^cas-30-clients: .* ms/);
  });

  it('rejects a filter that matches no case, and a missing folder', async () => {
    for (const [args, words] of [
      [['--only', 'nonsense'], /no case matches 'nonsense'.*reading-1m/],
      [['--histories', '/nowhere'], /\/nowhere is not a folder/],
    ] as const) {
      const { code, stderr } = await runCommand(['bench-checkers', ...args]);
      assert.equal(code, 254);
      assert.match(stderr, words);
    }
  });
});
