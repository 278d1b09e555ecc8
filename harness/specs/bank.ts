/**
 * Banks, in which money moves between accounts and the total is conserved. In `bank`, a transfer with insufficient
 * funds returns false. In `overdraft-bank`, balances may go negative. A bank may still reject any transfer by
 * reporting a failure.
 */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
import { mayBeLess, plus, sameAmount } from './amounts.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import { type Output, type SequentialSpec, isRejection } from './spec.ts';

/** The balance of each account. */
export type BankState = ReadonlyMap<string, number>;

interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

export function transferOf(value: Json): Transfer {
  const { from, to, amount } = fieldsOf(value);
  if (!isName(from) || !isName(to) || typeof amount !== 'number')
    throw new TypeError(
      `a transfer must be an object such as {"from": "a", "to": "b", "amount": 5}, not ${JSON.stringify(value)}`,
    );
  return { from: String(from), to: String(to), amount };
}

const isName = (value: Json | undefined): value is string | number =>
  typeof value === 'string' || typeof value === 'number';

/** Parses balances, given by account name or as a list in account order. A null balance is 0. */
export function balancesOf(value: Json): BankState {
  const isList = Array.isArray(value);
  if (value !== null && !isObject(value) && !isList)
    throw new TypeError(
      `balances must be an object such as {"a": 10, "b": 0} or a list of numbers, not ${JSON.stringify(value)}`,
    );
  return new Map(
    Object.entries(isList ? (value as readonly Json[]) : fieldsOf(value)).map(([account, balance]) => {
      if (balance !== null && typeof balance !== 'number')
        throw new TypeError(`a balance must be a number, not ${JSON.stringify(balance)}`);
      return [account, balance ?? 0];
    }),
  );
}

/** Whether an account can pay an amount. */
export type CanPay = (balance: number, amount: number) => boolean;

const withinBalance: CanPay = (balance, amount) => amount <= Math.max(0, balance);
const onCredit: CanPay = () => true;

function transfer(state: BankState, value: Json, output: Output, canPay: CanPay): BankState | 'inconsistent' {
  const { from, to, amount } = transferOf(value);
  const balance = state.get(from) ?? 0;
  if (isRejection(output)) return mayBeLess(balance, amount) ? state : 'inconsistent';
  if (!canPay(balance, amount)) return 'inconsistent';
  const after = new Map(state).set(from, plus(balance, -amount));
  return after.set(to, plus(after.get(to) ?? 0, amount));
}

/** Omits zero balances, so that an empty account equals an absent one. */
export const nameOfBalances = (state: BankState): string =>
  nameOfValue(Object.fromEntries([...state].filter(([, balance]) => balance !== 0)));

function sameBalances(seen: BankState, held: BankState): boolean {
  const isSame = ([account, balance]: readonly [string, number]): boolean =>
    sameAmount(balance, held.get(account) ?? 0);
  return (
    [...seen].every(isSame) && [...held].every(([account, balance]) => balance === 0 || seen.has(account))
  );
}

const isOverdrawn = (state: BankState): boolean => [...state.values()].some((balance) => balance < 0);

const stepOf =
  (canPay: CanPay): SequentialSpec<BankState>['step'] =>
  (state, { f, value }, output) => {
    switch (f) {
      case 'open':
        return new Map([...state, ...balancesOf(value)]);
      case 'transfer':
        return transfer(state, value, output, canPay);
      case 'read':
        return output === 'unknown' || sameBalances(balancesOf(output.value), state) ? state : 'inconsistent';
      default:
        throw new TypeError(`a bank has no operation '${f}'`);
    }
  };

const open = {
  f: 'open',
  invoked: 'accounts with their opening balances: {a: 10, b: 10}',
  answered: 'anything',
};
const transferring = {
  f: 'transfer',
  invoked: '{"from": A, "to": B, "amount": N}',
  answered: 'false if funds are insufficient; any other value means success',
};
const read = {
  f: 'read',
  invoked: 'null',
  answered: 'the balances by account, {a: 10, b: 0}, or as a list, [10, 0]',
};

export const bank: SequentialSpec<BankState> = {
  name: 'bank',
  meaning: 'accounts with transfers; balances cannot be negative',
  operations: [open, transferring, read],
  init: (initial = null) => {
    const balances = balancesOf(initial);
    if (isOverdrawn(balances))
      throw new TypeError('balances cannot be negative; use overdraft-bank to allow that');
    return balances;
  },
  step: stepOf(withinBalance),
  nameOf: nameOfBalances,
  byKey: false,
  observers: ['read'],
  describe: describeOperation,
};

export const overdraftBank: SequentialSpec<BankState> = {
  ...bank,
  name: 'overdraft-bank',
  meaning: 'accounts with transfers; balances may be negative',
  init: (initial = null) => balancesOf(initial),
  step: stepOf(onCredit),
};
