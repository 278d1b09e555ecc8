/** The checks that a claim entails for bank, counter, inventory, queue and kafka, on small histories. */
import assert from 'node:assert/strict';
import type { Json } from '../../harness/base/json.ts';
import { nodeBudget } from '../../harness/checkers/budget.ts';
import { summary } from '../../harness/cli/summary.ts';
import type { Claim } from '../../harness/contract/claim.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { Results } from '../../harness/contract/results.ts';
import { schemaProblems } from '../../harness/contract/schemas/validate.ts';
import type { Workload } from '../../harness/generator/workload.ts';
import { History } from '../../harness/history/columns/history.ts';
import { claimPlan } from '../../harness/results/claimPlan.ts';
import { runChecks } from '../../harness/verdict/runChecks.ts';
import { bank } from '../../workloads/bank.ts';
import { counter } from '../../workloads/counter.ts';
import { inventory } from '../../workloads/inventory.ts';
import { kafka } from '../../workloads/kafka.ts';
import { queue } from '../../workloads/queue.ts';
import { defaultConfig } from '../harness/run/defaultConfig.ts';
import { described } from '../harness/run/described.ts';
import { checkRun } from '../harness/results/checkedRun.ts';

type Step = readonly [f: string, value: Json, result?: Json, type?: Op['type'], refusal?: Op['refusal']];

/** One operation after another, at one node. A result defaults to the operation's value. */
function opsOf(steps: readonly Step[], key?: string): Op[] {
  return steps.flatMap(([f, value, result = value, type = 'ok', refusal], process): Op[] => {
    const shared = { process, f, node: 'n1', ...(key !== undefined && { key }) } as const;
    return [
      { ...shared, index: 2 * process, timeNs: 2 * process, type: 'invoke', value },
      {
        ...shared,
        index: 2 * process + 1,
        timeNs: 2 * process + 1,
        type,
        value: result,
        ...(refusal && { refusal }),
      },
    ];
  });
}

/** The names of the checkers that find a violation. */
function violated(workload: Workload, claim: Guarantee | Partial<Claim>, steps: readonly Step[]): string[] {
  const given = typeof claim === 'string' ? { guarantees: [claim] } : claim;
  const plan = claimPlan(workload, { guarantees: [], because: '', ...given }, null);
  const history = History.of(opsOf(steps, workload === bank ? undefined : 'k'));
  const { checkers } = runChecks(history, plan, { budget: nodeBudget(1e6), strongest: 'never' });
  return [...checkers].flatMap(([name, { valid }]) => (valid === false ? [name] : []));
}

const open: Step = ['open', { a: 20, b: 20 }];
const transfer = (amount: number, type: Op['type'] = 'ok', from = 'a', to = 'b'): Step => {
  const value = { from, to, amount };
  return ['transfer', value, value, type];
};
const balances = (a: number, b: number): Step => ['read', null, { a, b }];

describe('a bank', () => {
  it('may show an old snapshot under snapshot isolation, but not under a real-time level', () => {
    const steps = [open, transfer(5), balances(20, 20)];
    assert.deepEqual(violated(bank, 'serializable', steps), []);
    assert.deepEqual(violated(bank, 'strong-snapshot-isolation', steps), ['bank']);
    assert.deepEqual(violated(bank, 'strict-serializable', steps), ['bank', 'follows-spec']);
  });

  it('may not apply a transfer backwards, or one that failed, even under snapshot isolation', () => {
    for (const steps of [
      [open, transfer(5), balances(25, 15)],
      [open, transfer(5, 'fail'), balances(15, 25)],
    ])
      assert.deepEqual(violated(bank, 'snapshot-isolation', steps), ['snapshot-isolation']);
  });

  it('applies a transfer of unknown outcome entirely or not at all', () => {
    const after = (read: Step): string[] =>
      violated(bank, 'strict-serializable', [open, transfer(5, 'info'), read]);
    assert.deepEqual(after(balances(15, 25)), []);
    assert.deepEqual(after(balances(20, 20)), []);
    assert.deepEqual(after(balances(17, 23)), ['follows-spec']);
  });

  it('may be reset by an opening of unknown outcome', () => {
    const late: Step = ['open', open[1], open[1], 'info'];
    assert.deepEqual(violated(bank, 'strict-serializable', [late, open, transfer(5), balances(20, 20)]), []);
  });
});

describe('an inventory', () => {
  const restock: Step = ['restock', 44];
  const stock = (units: number): Step => ['read', null, units];

  it('never has more than was supplied', () => {
    assert.deepEqual(violated(inventory, 'never-oversold', [restock, stock(1044)]), ['stock-bounds']);
  });

  it('keeps a restock if it claims to lose no writes', () => {
    assert.deepEqual(violated(inventory, 'never-oversold', [restock, stock(0)]), []);
    assert.deepEqual(violated(inventory, 'no-lost-writes', [restock, stock(0)]), ['restocks-kept']);
  });

  it('may overwrite a sale, unless nodes show their own updates', () => {
    const steps: Step[] = [restock, ['sell', 2], ['sell', 3], stock(41)];
    const guarantees = ['convergence', 'no-lost-writes'] as const;
    assert.deepEqual(violated(inventory, { guarantees }, steps), []);
    assert.deepEqual(violated(inventory, { guarantees, showsOwn: true }, steps), ['stock-bounds']);
  });

  it('may refuse a sale that it could make, unless it is linearizable', () => {
    const steps: Step[] = [restock, ['sell', 2, false, 'ok', 'unmet'], stock(44)];
    assert.deepEqual(violated(inventory, 'never-oversold', steps), []);
    assert.deepEqual(violated(inventory, 'linearizable', steps), ['follows-spec']);
  });
});

describe('a queue', () => {
  it('may be falsely empty, unless it is linearizable', () => {
    const steps: Step[] = [
      ['enqueue', 1],
      ['dequeue', null, null],
      ['dequeue', null, 1],
    ];
    assert.deepEqual(violated(queue, 'no-lost-writes', steps), []);
    assert.deepEqual(violated(queue, 'linearizable', steps), ['follows-spec']);
  });
});

describe('a committed offset', () => {
  const sends = [10, 11, 12, 13].map((offset): Step => ['send', offset, offset]);
  const isAccepted = (offset: Json, ...commits: Step[]): boolean =>
    violated(kafka, 'no-lost-writes', [...sends, ...commits, ['committed', null, offset]]).length === 0;

  it('may be one that was committed, the next, or one that skips no message', () => {
    for (const offset of [11, 12, null, -1, 0, 10])
      assert.ok(isAccepted(offset, ['commit', 11]), `${offset}`);
    assert.ok(isAccepted(13, ['commit', 13, 13, 'info']));
  });

  it('may not be any other', () => {
    assert.ok(!isAccepted(11));
    assert.ok(!isAccepted(13, ['commit', 11]));
    assert.ok(!isAccepted(13, ['commit', 13, 13, 'fail']));
  });
});

describe('a search that gives up', () => {
  function resultsOf(steps: readonly Step[]): Results {
    return checkRun(
      described({
        history: opsOf(steps),
        config: { ...defaultConfig, workload: 'bank', faults: [] },
        claim: { guarantees: ['strict-serializable'], because: '' },
        workload: bank,
        budget: nodeBudget(1e7),
        faults: {},
      }),
    );
  }

  // The read is wrong, but only a search of all subsets of these transfers can show it.
  const opening = { a: 2 ** 30, b: 2 ** 30 };
  const unknown = Array.from({ length: 24 }, (_, at) => transfer(2 ** (at + 1), 'info'));
  const start: Step[] = [['open', opening], transfer(1), transfer(1), transfer(2)];
  const hard = resultsOf([...start, ...unknown, balances(opening.a - 1001, opening.b + 1001)]);
  const easy = resultsOf([...start, balances(opening.a - 4, opening.b + 4)]);

  it('leaves the verdict unknown', () => {
    assert.deepEqual([hard.valid, easy.valid], ['unknown', true]);
    assert.match(hard.reasons.join(), /follows-spec: the search gave up/);
    assert.deepEqual(schemaProblems('results', JSON.parse(JSON.stringify(hard))), []);
    assert.doesNotMatch(summary(hard), /held: .*follows-spec/);
  });

  it('is not needed to find which of many open transfers took effect', () => {
    const open = Array.from({ length: 24 }, (_, at) => transfer(at + 1, 'info'));
    const results = resultsOf([...start, ...open, balances(opening.a - 4 - 57, opening.b + 4 + 57)]);
    assert.equal(results.valid, true, results.reasons.join());
  });
});

describe('a replicated counter', () => {
  const after = (read: number, showsOwn: true | 'eventually'): string[] =>
    violated(counter, { guarantees: ['convergence'], showsOwn }, [
      ['add', 3],
      ['read', null, read],
      ['read', null, 3],
    ]);

  it('may miss its own increment only if it claims to show it eventually', () => {
    assert.deepEqual([after(0, true), after(0, 'eventually')], [['replica-counter-bounds'], []]);
  });

  it('never counts more than was attempted', () => {
    assert.deepEqual(after(4, 'eventually'), ['replica-counter-bounds']);
  });
});
