/** The times in the manual's table meet the targets that `bench:checkers --help` shows. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { benchCases } from '../../../../harness/selfbench/checkers/cases.ts';

const page = readFileSync('harness/docs/measurements.md', 'utf8');

/** Maps the first column to the second one, in milliseconds. */
const times = new Map(
  [...page.matchAll(/^\|([^|]*)\|([\d.]+) (ms|s)\|/gm)].map(
    ([, name = '', amount, unit]) =>
      [name.replaceAll('`', ''), Number(amount) * (unit === 's' ? 1000 : 1)] as const,
  ),
);

describe('the performance table in the manual', () => {
  it('has times within the targets of the cases that it names', () => {
    const named = benchCases.filter(({ meaning }) => times.has(meaning));
    assert(named.length >= 5, `only ${named.length} of the cases are in the table`);
    for (const { meaning, aimMs } of named) assert((times.get(meaning) ?? Infinity) <= aimMs, meaning);
  });
});
