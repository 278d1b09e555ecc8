import assert from 'node:assert/strict';
import { causalHistory } from '../../../../harness/selfbench/checkers/causalHistory.ts';
import { withCorruptedRead } from '../../../../harness/selfbench/checkers/corruptRead.ts';
import { checkLevel } from '../../../../harness/selfbench/checkers/checking.ts';
import { listAppendHistory } from '../../../../harness/selfbench/checkers/listAppendHistory.ts';
import { plantedCycles } from '../../../../harness/selfbench/checkers/plantedCycles.ts';
import { registerHistory } from '../../../../harness/selfbench/checkers/registerHistory.ts';
import { withTimeouts } from '../../../../harness/selfbench/checkers/timeouts.ts';
import type { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';

const seeds = Array.from({ length: 20 }, (_, seed) => seed);
const casRegister = (seed: number): History =>
  registerHistory({ operations: 400, clients: 10, keys: 1, values: 5, seed });

describe('generated benchmark histories', () => {
  it('are deterministic for a seed, and differ between seeds', () => {
    const histories = [1, 1, 2].flatMap((seed) => [
      [
        casRegister(seed),
        causalHistory({ operations: 50, sessions: 3, keys: 3, seed }),
        listAppendHistory({ transactions: 50, clients: 3, seed }),
      ].map((history) => [...history.ops()]),
    ]);
    assert.deepEqual(histories[0], histories[1]);
    for (const [at, ops] of (histories[0] ?? []).entries()) assert.notDeepEqual(ops, histories[2]?.[at]);
  });

  it('are linearizable and concurrent for CAS registers, with both matching and failing CAS', () => {
    for (const seed of seeds)
      assert.equal(checkLevel('linearizable', 'cas-register', casRegister(seed)).valid, true);
    const { start, end, length } = casRegister(1).operations;
    let concurrent = 0;
    for (let row = 1; row < length; row++) if ((start[row] ?? 0) < (end[row - 1] ?? 0)) concurrent++;
    assert.ok(concurrent > length / 2);
    const answers = new Set(
      [...casRegister(1).ops()].map(({ f, type, value }) => f + type + String(value === false)),
    );
    assert.ok(answers.has('casoktrue') && answers.has('casokfalse'));
  });

  it('are linearizable for registers with unique writes, and write no value twice', () => {
    for (const seed of seeds) {
      const history = registerHistory({ operations: 400, clients: 10, keys: 5, seed });
      assert.equal(checkLevel('linearizable', 'register', history).valid, true);
      const written = [...history.pairs()].filter(({ invocation }) => invocation.f === 'write');
      assert.equal(new Set(written.map(({ invocation }) => invocation.value)).size, written.length);
    }
  });

  it('are not linearizable with a corrupted read, although its value was written', () => {
    for (const seed of seeds) {
      const correct = [...casRegister(seed).ops()];
      const corrupt = withCorruptedRead(casRegister(seed));
      assert.equal(checkLevel('linearizable', 'cas-register', corrupt).valid, false);
      const changed = [...corrupt.ops()].filter(
        (op, at) => op.value !== correct[at]?.value && op.f === 'read',
      );
      assert.equal(changed.length, 1);
      const written = correct.filter(({ f, index }) => f === 'write' && index < (changed[0]?.index ?? 0));
      assert.ok(written.some(({ value }) => value === changed[0]?.value));
    }
  });

  it('keep their verdicts with timeouts, after which a process invokes nothing', () => {
    const whole = registerHistory({ operations: 2000, clients: 10, keys: 1, values: 5, seed: 1 });
    const history = withTimeouts(whole);
    const ops = [...history.ops()];
    const timeouts = ops.filter(({ type }) => type === 'info');
    assert.equal(timeouts.length, 4);
    for (const timeout of timeouts)
      assert.equal(
        ops.findLast(({ process }) => process === timeout.process),
        timeout,
      );
    assert.equal(checkLevel('linearizable', 'cas-register', history).valid, true);
    assert.equal(
      checkLevel('linearizable', 'cas-register', withCorruptedRead(whole, withTimeouts)).valid,
      false,
    );
  });

  it('are causally convergent but not linearizable for the lagging store', () => {
    for (const seed of seeds) {
      const history = causalHistory({ operations: 400, sessions: 4, keys: 4, seed });
      for (const level of ['cc', 'ccv', 'monotonic-reads', 'read-your-writes'] as const)
        assert.equal(checkLevel(level, 'register', history).valid, true, level);
      assert.equal(checkLevel('linearizable', 'register', history).valid, false);
    }
  });

  it('are strict serializable for list-append', () => {
    for (const seed of seeds) {
      const history = listAppendHistory({ transactions: 300, clients: 10, seed });
      assert.equal(checkLevel('strict-serializable', 'list-append', history).valid, true);
    }
  });

  it('retire list-append keys before the lists grow long', () => {
    const history = listAppendHistory({ transactions: 3000, clients: 10, seed: 1 });
    const reads = [...history.ops()].flatMap(({ value }: Op) =>
      (value as readonly (readonly [string, number, readonly number[] | null])[]).filter(([f]) => f === 'r'),
    );
    assert.ok(Math.max(...reads.map(([, , list]) => list?.length ?? 0)) <= 32);
    assert.ok(new Set(reads.map(([, key]) => key)).size > 50);
  });

  for (const planted of plantedCycles)
    it(`contain a planted ${planted.kind} cycle`, () => {
      for (const seed of seeds) {
        const history = listAppendHistory({ transactions: 300, clients: 10, seed, planted });
        const { valid, anomalies } = checkLevel('strict-serializable', 'list-append', history);
        assert.equal(valid, false);
        assert.ok(anomalies.map(({ kind }) => kind).includes(planted.kind), JSON.stringify(anomalies));
      }
    });
});
