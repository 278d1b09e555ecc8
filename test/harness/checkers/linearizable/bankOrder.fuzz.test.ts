import assert from 'node:assert/strict';
import { findsBankOrder } from '../../../../harness/checkers/linearizable/bankOrder.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { bank, transferOf, type BankState } from '../../../../harness/specs/bank.ts';
import { agreesOn } from '../fuzz.ts';
import { historiesOf, type Behaviour } from './fast/histories.ts';
import { isAllowed, wholeOf } from './fast/orders.ts';

const accounts = ['a', 'b', 'c'];

const banking: Behaviour = {
  spec: bank,
  input: (draw, unique) => {
    if (unique < 2) return { f: 'open', value: { a: 3, b: 3, c: 3 } };
    const from = draw(3);
    const value = { from: accounts[from]!, to: accounts[(from + 1 + draw(2)) % 3]!, amount: 1 + draw(4) };
    return draw(3) === 0 ? { f: 'read', value: null } : { f: 'transfer', value };
  },
  answer: (state, { f, value }) => {
    const balances = state as BankState;
    if (f !== 'transfer') return f === 'read' ? Object.fromEntries(balances) : value;
    const { from, amount } = transferOf(value);
    return amount <= (balances.get(from) ?? 0) && value;
  },
};

describe("the search for a bank's order", () => {
  const seen = { true: 0, false: 0 };
  agreesOn(
    'small histories, which it can search whole',
    historiesOf({ behaviour: banking, operations: 10 }),
    (ops: readonly Op[]) => {
      const history = History.of(ops);
      const isValid = isAllowed(wholeOf(history, bank));
      seen[`${isValid}`]++;
      assert.equal(findsBankOrder(history), isValid, JSON.stringify(ops));
    },
    500,
  );
  it('met valid and invalid histories', () =>
    assert(seen.true > 100 && seen.false > 20, JSON.stringify(seen)));
});
