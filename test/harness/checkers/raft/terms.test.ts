import assert from 'node:assert/strict';
import { Terms } from '../../../../harness/checkers/raft/terms.ts';

describe('terms stored as runs', () => {
  const logs = [[], [1], [2], [1, 1], [1, 2], [2, 2, 3], [1, 1, 2, 2], [1, 2, 3, 4, 5], [1, 3, 3, 3, 4]];
  const indexes = [0, 1, 2, 3, 4, 5, 6, 7, 8];
  const stretches = logs.flatMap((log) =>
    [1, 2, 3].map((first) => ({
      terms: Terms.of(log, first),
      plain: indexes.map((index) => log[index - first]),
    })),
  );
  const expanded = (terms: Terms) => indexes.map((index) => terms.at(index));

  it('are read and sliced like a plain list', () => {
    for (const { terms, plain } of stretches) {
      assert.deepEqual(expanded(terms), plain);
      const inside = plain.map((term, index) => (index >= 2 && index <= 4 ? term : undefined));
      const slice = terms.between(2, 4);
      assert.deepEqual(expanded(slice), inside);
      assert.deepEqual(
        slice.runs,
        Terms.of(
          inside.filter((term) => term !== undefined),
          slice.first,
        ).runs,
      );
    }
  });

  it('are compared like plain lists', () => {
    for (const one of stretches)
      for (const other of stretches) {
        const shared = indexes.filter((index) => one.plain[index] && other.plain[index]);
        const difference = shared.find((index) => one.plain[index] !== other.plain[index]);
        assert.equal(one.terms.firstDifference(other.terms), difference);
        const agreed = shared.filter((index) => index < (difference ?? Infinity));
        const common = one.plain.map((term, index) => (agreed.includes(index) ? term : undefined));
        assert.deepEqual(expanded(one.terms.common(other.terms)), common);
      }
  });
});
