/** What the explanation of a violation costs, counted in the operations that it checks again. */
import assert from 'node:assert/strict';
import { withCorruptedRead, withStaleList } from '../../../harness/selfbench/checkers/corruptRead.ts';
import { listAppendHistory } from '../../../harness/selfbench/checkers/listAppendHistory.ts';
import { registerHistory } from '../../../harness/selfbench/checkers/registerHistory.ts';
import { unlimited } from '../../../harness/checkers/budget.ts';
import type { Checker } from '../../../harness/checkers/checker.ts';
import type { History } from '../../../harness/history/columns/history.ts';
import { specNamed } from '../../../harness/specs/index.ts';
import { checkerOf } from '../../../harness/verdict/levels.ts';
import { withMinimal } from '../../../harness/verdict/minimal.ts';
import { findStrongest } from '../../../harness/verdict/strongest.ts';

/** The minimised verdict, and how many times the history's size was checked for it. */
function explained(history: History, name: string) {
  const spec = specNamed(name) ?? assert.fail(name);
  const checker = checkerOf('strict-serializable', { spec }) ?? assert.fail(name);
  let rows = 0;
  const check: Checker['check'] = (part, budget) => {
    rows += part.operations.length;
    return checker.check(part, budget);
  };
  const found = checker.check(history, unlimited);
  const verdict = withMinimal(history, { ...checker, check }, found, unlimited, {
    observers: spec.observers,
  });
  return { ...verdict, passes: rows / history.operations.length, spec };
}

const staleList = (transactions: number): History =>
  withStaleList(listAppendHistory({ transactions, clients: 10, seed: 1 }));

describe('the cost of an explanation', () => {
  it('is a few passes if the witness needs hundreds of transactions as sources', () => {
    const { anomalies, passes } = explained(staleList(1000), 'list-append');
    assert.ok((anomalies[0]?.minimal?.length ?? 0) > 500);
    assert.ok(passes < 20, `${passes} passes`);
  });

  it('includes no reduction if the sources are too many to report', () => {
    const history = staleList(20_000);
    const { anomalies, heldUntil, passes, spec } = explained(history, 'list-append');
    assert.equal(anomalies[0]?.minimal, undefined);
    assert.equal(heldUntil, (anomalies[0]?.ops.at(-1) ?? 0) - 1);
    assert.ok(passes < 2, `${passes} passes`);
    const levels = findStrongest({
      history,
      checkerOf: (level) => checkerOf(level, { spec }),
      budget: unlimited,
    });
    assert.ok(levels.held.includes('snapshot-isolation') && !levels.verdicts.has('snapshot-isolation'));
  });

  it('is less than one pass for a register whose values repeat', () => {
    const valid = registerHistory({ operations: 2000, clients: 5, keys: 1, values: 5, seed: 1 });
    const { anomalies, passes } = explained(withCorruptedRead(valid), 'cas-register');
    assert.ok(anomalies[0]?.minimal !== undefined);
    assert.ok(passes < 1, `${passes} passes`);
  });
});
