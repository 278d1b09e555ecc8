import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Json } from '../../../harness/base/json.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { guarantees, type Guarantee } from '../../../harness/contract/guarantee.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { listAppend, microOperationsOf, rwRegister } from '../../../harness/specs/txn.ts';
import { checkerOf, type Subject } from '../../../harness/verdict/levels.ts';
import { agreesOn } from '../checkers/fuzz.ts';
import { drawFrom } from '../checkers/randomHistory.ts';
import { repetitiveHistory, smallHistory } from '../checkers/transactions/blindWrites.ts';

const levels = guarantees.filter((level) => checkerOf(level, { spec: rwRegister }) !== null);

function verdictOf(ops: readonly Op[], level: Guarantee, subject: Subject) {
  const checker = checkerOf(level, subject);
  assert(checker);
  return checker.check(History.of(ops), nodeBudget(1_000_000));
}

/** The same history, as a store whose keys start with other values would have recorded it. */
function startingAt(ops: readonly Op[], initialOf: (key: Json) => Json): Op[] {
  return ops.map((op) => ({
    ...op,
    value: microOperationsOf(op.value).map(([f, key, value = null]) => [
      f,
      key,
      f === 'r' && op.type !== 'ok' ? null : (value ?? initialOf(key)),
    ]),
  }));
}

describe('transactions with initial values', () => {
  const perKey: Record<string, Json> = { k0: 0, k1: 'none', k2: [], k3: -1 };
  const starts = [
    ['one value', 0, () => 0],
    ['a value per key', perKey, (key: Json) => perKey[key as string] ?? null],
  ] as const;
  for (const [title, initial, initialOf] of starts)
    for (const [name, make] of Object.entries({ smallHistory, repetitiveHistory }))
      agreesOn(
        `get the same verdicts from ${title} as from null: ${name}`,
        fc.array(fc.nat(1 << 20), { minLength: 40, maxLength: 120 }),
        (tape) => {
          const ops = make(drawFrom(tape));
          for (const level of levels) {
            const verdict = verdictOf(startingAt(ops, initialOf), level, { spec: rwRegister, initial });
            assert.equal(verdict.valid, verdictOf(ops, level, { spec: rwRegister }).valid, level);
            for (const { explanation } of verdict.anomalies) assert.doesNotMatch(explanation, /null/);
          }
        },
        100,
      );

  function inTurn(...transactions: readonly Json[]): Op[] {
    return transactions.flatMap((value, process) =>
      (['invoke', 'ok'] as const).map((type, at) => ({
        index: 2 * process + at,
        timeNs: 2 * process + at,
        process,
        type,
        f: 'txn',
        value,
      })),
    );
  }

  it('finds numeric keys in an object of initial values', () => {
    const subject = { spec: rwRegister, initial: { 1: 10 } };
    const reading = (value: Json) => inTurn([['r', 1, value]], [['w', 1, 10]]);
    assert.equal(verdictOf(reading(10), 'strict-serializable', subject).valid, true);
    assert.equal(verdictOf(reading(null), 'strict-serializable', subject).valid, false);
  });

  it('replays lists that do not start empty', () => {
    const subject = { spec: listAppend, initial: [1] };
    const reading = (list: Json) => inTurn([['append', 'x', 2]], [['r', 'x', list]]);
    for (const level of levels) assert.equal(verdictOf(reading([1, 2]), level, subject).valid, true, level);
    for (const list of [[1], [2]])
      assert.equal(verdictOf(reading(list), 'strict-serializable', subject).valid, false);
    assert.equal(verdictOf(reading([1]), 'serializable', subject).valid, true);
  });
});
