import assert from 'node:assert/strict';
import { describeDifference } from '../../../../harness/checkers/objects/responses.ts';
import { english } from '../../../english.ts';

describe('two values that disagree', () => {
  const many = Array.from({ length: 100 }, (_, at) => at);

  it('are shown whole if they are short', () => {
    assert.deepEqual(english(describeDifference([1, 2], [1])), ['[1,2]', '[1]']);
  });

  it('are described by a missing element if they are long lists', () => {
    const fewer = many.filter((element) => element !== 90);
    assert.deepEqual(english(describeDifference(many, fewer)), [
      '100 elements including 90',
      '99 elements without 90',
    ]);
    assert.deepEqual(english(describeDifference(fewer, many)), [
      '99 elements without 90',
      '100 elements including 90',
    ]);
  });

  it('are described by their first difference if they differ only in order', () => {
    assert.match(
      english(describeDifference(many, many.toReversed())).join(' '),
      /^a value with 0 at \[0\] a value with 99 at \[0\]$/,
    );
  });
});
