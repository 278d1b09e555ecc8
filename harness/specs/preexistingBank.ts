/**
 * A bank that predates the history, as in Jepsen's tests: its accounts are never opened, and their initial balances
 * are unknown. The first read determines them. That read may return any balances that are consistent with the earlier
 * transfers, and all later operations must be consistent with it.
 */
import { mayBeLess, plus } from './amounts.ts';
import { bank, balancesOf, nameOfBalances, overdraftBank, transferOf, type BankState } from './bank.ts';
import { describeOperation } from './describe.ts';
import { type Input, type Output, type SequentialSpec, isRejection } from './spec.ts';
import { byText } from '../base/byText.ts';

export interface PreexistingBankState {
  /** The balances, known from the first read on. */
  readonly known?: BankState;
  /** Before the first read, the net amount transferred into each account. */
  readonly moved: BankState;
  /** Before the first read, exclusive upper bounds on the initial balances, derived from rejected transfers. */
  readonly less: BankState;
  /**
   * Before the first read, lower bounds on the initial balances, derived from transfers that succeeded without
   * overdraft.
   */
  readonly least: BankState;
}

const noBalances: BankState = new Map();
const nothingMoved: PreexistingBankState = { moved: noBalances, less: noBalances, least: noBalances };

const balanceOf = (balances: BankState, account: string): number => balances.get(account) ?? 0;

function moved(state: PreexistingBankState, { value }: Input): PreexistingBankState {
  const { from, to, amount } = transferOf(value);
  const after = new Map(state.moved).set(from, plus(balanceOf(state.moved, from), -amount));
  return { ...state, moved: after.set(to, plus(balanceOf(after, to), amount)) };
}

/** Records that the source account could cover a transfer. Does not apply the transfer. */
function paid(state: PreexistingBankState, { value }: Input): PreexistingBankState {
  const { from, amount } = transferOf(value);
  const bound = Math.max(plus(amount, -balanceOf(state.moved, from)), balanceOf(state.least, from));
  return amount <= 0 || bound <= 0 ? state : { ...state, least: new Map(state.least).set(from, bound) };
}

function rejected(state: PreexistingBankState, { value }: Input): PreexistingBankState {
  const { from, amount } = transferOf(value);
  const bound = plus(amount, -balanceOf(state.moved, from));
  const least = Math.min(bound, state.less.get(from) ?? Infinity);
  return { ...state, less: new Map(state.less).set(from, least) };
}

/** Returns the state if some initial balances satisfy all bounds, and otherwise `inconsistent`. */
function ifFeasible(
  state: PreexistingBankState,
  mayOverdraw: boolean,
): PreexistingBankState | 'inconsistent' {
  const { less, least } = state;
  const fits =
    mayOverdraw || [...less].every(([account, bound]) => mayBeLess(balanceOf(least, account), bound));
  return fits ? state : 'inconsistent';
}

function afterFirstRead(
  { moved, less, least }: PreexistingBankState,
  known: BankState,
  mayOverdraw: boolean,
): PreexistingBankState | 'inconsistent' {
  const accounts = new Set([...known.keys(), ...moved.keys(), ...less.keys()]);
  const fits = [...accounts].every((account) => {
    const initial = plus(balanceOf(known, account), -balanceOf(moved, account));
    const isEnough =
      mayOverdraw || mayBeLess(balanceOf(least, account), initial) || initial === balanceOf(least, account);
    return isEnough && mayBeLess(initial, less.get(account) ?? Infinity);
  });
  return fits ? { known, ...nothingMoved } : 'inconsistent';
}

function nameOf({ known, moved, less, least }: PreexistingBankState): string {
  if (known) return nameOfBalances(known);
  const bounds = (of: BankState, word: string): string =>
    [...of]
      .sort(byText)
      .map(([account, bound]) => `; account ${account} started ${word} ${bound}`)
      .join('');
  return `unknown initial balances, changed by ${nameOfBalances(moved)}${bounds(less, 'below')}${bounds(least, 'at or above')}`;
}

function preexisting(spec: SequentialSpec<BankState>): SequentialSpec<PreexistingBankState> {
  const mayOverdraw = spec.name === overdraftBank.name;
  const step = (
    state: PreexistingBankState,
    input: Input,
    output: Output,
  ): PreexistingBankState | 'inconsistent' => {
    if (state.known) {
      const known = spec.step(state.known, input, output);
      return known === 'inconsistent' ? known : { known, ...nothingMoved };
    }
    switch (input.f) {
      case 'transfer':
        if (isRejection(output)) return ifFeasible(rejected(state, input), mayOverdraw);
        return ifFeasible(moved(mayOverdraw ? state : paid(state, input), input), mayOverdraw);
      case 'read': {
        if (output === 'unknown') return state;
        const known = balancesOf(output.value);
        const isPossible = mayOverdraw || [...known.values()].every((balance) => balance >= 0);
        return isPossible ? afterFirstRead(state, known, mayOverdraw) : 'inconsistent';
      }
      default:
        throw new TypeError(`a bank with unknown initial balances has no operation '${input.f}'`);
    }
  };
  return {
    name: spec.name,
    meaning: spec.meaning,
    operations: spec.operations,
    init: () => nothingMoved,
    step,
    nameOf,
    byKey: spec.byKey,
    observers: spec.observers,
    describe: describeOperation,
  };
}

const preexistingBanks = [bank, overdraftBank].map((spec) => ({ spec, older: preexisting(spec) }));

/** The variant of a bank spec with unknown initial balances, or undefined if `spec` is not a bank. */
export function preexistingBankOf(spec: SequentialSpec): SequentialSpec<PreexistingBankState> | undefined {
  return preexistingBanks.find((one) => one.spec.step === spec.step)?.older;
}
