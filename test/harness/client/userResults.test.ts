import assert from 'node:assert/strict';
import { isConnectionRefused } from '../../../harness/client/userResults.ts';
import { NotApplied } from '../../../harness/contract/definiteErrors.ts';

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
