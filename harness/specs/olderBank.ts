/**
 * A bank that predates the history, as in Jepsen's tests: its accounts are never opened, and their initial balances
 * are unknown. The first read determines them. That read may return any balances that are consistent with the earlier
 * transfers, and all later operations must be consistent with it.
 */
import { mayBeLess, plus } from './amounts.ts';
import { bank, balancesOf, nameOfBalances, overdraftBank, transferOf, type BankState } from './bank.ts';
import { describeOperation } from './describe.ts';
import { type Input, type Output, type SequentialSpec, isRefusal } from './spec.ts';

export interface OlderBankState {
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

const nothing: BankState = new Map();
const nothingMoved: OlderBankState = { moved: nothing, less: nothing, least: nothing };

const held = (balances: BankState, account: string): number => balances.get(account) ?? 0;

function moved(state: OlderBankState, { value }: Input): OlderBankState {
  const { from, to, amount } = transferOf(value);
  const after = new Map(state.moved).set(from, plus(held(state.moved, from), -amount));
  return { ...state, moved: after.set(to, plus(held(after, to), amount)) };
}

/** Records that the source account could cover a transfer. Does not apply the transfer. */
function paid(state: OlderBankState, { value }: Input): OlderBankState {
  const { from, amount } = transferOf(value);
  const bound = Math.max(plus(amount, -held(state.moved, from)), held(state.least, from));
  return amount <= 0 || bound <= 0 ? state : { ...state, least: new Map(state.least).set(from, bound) };
}

function refused(state: OlderBankState, { value }: Input): OlderBankState {
  const { from, amount } = transferOf(value);
  const bound = plus(amount, -held(state.moved, from));
  const least = Math.min(bound, state.less.get(from) ?? Infinity);
  return { ...state, less: new Map(state.less).set(from, least) };
}

/** Returns the state if some initial balances satisfy all bounds, and otherwise `inconsistent`. */
function fitting(state: OlderBankState, mayOverdraw: boolean): OlderBankState | 'inconsistent' {
  const { less, least } = state;
  const fits = mayOverdraw || [...less].every(([account, bound]) => mayBeLess(held(least, account), bound));
  return fits ? state : 'inconsistent';
}

function afterFirstRead(
  { moved, less, least }: OlderBankState,
  known: BankState,
  mayOverdraw: boolean,
): OlderBankState | 'inconsistent' {
  const accounts = new Set([...known.keys(), ...moved.keys(), ...less.keys()]);
  const fits = [...accounts].every((account) => {
    const atFirst = plus(held(known, account), -held(moved, account));
    const isEnough =
      mayOverdraw || mayBeLess(held(least, account), atFirst) || atFirst === held(least, account);
    return isEnough && mayBeLess(atFirst, less.get(account) ?? Infinity);
  });
  return fits ? { known, ...nothingMoved } : 'inconsistent';
}

function nameOf({ known, moved, less, least }: OlderBankState): string {
  if (known) return nameOfBalances(known);
  const bounds = (of: BankState, word: string): string =>
    [...of]
      .sort()
      .map(([account, bound]) => `, ${account} initially ${word} ${bound}`)
      .join('');
  return `the unknown initial balances plus ${nameOfBalances(moved)}${bounds(less, 'below')}${bounds(least, 'at least')}`;
}

function older(spec: SequentialSpec<BankState>): SequentialSpec<OlderBankState> {
  const mayOverdraw = spec.name === overdraftBank.name;
  const step = (state: OlderBankState, input: Input, output: Output): OlderBankState | 'inconsistent' => {
    if (state.known) {
      const known = spec.step(state.known, input, output);
      return known === 'inconsistent' ? known : { known, ...nothingMoved };
    }
    switch (input.f) {
      case 'transfer':
        if (isRefusal(output)) return fitting(refused(state, input), mayOverdraw);
        return fitting(moved(mayOverdraw ? state : paid(state, input), input), mayOverdraw);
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

const olderBanks = [bank, overdraftBank].map((spec) => ({ spec, older: older(spec) }));

/** The variant of a bank spec with unknown initial balances, or undefined if `spec` is not a bank. */
export function olderBankOf(spec: SequentialSpec): SequentialSpec<OlderBankState> | undefined {
  return olderBanks.find((one) => one.spec.step === spec.step)?.older;
}
