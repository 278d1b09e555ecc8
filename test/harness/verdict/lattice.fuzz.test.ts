import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { checkerOf, implies } from '../../../harness/verdict/levels.ts';
import { History } from '../../../harness/history/columns/history.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { specNamed } from '../../../harness/specs/index.ts';
import { guarantees, type Guarantee } from '../../../harness/contract/guarantee.ts';
import { sessionHistories } from '../checkers/causal/randomSessions.ts';
import { agreesOn } from '../checkers/fuzz.ts';
import { behaviours, correctHistory, drawFrom, corrupted } from '../checkers/randomHistory.ts';
import { smallHistory, tangle } from '../checkers/transactions/blindWrites.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';

/** The result of every level that applies to this spec. */
function verdictsOn(history: readonly Op[], name: string): ReadonlyMap<Guarantee, Validity> {
  const spec = specNamed(name);
  assert(spec);
  const columns = History.of(history);
  return new Map(
    guarantees.flatMap((level) => {
      const checker = checkerOf(level, { spec });
      return checker ? [[level, checker.check(columns, nodeBudget(1_000_000)).valid] as const] : [];
    }),
  );
}

/** Asserts that no level rejects a history that a stronger level accepts. */
function assertMonotone(history: readonly Op[], name: string): void {
  const verdicts = verdictsOn(history, name);
  for (const [stronger, above] of verdicts)
    for (const [weaker, below] of verdicts)
      if (above === true && below === false)
        assert(!implies(stronger, weaker), `${stronger} accepts a history that ${weaker} rejects`);
}

/** Histories of a correct object, with up to three outputs corrupted. */
function nearlyCorrect(name: string): fc.Arbitrary<readonly Op[]> {
  const own = behaviours.filter(({ spec }) => spec.name === name);
  return fc.array(fc.nat(1 << 20), { minLength: 60, maxLength: 120 }).map((tape) => {
    const draw = drawFrom(tape);
    const behaviour = own[draw(own.length)];
    assert(behaviour);
    const shape = {
      operations: 3 + draw(12),
      processes: 1 + draw(4),
      keys: 1 + draw(3),
      crashOneIn: draw(2) * 8,
      failOneIn: draw(2) * 8,
    };
    return corrupted(correctHistory(behaviour, draw, shape), draw, draw(4));
  });
}

describe('no level rejects a history that a stronger level accepts', () => {
  const shape = { operationsMax: 8, processesMax: 4, keysMax: 2, openOneIn: 8, withCas: true };
  agreesOn('on registers with cas', sessionHistories(shape), (history) =>
    assertMonotone(history, 'cas-register'),
  );
  agreesOn('on registers', sessionHistories({ ...shape, withCas: false }), (history) =>
    assertMonotone(history, 'register'),
  );
  agreesOn(
    'on registers with repeated values',
    sessionHistories({ ...shape, withRepeats: true }),
    (history) => assertMonotone(history, 'cas-register'),
    500,
  );
  for (const name of ['register', 'cas-register', 'kv', 'append'])
    agreesOn(
      `on nearly correct histories of ${name}`,
      nearlyCorrect(name),
      (history) => assertMonotone(history, name),
      500,
    );

  for (const [name, make] of Object.entries({ smallHistory, tangle }))
    agreesOn(
      `on transactions with blind writes: ${name}`,
      fc.array(fc.nat(1 << 20), { minLength: 40, maxLength: 120 }),
      (tape) => assertMonotone(make(drawFrom(tape)), 'rw-register'),
      100,
    );
});
