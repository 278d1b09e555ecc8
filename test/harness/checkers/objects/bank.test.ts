import assert from 'node:assert/strict';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import { bank } from '../../../../harness/checkers/objects/bank.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Json } from '../../../../harness/base/json.ts';

type Step = readonly [f: string, value: Json, type: 'ok' | 'fail' | 'info', answered?: Json];

/** The validity and the anomaly kinds of a sequential history. */
function outcomeOf(steps: readonly Step[], reads: 'current' | 'past' = 'current'): [unknown, string[]] {
  const events = steps.flatMap(([f, value, type, output = value], at): Op[] => {
    const op = { timeNs: at, process: at, f };
    return [
      { ...op, index: 2 * at, type: 'invoke', value },
      { ...op, index: 2 * at + 1, type, value: output },
    ];
  });
  const { valid, anomalies } = bank({ overdraft: 'forbidden', reads }).check(
    History.of(events),
    nodeBudget(1000),
  );
  return [valid, anomalies.map(({ kind }) => kind)];
}

const noAccounts = { a: null, b: null };
const open = (type: Step[2]): Step => ['open', { a: 5, b: 5 }, type];
const read = (balances: Json): Step => ['read', null, 'ok', balances];

describe('opened accounts', () => {
  it('determine the expected total', () => {
    assert.deepEqual(outcomeOf([open('ok'), read({ a: 4, b: 6 })]), [true, []]);
    assert.deepEqual(outcomeOf([open('info'), read({ a: 4, b: 5 })]), [false, ['wrong-total']]);
    assert.deepEqual(outcomeOf([open('ok'), open('ok'), read({ a: 11, b: -1 })]), [
      false,
      ['negative-balance'],
    ]);
  });

  it('may be missing until the opening is acknowledged, but not afterwards', () => {
    assert.deepEqual(outcomeOf([open('info'), read(noAccounts), open('ok'), read({ a: 5, b: 5 })]), [
      true,
      [],
    ]);
    assert.deepEqual(outcomeOf([read({}), read({ a: 0 }), open('ok'), read({ a: 5, b: 5 })]), [true, []]);
    assert.deepEqual(outcomeOf([read({}), open('ok'), read({})]), [false, ['wrong-total']]);
    assert.deepEqual(outcomeOf([read({ a: 1, b: -1 }), open('ok'), read({ a: 5, b: 5 })])[0], false);
    assert.deepEqual(outcomeOf([open('fail'), read(noAccounts)]), [true, []]);
    assert.deepEqual(outcomeOf([read(noAccounts), open('ok'), read(noAccounts)]), [
      false,
      ['nil-balance', 'nil-balance'],
    ]);
  });

  it('may all be missing from an old snapshot, but not just some of them', () => {
    assert.deepEqual(outcomeOf([open('ok'), read(noAccounts), read({ a: 4, b: 6 })], 'past'), [true, []]);
    assert.deepEqual(outcomeOf([open('ok'), read({ a: 5, b: null })], 'past'), [false, ['nil-balance']]);
  });

  it('do not exist if every attempt to open them failed', () => {
    assert.equal(outcomeOf([open('fail'), read({ a: 5, b: 5 })])[0], false);
  });
});
