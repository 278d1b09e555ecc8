/** The targets in the manual's table are those that `bench:checkers --help` shows. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { benchCases } from '../../../../../harness/bench/self/checkers/cases.ts';

const page = readFileSync('harness/docs/performance.md', 'utf8');

/** By the words of the first column, the last one in milliseconds. */
const aims = new Map(
  [...page.matchAll(/^\|(.*?)\|.*\|([\d.]+) (ms|s)\|$/gm)].map(
    ([, name = '', amount, unit]) =>
      [name.replaceAll('`', ''), Number(amount) * (unit === 's' ? 1000 : 1)] as const,
  ),
);

describe('the table of benchmarks', () => {
  it('has the aims of the cases that it names one by one', () => {
    const named = benchCases.filter(({ meaning }) => aims.has(meaning));
    assert(named.length >= 5, `only ${named.length} of the cases are found there`);
    for (const { meaning, aimMs } of named) assert.equal(aims.get(meaning), aimMs, meaning);
  });
});
