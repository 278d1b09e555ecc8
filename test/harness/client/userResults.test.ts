import assert from 'node:assert/strict';
import { isConnectionRefused, resultOfOperation } from '../../../harness/client/userResults.ts';
import { NotApplied, Rejected } from '../../../harness/contract/definiteErrors.ts';

describe("the result of a user's cas", () => {
  it('is a refusal if its flag is false', () => {
    for (const result of [false, { swapped: false }, { ok: true, succeeded: false }, { '[applied]': false }])
      assert.throws(() => resultOfOperation('cas', result), Rejected);
  });

  it('leaves the outcome unknown if it may mean a failure', () => {
    const conflict = new Response(null, { status: 409 });
    for (const result of [
      0,
      { success: false },
      { rowCount: 0 },
      { swapped: false, error: 'timeout' },
      conflict,
    ])
      assert.throws(() => resultOfOperation('cas', result), /TypeError: .*return true or false/);
  });

  it('may be any other object of a driver', () => {
    const cyclic: Record<string, unknown> = { rowCount: 1, rowAsArray: false, id: 1n, errors: [], Err: 'OK' };
    cyclic['self'] = cyclic;
    for (const result of [undefined, null, 1, 'OK', { swapped: true }, new Map(), new Response(), cyclic])
      assert.equal(resultOfOperation('cas', result), null);
  });
});

describe("a refused connection in a user's operation", () => {
  it('is known by its code, in any words', () => {
    const cause = Object.assign(new Error('sin conexión'), { code: 'ECONNREFUSED' });
    assert(isConnectionRefused(cause));
    assert(isConnectionRefused(new Error('failed', { cause })));
  });

  it("is known by a quotation of the system, but not by a node's own sentence", () => {
    const quotations = ['connection refused', 'connect ECONNREFUSED ::1:80', 'n2: Connection refused (111)'];
    const texts = [...quotations, 'Connection refused by a standby', 'timeout'];
    assert.deepEqual(
      texts.filter((text) => isConnectionRefused(new NotApplied(text))),
      quotations,
    );
  });
});
