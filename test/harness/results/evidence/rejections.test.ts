/** A bank with a user's own operations, one of which is always rejected. */
import assert from 'node:assert/strict';
import type { Results } from '../../../../harness/contract/results.ts';
import { checkersOf, withCheckers } from '../../../../harness/targets/custom/checkers.ts';
import type { CustomTest, Random } from '../../../../harness/targets/custom/defineTest.ts';
import { claimOf, customWorkload } from '../../../../harness/targets/custom/workload.ts';
import { resultsOfRun, runOn, type Serve } from './uselessSystems.ts';

const opening = 10;
const amounts: Readonly<Record<string, number>> = { deposit: 2, withdraw: -1, overdraw: -1_000_000 };

const spec = {
  init: opening,
  observers: ['balance'],
  step(balance: number, { f }: { f: string }, output: { value: unknown } | 'unknown'): unknown {
    if (f === 'balance') return output === 'unknown' || output.value === balance ? balance : 'inconsistent';
    return balance + amounts[f]! < 0 ? 'inconsistent' : balance + amounts[f]!;
  },
};
const checkers = { 'finds-nothing': () => [] };

/** `failing` says how the bank answers some operations, whatever the balance. */
function resultsOf(
  kinds: readonly string[],
  checks: object,
  failing: Readonly<Record<string, 'refused' | 'error'>> = {},
): Results {
  const test = {
    operations: Object.fromEntries(kinds.map((f) => [f, () => null])),
    generate(random: Random) {
      const f = random.pick(kinds);
      return { f, value: amounts[f] ?? null };
    },
    ...checks,
  } as unknown as CustomTest;
  const balances = new Map<string, number>();
  const serve: Serve = (action) => {
    assert(action.kind === 'call');
    const { f, key } = action;
    const balance = balances.get(key) ?? opening;
    if (f === 'balance') return { result: balance };
    if (f in failing || balance + amounts[f]! < 0) return failing[f] ?? 'refused';
    balances.set(key, balance + amounts[f]!);
    return { result: null };
  };
  const own = customWorkload(test, 'bank');
  const [workload, claim] = [withCheckers(own, checkersOf(test)), claimOf(test, own)];
  return resultsOfRun(
    runOn(() => serve, workload, claim),
    workload,
    claim,
  );
}

const lacking = ({ gaps }: Results): readonly string[] => gaps.flatMap(({ operations = [] }) => operations);

describe('an operation that is always rejected', () => {
  for (const [what, checks] of [
    ['a spec', { spec }],
    ['checkers', { checkers }],
  ] as const) {
    it(`lets a test with ${what} pass, and is named`, () => {
      const { valid, warnings } = resultsOf(['deposit', 'overdraw', 'balance'], checks);
      assert.equal(valid, true);
      assert.deepEqual(warnings, ['no overdraw succeeded, so only its rejection was tested']);
    });

    it(`leaves a test with ${what} unknown if it is the only update, and should have succeeded`, () => {
      const results = resultsOf(['withdraw', 'balance'], checks, { withdraw: 'refused' });
      assert.deepEqual([results.valid, lacking(results)], ['unknown', ['withdraw']]);
    });

    it(`is not one that only fails, in a test with ${what}`, () => {
      const results = resultsOf(['deposit', 'overdraw', 'balance'], checks, { overdraw: 'error' });
      assert.deepEqual([results.valid, lacking(results)], ['unknown', ['overdraw']]);
    });
  }

  it('is not excused by other updates if the spec allows it', () => {
    const results = resultsOf(
      ['deposit', 'withdraw', 'overdraw', 'balance'],
      { spec },
      { withdraw: 'refused' },
    );
    assert.deepEqual(lacking(results), ['withdraw']);
  });

  it('may be so from some point on, as when the money has run out', () => {
    assert.equal(resultsOf(['withdraw', 'balance'], { spec: { ...spec, byKey: false } }).valid, true);
  });
});
