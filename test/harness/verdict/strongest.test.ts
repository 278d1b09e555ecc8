import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { nodeBudget, unlimited } from '../../../harness/checkers/budget.ts';
import { budgetUsedUp, memoryUsedUp } from '../../../harness/checkers/conclude.ts';
import type { Budget, Checker } from '../../../harness/checkers/checker.ts';
import { findStrongest, type LevelsFound } from '../../../harness/verdict/strongest.ts';
import { historyOf } from '../../../harness/history/eventInput.ts';
import { implies, strongest } from '../../../harness/verdict/levels.ts';
import { guarantees, type Guarantee } from '../../../harness/contract/guarantee.ts';
import { unknownVerdict, type Validity, type Verdict } from '../../../harness/contract/verdict.ts';

const read = { process: 0, f: 'read' };
const history = historyOf([
  { ...read, type: 'invoke' },
  { ...read, type: 'ok' },
]);

/** A checker that returns `valid` after spending `cost` nodes, or `unknown` if the budget runs out. */
const checkerThat = (name: string, valid: Validity, cost: number, ran: string[]): Checker => ({
  name,
  meaning: '',
  evidence: ['success'],
  check: (_, budget: Budget): Verdict => {
    ran.push(name);
    const isWithin = Array.from({ length: cost }).every(() => budget.spend(1));
    return { valid: isWithin ? valid : 'unknown', anomalies: [], stats: {} };
  },
});

function find(
  results: Partial<Record<Guarantee, Validity>>,
  { budget = unlimited, costs = {}, known = {} }: Given = {},
): LevelsFound & { readonly ran: readonly string[] } {
  const ran: string[] = [];
  const found = findStrongest({
    history,
    checkerOf: (level) => {
      const valid = results[level];
      return valid === undefined ? null : checkerThat(level, valid, costs[level] ?? 1, ran);
    },
    budget,
    known: new Map(
      Object.entries(known).map(([level, valid]) => [
        level as Guarantee,
        { valid, anomalies: [], stats: {} },
      ]),
    ),
  });
  return { ...found, ran };
}

interface Given {
  readonly budget?: Budget;
  readonly costs?: Partial<Record<Guarantee, number>>;
  readonly known?: Partial<Record<Guarantee, Validity>>;
}

describe('the strongest level that held', () => {
  it('needs one checker when the strongest level holds', () => {
    const { held, strongestHeld, impliedBy, ran } = find({ linearizable: true, sequential: true, cc: true });
    assert.deepEqual(ran, ['linearizable']);
    assert.deepEqual(held, ['linearizable', 'sequential', 'cc']);
    assert.deepEqual(strongestHeld, ['linearizable']);
    assert.deepEqual(impliedBy.get('sequential'), 'linearizable');
  });

  it('refutes every level that implies a violated one, without running its checker', () => {
    const { violated, strongestHeld, ran } = find({
      linearizable: false,
      'monotonic-reads': false,
      'monotonic-writes': true,
      pram: true,
      ccv: true,
      sequential: true,
    });
    assert(violated.includes('sequential') && violated.includes('pram'));
    assert(!ran.includes('sequential') && !ran.includes('pram'));
    assert(strongestHeld.includes('monotonic-writes'));
  });

  it('reuses known verdicts', () => {
    const { ran, strongestHeld } = find(
      { linearizable: true, sequential: true, ccv: true },
      { known: { linearizable: false, sequential: true } },
    );
    assert.deepEqual([ran, strongestHeld], [[], ['sequential']]);
  });

  it('does not let one level starve the others of budget', () => {
    const costs = { linearizable: 1_000_000, sequential: 1_000_000 };
    const results = { linearizable: true, 'monotonic-reads': true, ccv: true, sequential: true } as const;
    const { undecided, strongestHeld } = find(results, { budget: nodeBudget(1_000), costs });
    assert.deepEqual(undecided, ['linearizable', 'sequential']);
    assert.deepEqual(strongestHeld, ['ccv']);
  });

  it('retries an unknown level with the remaining budget', () => {
    const { strongestHeld, ran } = find(
      { linearizable: true, 'monotonic-reads': true, ccv: true, sequential: 'unknown' },
      { budget: nodeBudget(1_000), costs: { linearizable: 300 } },
    );
    assert.deepEqual(strongestHeld, ['linearizable']);
    assert.deepEqual(ran.filter((name) => name === 'linearizable').length, 2);
  });

  it('keeps the reason of an attempt that hit the memory limit, although its retry runs out of budget', () => {
    const check: Checker['check'] = (_history, budget) => {
      budget.spend(101);
      return unknownVerdict(budgetUsedUp);
    };
    const { verdicts } = findStrongest({
      history,
      checkerOf: (name) =>
        name === 'linearizable' ? { name, meaning: '', evidence: ['success'], check } : null,
      budget: nodeBudget(100),
      known: new Map([['linearizable', unknownVerdict(memoryUsedUp)]]),
    });
    assert.equal(verdicts.get('linearizable')?.reason, memoryUsedUp.text);
  });

  it('stops when the budget runs out', () => {
    const { undecided, ran } = find({ linearizable: true }, { budget: { spend: () => false } });
    assert.deepEqual([undecided, ran], [['linearizable'], []]);
  });

  it('is empty if no level applies', () => {
    const { held, violated, undecided, strongestHeld } = find({});
    assert.deepEqual([held, violated, undecided, strongestHeld], [[], [], [], []]);
  });

  /** Results that are consistent with the lattice: a level is violated if one that it implies is. */
  const results = fc
    .array(fc.tuple(fc.constantFrom(...guarantees), fc.constantFrom<Validity>(true, false, 'unknown')), {
      maxLength: 19,
    })
    .map((pairs) => {
      const drawn = new Map(pairs);
      const truth = (level: Guarantee): boolean =>
        ![...drawn].some(([weaker, valid]) => valid === false && implies(level, weaker));
      return new Map([...drawn].map(([level, valid]) => [level, valid === 'unknown' ? valid : truth(level)]));
    });

  it('agrees with running every checker', async () => {
    await fc.assert(
      fc.property(results, (given) => {
        const { held, violated, undecided, strongestHeld } = find(Object.fromEntries(given));
        for (const [level, valid] of given) {
          const list = valid === true ? held : violated;
          if (valid !== 'unknown') assert(list.includes(level), `${level} is ${valid}`);
        }
        assert.deepEqual([...held, ...violated, ...undecided].sort(), [...given.keys()].sort());
        assert.deepEqual(strongestHeld, strongest(held));
      }),
      { seed: 7, numRuns: 1_000 },
    );
  });
});
