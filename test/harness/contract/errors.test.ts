/** The error table that nodes and clients share. */
import assert from 'node:assert/strict';
import { errorKind, errorKinds, isDefinite } from '../../../harness/contract/errors.ts';
import { errorResponse } from '../../../harness/contract/wire.ts';

describe('the error table', () => {
  it('has unique codes and names', () => {
    assert.equal(new Set(errorKinds.map(({ code }) => code)).size, errorKinds.length);
    assert.equal(new Set(errorKinds.map(({ name }) => name)).size, errorKinds.length);
  });

  it('treats timeouts, crashes and unknown codes as indefinite', () => {
    const indefinite = errorKinds.filter(({ code }) => !isDefinite(code)).map(({ name }) => name);
    assert.deepEqual(indefinite, ['timeout', 'crash']);
    for (const code of [2, 99, -1, 1000, NaN]) assert.equal(isDefinite(code), false);
  });

  it('gives every indefinite error a 5xx status', () => {
    for (const { name, definite, status } of errorKinds) {
      if (!definite) assert(status >= 500, `${name} travels with ${status}`);
    }
  });

  it('builds responses with the code, the message and any details', () => {
    assert.deepEqual(errorResponse('precondition-failed', 'it was 3', { value: 3 }), {
      status: 409,
      body: { error: 'it was 3', code: 22, value: 3 },
    });
    assert.equal(errorKind('key-does-not-exist').status, 404);
  });
});
