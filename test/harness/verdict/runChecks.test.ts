import assert from 'node:assert/strict';
import { nodeBudget, unlimited } from '../../../harness/checkers/budget.ts';
import type { Checker } from '../../../harness/checkers/checker.ts';
import { runChecks, type Effort, type CheckOutcome } from '../../../harness/verdict/runChecks.ts';
import { historyOf } from '../../../harness/history/eventInput.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import type { Anomaly, Validity, Verdict } from '../../../harness/contract/verdict.ts';

const proof: Anomaly = { kind: 'wrong', ops: [0], explanation: 'the first operation is wrong' };

/** A checker that returns `valid` after spending `cost` nodes, or exhausts a smaller budget and returns unknown. */
const checkerThat = (name: string, valid: Validity, cost: number): Checker => ({
  name,
  meaning: '',
  evidence: ['success'],
  check: (_, budget): Verdict => {
    for (let spent = 0; spent < cost; spent++)
      if (!budget.spend(1)) return { valid: 'unknown', anomalies: [], reason: 'too long', stats: {} };
    return { valid, anomalies: valid === false ? [proof] : [], stats: {} };
  },
});

const endless = 1_000_000;

const read = { process: 0, f: 'read' };
const someHistory = historyOf([
  { ...read, type: 'invoke' },
  { ...read, type: 'ok' },
]);
const vacuous = [
  historyOf([]),
  historyOf([{ ...read, type: 'invoke' }]),
  historyOf([
    { ...read, type: 'invoke' },
    { ...read, type: 'fail' },
  ]),
];

function outcomeOf(
  levels: readonly Guarantee[],
  checkers: readonly Checker[],
  strongest: Effort['strongest'],
  always: readonly Checker[] = [],
  { history = someHistory, budget = nodeBudget(10_000) } = {},
): CheckOutcome {
  const plan = {
    levels,
    checkerOf: (level: Guarantee) => checkers.find(({ name }) => name === level) ?? null,
    whyNot: () => 'nobody can judge that',
    always,
    measures: [],
    observers: [],
  };
  return runChecks(history, plan, { budget, strongest });
}

describe('running a check plan', () => {
  it('proves nothing if no operation succeeded', () => {
    for (const history of vacuous) {
      const checkers = [checkerThat('linearizable', true, 1), checkerThat('ccv', true, 1)];
      const found = outcomeOf(['linearizable'], checkers, 'asked', [checkerThat('other', true, 1)], {
        history,
      });
      assert.equal(found.valid, 'unknown');
      assert.deepEqual(found.levels.held, []);
      assert.match(found.checkers.get('other')?.reason ?? '', /so nothing is proved$/);
    }
    const wrong = checkerThat('linearizable', false, 1);
    assert.equal(outcomeOf(['linearizable'], [wrong], 'never', [], { history: vacuous[1] }).valid, false);
  });

  it('leaves budget for other levels if the search for the requested one does not finish', () => {
    const checkers = [checkerThat('linearizable', true, endless), checkerThat('ccv', true, 100)];
    const { valid, levels } = outcomeOf(['linearizable'], checkers, 'asked');
    assert.equal(valid, 'unknown');
    assert.deepEqual([levels.strongestHeld, levels.undecided], [['ccv'], ['linearizable']]);
  });

  it('divides the budget among the requested levels', () => {
    const checkers = [checkerThat('linearizable', true, endless), checkerThat('ccv', false, 100)];
    const { valid, checkers: verdicts } = outcomeOf(['linearizable', 'ccv'], checkers, 'never');
    assert.equal(valid, false);
    assert.equal(verdicts.get('ccv')?.valid, false);
  });

  it('treats a violation of a weaker level as a violation of the requested one', () => {
    const checkers = [checkerThat('linearizable', true, endless), checkerThat('monotonic-reads', false, 100)];
    const { valid, levels, checkers: verdicts } = outcomeOf(['linearizable'], checkers, 'asked');
    assert.equal(valid, false);
    assert.deepEqual(levels.violated, ['linearizable', 'monotonic-reads']);
    assert.deepEqual(
      verdicts.get('linearizable')?.anomalies.map(({ kind }) => kind),
      ['wrong'],
    );
  });

  it('uses the result of retrying an unknown level', () => {
    const checkers = [checkerThat('ccv', true, 2_600), checkerThat('pram', true, 10)];
    const { valid, levels } = outcomeOf(['ccv', 'pram'], checkers, 'asked');
    assert.deepEqual([valid, levels.strongestHeld], [true, ['ccv', 'pram']]);
    assert.equal(outcomeOf(['ccv', 'pram'], checkers, 'when-open').valid, true);
  });

  it('spends little of the budget on the strongest level if it was not requested', () => {
    const checkers = [checkerThat('linearizable', true, 600), checkerThat('ccv', true, 9_000)];
    const { valid, levels } = outcomeOf(['ccv'], checkers, 'extra');
    assert.deepEqual([valid, levels.strongestHeld, levels.undecided], [true, ['ccv'], ['linearizable']]);
  });

  it('limits the search for unrequested levels by nodes, even with an unlimited budget', () => {
    const checkers = [checkerThat('ccv', false, 1), checkerThat('pram', true, endless)];
    const budget = unlimited;
    const { levels } = outcomeOf(['ccv'], checkers, 'when-open', [], { budget });
    assert.deepEqual([levels.violated, levels.undecided], [['ccv'], ['pram']]);
    assert.deepEqual(outcomeOf(['ccv'], checkers, 'asked', [], { budget }).levels.held, ['pram']);
  });

  it('is unknown if a requested level is unknown, even though a stronger one held', () => {
    const unsure = checkerThat('convergence', 'unknown', 1);
    const { valid, levels } = outcomeOf(
      ['linearizable', 'convergence'],
      [checkerThat('linearizable', true, 1), unsure],
      'asked',
    );
    assert.deepEqual([valid, levels.held], ['unknown', ['linearizable', 'convergence']]);
  });

  it('lists a level once if it is both requested and always checked', () => {
    const fence = checkerThat('mutual-exclusion', false, 1);
    assert.deepEqual(outcomeOf(['mutual-exclusion'], [fence], 'never', [fence]).deciding, [
      'mutual-exclusion',
    ]);
  });

  it('explains why a level has no checker', () => {
    const { valid, checkers } = outcomeOf(['serializable'], [], 'when-open');
    assert.deepEqual([valid, checkers.get('serializable')?.reason], ['unknown', 'nobody can judge that']);
  });
});
