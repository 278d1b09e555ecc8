/** The cost of each level in search nodes, which is the same on every machine. */
import assert from 'node:assert/strict';
import { withCorruptedRead } from '../../../harness/selfbench/checkers/corruptRead.ts';
import { idHistory } from '../../../harness/selfbench/checkers/idHistory.ts';
import { registerHistory } from '../../../harness/selfbench/checkers/registerHistory.ts';
import { untimedTransactions } from '../../../harness/selfbench/checkers/untimedTransactions.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { check } from '../../../harness/check/library.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';

/** The nodes that it takes to prove a level. */
function cost({ events }: History, spec: string, guarantee: Guarantee): number {
  let nodes = 0;
  const budget = { spend: (count: number) => (nodes += count) < 100_000_000 };
  assert.equal(check(new History(events), { spec, guarantee, budget }).valid, true, guarantee);
  return nodes;
}

describe('the cost of a level', () => {
  it('is at most a few times that of a stronger one that holds, for transactions', () => {
    const history = untimedTransactions(1500, 1);
    const stronger = cost(history, 'rw-register', 'strong-session-serializable');
    for (const level of ['serializable', 'snapshot-isolation'] as const)
      assert(cost(history, 'rw-register', level) < 5 * stronger, level);
  });

  it('equals that of linearizability on a long linearizable history, and violations are still found', () => {
    const history = registerHistory({ operations: 600, clients: 10, keys: 10, seed: 1 });
    for (const guarantee of ['sequential', 'cm', 'pram'] as const) {
      assert.equal(cost(history, 'register', guarantee), cost(history, 'register', 'linearizable'));
      const { checkers } = check(withCorruptedRead(history), { spec: 'register', guarantee });
      assert.equal(checkers[guarantee]?.valid, false);
    }
  });

  it('is linear for unique ids, and a repeated id is found', () => {
    const history = idHistory({ operations: 2000, clients: 10, seed: 1 });
    assert(cost(history, 'unique-ids', 'linearizable') <= 2 * 2000);
    const repeated = [...history.ops()].map((op) => (op.value === 'id-1500' ? { ...op, value: 'id-7' } : op));
    assert.equal(check(repeated, { spec: 'unique-ids' }).checkers['linearizable']?.valid, false);
  });
});
