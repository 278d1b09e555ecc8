import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import type { DatabaseNode } from '../../../../harness/targets/database/database.ts';
import { NotApplied, Rejected } from '../../../../harness/contract/definiteErrors.ts';
import { operations, type SqlConnection } from '../../../../harness/targets/database/sql.ts';

const node = {} as DatabaseNode;

/** A fake connection that stores values and records its calls. `fails` maps a method to the error that it throws. */
function connection(
  fails: Readonly<Record<string, Error>> = {},
): SqlConnection & { readonly asked: string[] } {
  const held = new Map<string, Json>([['a', 5]]);
  const asked: string[] = [];
  const step = <T>(name: string, result: T): Promise<T> => {
    asked.push(name);
    return fails[name] === undefined ? Promise.resolve(result) : Promise.reject(fails[name]);
  };
  return {
    asked,
    begin: () => step('begin', undefined),
    read: (key) => step('read', held.get(key) ?? null),
    write: (key, value) => step('write', void held.set(key, value)),
    append: (key, element) =>
      step('append', void held.set(key, [...((held.get(key) ?? []) as Json[]), element])),
    commit: () => step('commit', undefined),
    rollback: () => step('rollback', undefined),
    isConflict: ({ message }: Error) => message === 'deadlock',
  };
}

describe('the SQL operations', () => {
  const { txn, transfer, balances } = operations;
  assert(txn && transfer && balances);
  const write = { kind: 'txn', txn: [['w', 'a', 1]] } as const;

  it('return the values that a transaction read', async () => {
    const micros = [
      ['r', 'a', null],
      ['w', 'a', 6],
      ['append', 'l', 1],
      ['r', 'a', null],
      ['r', 'l', null],
      ['r', 'b', null],
    ];
    assert.deepEqual(await txn(connection(), { kind: 'txn', txn: micros }, node), [
      ['r', 'a', 5],
      ['w', 'a', 6],
      ['append', 'l', 1],
      ['r', 'a', 6],
      ['r', 'l', [1]],
      ['r', 'b', null],
    ]);
  });

  it('transfer money only if the balance covers it', async () => {
    const bank = connection();
    await transfer(bank, { kind: 'transfer', from: 'a', to: 'b', amount: 3 }, node);
    const accounts = ['a', 'b'];
    assert.deepEqual(await balances(bank, { kind: 'balances', accounts }, node), { a: 2, b: 3 });
    await assert.rejects(transfer(bank, { kind: 'transfer', from: 'a', to: 'b', amount: 3 }, node), Rejected);
    assert.equal(bank.asked.at(-1), 'rollback');
  });

  it('report a definite failure if nothing was committed', async () => {
    const outcomes = [
      [{ begin: new NotApplied('it is a standby', '10.0.0.2') }, NotApplied],
      [{ write: new Error('connection lost') }, NotApplied],
      [{ write: new Error('deadlock') }, Rejected],
      [{ commit: new Rejected('rolled back') }, Rejected],
    ] as const;
    for (const [fails, kind] of outcomes) await assert.rejects(txn(connection(fails), write, node), kind);
  });

  it('leave the outcome unknown if a commit gets no response', async () => {
    const asked = txn(connection({ commit: new Error('connection lost') }), write, node);
    await assert.rejects(asked, (error) => !('applied' in (error as Error)));
  });
});
