import assert from 'node:assert/strict';
import { foundAnotherValue, wasRefused } from '../../../harness/contract/operationError.ts';

describe("a database's failed compare-and-set", () => {
  const cas = {
    index: 1,
    timeNs: 0,
    process: 0,
    type: 'fail',
    f: 'cas',
    key: 'k2',
    value: [null, 1],
  } as const;

  it('found another value only if the key did not hold the expected one', () => {
    assert.equal(foundAnotherValue({ ...cas, error: 'k2 does not hold null' }), true);
    assert.equal(foundAnotherValue({ ...cas, error: 'etcdserver: no leader' }), false);
  });
});

describe('a rejected decrement', () => {
  const isRefused = (value: number, error: string): boolean =>
    wasRefused({ index: 1, timeNs: 1, process: 0, type: 'fail', f: 'add', value, error });

  it('is a refusal only if the counter may not go down', () => {
    assert.ok(isRefused(-2, '400 a g-counter cannot be decremented'));
    assert.ok(isRefused(-2, '409 not enough left'));
    assert.ok(!isRefused(-2, '400 bad request'));
    assert.ok(!isRefused(2, '409 conflict'));
  });
});
