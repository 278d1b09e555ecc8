import assert from 'node:assert/strict';
import { benchCsv } from '../../../harness/bench/csv.ts';
import type { BenchResults } from '../../../harness/contract/bench.ts';
import { partialBench, quorumBench } from '../../reports/bench/syntheticBench.ts';

/** Parses CSV without quotes into rows, keyed by column name. */
function rowsOf(results: BenchResults): Record<string, string>[] {
  const [head = [], ...rows] = benchCsv(results)
    .split('\r\n')
    .filter((line) => line !== '')
    .map((line) => line.split(','));
  assert.ok(rows.every((cells) => cells.length === head.length));
  return rows.map((cells) => Object.fromEntries(cells.map((cell, at) => [head[at] ?? '', cell])));
}

describe('benchmark results as CSV', () => {
  it('has a row for each subject, mode and load, with plain numbers', () => {
    const results = quorumBench(1, [3]);
    const rows = rowsOf(results);
    // Two loads each, for nine simulated subjects and three on real processes.
    assert.equal(rows.length, 2 * (9 + 3));
    const row = rows.find(
      ({ subject, 'measured in': mode }) => subject === 'quorum r=2 w=2' && mode === 'virtual time',
    );
    const sim = results.subjects.find(({ subject }) => subject.name === 'quorum r=2 w=2')?.sim;
    assert.equal(row?.['w'], '2');
    assert.equal(row['share of reads'], '0.5');
    const p99 = sim?.loads[0]?.write.response.at.p99 ?? 0;
    assert.ok(p99 > 0 && Math.abs(Number(row['writes: p99 ms']) - p99) < 1e-5 * p99);
    assert.equal(row['linearizable'], 'no violation found');
  });

  it('leaves unmeasured cells empty instead of writing 0', () => {
    const rows = rowsOf(partialBench(1));
    assert.equal(rows.at(-1)?.['subject'], 'quorum r=3 w=3');
    assert.equal(rows.at(-1)?.['reads: p50 ms'], '');
    assert.equal(rows.find(({ r, w }) => r === '2' && w === '2')?.['most per second'], '');
  });

  it('starts with a byte order mark only if it has non-ASCII text', () => {
    const results = quorumBench(1, [1]);
    const [first] = results.subjects;
    assert.ok(first && !benchCsv(results).startsWith('\ufeff'));
    const named = { ...first, subject: { ...first.subject, name: 'Équipe 7' } };
    assert.ok(benchCsv({ ...results, subjects: [named] }).startsWith('\ufeffsubject,'));
  });

  it('escapes formulas, and quotes cells only where needed', () => {
    const results = quorumBench(1, [1]);
    const named = (name: string): string => {
      const subjects = results.subjects.map((subject) => ({
        ...subject,
        subject: { ...subject.subject, name },
      }));
      return benchCsv({ ...results, subjects })
        .split('\r\n')
        .slice(1)
        .join('\r\n');
    };
    assert.ok(named('=HYPERLINK("x")').startsWith(`"'=HYPERLINK(""x"")",quorum,`));
    for (const begin of ['+1', '-1', '@x', '\t=1']) assert.ok(named(begin).startsWith(`'${begin},`), begin);
    assert.ok(named('a\r\nb').startsWith('"a\r\nb",quorum'));
    assert.ok(named('r=1 w=1').startsWith('r=1 w=1,quorum'));
  });
});
