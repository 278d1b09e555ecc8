import assert from 'node:assert/strict';
import { foundAnotherValue } from '../../../harness/contract/operationError.ts';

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
