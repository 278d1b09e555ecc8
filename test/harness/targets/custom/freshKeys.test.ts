import assert from 'node:assert/strict';
import { withFreshKeys } from '../../../../harness/targets/custom/freshKeys.ts';

/** What the system receives, and what the workload gets back if the system responds with `response`. */
async function exchange(action: { kind: string }, response: unknown): Promise<readonly unknown[]> {
  let received: unknown;
  const operation = (_: unknown, given: object): Promise<unknown> => (
    (received = given),
    Promise.resolve(response)
  );
  const result = await withFreshKeys({ operation }, 'p_').operation(null, action);
  return [received, result];
}

describe('fresh keys', () => {
  it('prefix keys and accounts, but not values', async () => {
    const cas = { kind: 'cas', key: 'k', from: 'a', to: 'b' };
    assert.deepEqual(await exchange(cas, 'p_k'), [{ ...cas, key: 'p_k' }, 'p_k']);
    const transfer = { kind: 'transfer', from: 'a', to: 'b', amount: 1 };
    assert.deepEqual(await exchange(transfer, null), [{ ...transfer, from: 'p_a', to: 'p_b' }, null]);
  });

  it('are removed from results that name them', async () => {
    const balances = { kind: 'balances', accounts: ['a'] };
    assert.deepEqual(await exchange(balances, { p_a: 1 }), [{ ...balances, accounts: ['p_a'] }, { a: 1 }]);
    assert.deepEqual((await exchange(balances, [['p_a', 1]]))[1], [['a', 1]]);
    const txn = { kind: 'txn', txn: [['r', 7, null]] };
    assert.deepEqual(await exchange(txn, [['r', 'p_7', [1]]]), [
      { ...txn, txn: [['r', 'p_7', null]] },
      [['r', 7, [1]]],
    ]);
  });
});
