import assert from 'node:assert/strict';
import { describeOperation } from '../../../harness/checkers/describe.ts';
import type { Json } from '../../../harness/base/json.ts';

function described(f: string, value: Json, key: string): string {
  return describeOperation({
    invocation: { index: 0, timeNs: 0, type: 'invoke', process: 1, f, value, key },
  });
}

describe('describeOperation', () => {
  it('omits the key of a sale that already names its product', () => {
    const sale = { producto_id: 'p1', cantidad: 2, region: 'EU' };
    assert.match(described('sell', sale, 'p1'), /^sell 2 of p1 in EU by process 1/);
    assert.match(described('sell', sale, 'p2'), /^sell 2 of p1 in EU on p2 by/);
  });

  it('includes the key even if a value has the same name', () => {
    assert.match(described('cas', ['x', 'y'], 'x'), /^cas .* on x by/);
    assert.match(described('write', { owner: 'x' }, 'x'), /^write .* on x by/);
    assert.match(described('write', 'x', 'x'), /^write x on x by/);
    assert.match(described('read', null, 'x'), /^read of x by/);
  });
});
