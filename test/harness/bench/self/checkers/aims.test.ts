/** The targets in the manual's table are those that `bench:checkers --help` shows. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { benchCases } from '../../../../../harness/bench/self/checkers/cases.ts';

const page = readFileSync('harness/docs/performance.md', 'utf8');

/** Maps the first column to the last one, in milliseconds. */
const aims = new Map(
  [...page.matchAll(/^\|(.*?)\|.*\|([\d.]+) (ms|s)\|$/gm)].map(
    ([, name = '', amount, unit]) =>
      [name.replaceAll('`', ''), Number(amount) * (unit === 's' ? 1000 : 1)] as const,
  ),
);

describe('the performance table in the manual', () => {
  it('has the same targets as the cases that it names', () => {
    const named = benchCases.filter(({ meaning }) => aims.has(meaning));
    assert(named.length >= 5, `only ${named.length} of the cases are in the table`);
    for (const { meaning, aimMs } of named) assert.equal(aims.get(meaning), aimMs, meaning);
  });
});
