import { History } from '../../../../harness/history/columns/history.ts';
import assert from 'node:assert/strict';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import { linearizable } from '../../../../harness/checkers/linearizable/linearizable.ts';
import type { Op, OpType } from '../../../../harness/contract/event.ts';
import { kv } from '../../../../harness/specs/kv.ts';
import { register } from '../../../../harness/specs/register.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { behaviours, correctHistory, type Draw } from '../randomHistory.ts';

/** Builds a history event by event. */
class Recorder {
  readonly history: Op[] = [];

  event(process: number, type: OpType, f: string, key: string, value: Json): void {
    const index = this.history.length;
    this.history.push({ index, timeNs: index, process, type, f, key, value });
  }

  write(process: number, key: string, value: Json): void {
    this.event(process, 'invoke', 'write', key, value);
    this.event(process, 'ok', 'write', key, value);
  }

  read(process: number, key: string, value: Json): void {
    this.event(process, 'invoke', 'read', key, null);
    this.event(process, 'ok', 'read', key, value);
  }

  /**
   * Concurrent writes, with each value written twice so that no special case applies, followed by reads of two values
   * that cannot both be final. Refuting this requires trying every subset of the writes.
   */
  hardKey(key: string, clients: number): void {
    for (let client = 0; client < clients; client++) this.event(client, 'invoke', 'write', key, client >> 1);
    for (let client = 0; client < clients; client++) this.event(client, 'ok', 'write', key, client >> 1);
    for (let client = 0; client < clients; client++) this.event(client, 'invoke', 'read', key, null);
    for (let client = 0; client < clients; client++) this.event(client, 'ok', 'read', key, client % 2);
  }
}

function draws(seed: number): Draw {
  let state = seed;
  return (below) => ((state = (state * 48_271) % 2_147_483_647) >>> 8) % below;
}

describe('the linearizability checker', () => {
  it('keeps the read of an unfinished write in the legal prefix of a new-old inversion', () => {
    const recorder = new Recorder();
    recorder.write(0, 'x', 1);
    recorder.event(0, 'invoke', 'write', 'x', 2);
    recorder.read(1, 'x', 2);
    recorder.read(2, 'x', 1);
    const [anomaly] = linearizable(register).check(History.of(recorder.history), unlimited).anomalies;
    assert.deepEqual(
      anomaly?.prefix?.map(({ op }) => op),
      [0, 2, 3],
    );
  });

  it('finds the violation on an easy key while a hard key stays unknown', () => {
    const recorder = new Recorder();
    recorder.hardKey('hard', 24);
    recorder.write(0, 'easy', 1);
    recorder.read(0, 'easy', null);
    const verdict = linearizable(register).check(History.of(recorder.history), nodeBudget(50_000));
    assert.equal(verdict.valid, false);
    assert.deepEqual(
      verdict.anomalies.map(({ key }) => key),
      ['easy'],
    );
    assert.equal(verdict.stats['undecidedKeys'], 1);
    assert.equal(verdict.reason, 'the check ran out of budget; no result for 1 key: hard');
  });

  it('returns unknown with a reason when the budget runs out', () => {
    const recorder = new Recorder();
    recorder.hardKey('hard', 24);
    const verdict = linearizable(register).check(History.of(recorder.history), nodeBudget(10_000));
    assert.equal(verdict.valid, 'unknown');
    assert.match(verdict.reason ?? '', /budget/);
    assert.deepEqual(verdict.anomalies, []);
    const searched = verdict.stats['searchNodes'] ?? 0;
    assert(searched >= 10_000 && searched < 15_000, `${searched} nodes of 10000`);
  });

  it('returns unknown with a reason when memory runs out', () => {
    const recorder = new Recorder();
    recorder.hardKey('hard', 24);
    const checker = linearizable(register, { memoryWordsMax: 10_000 });
    const verdict = checker.check(History.of(recorder.history), unlimited);
    assert.equal(verdict.valid, 'unknown');
    assert.match(verdict.reason ?? '', /memory/);
  });

  it('reports keys as unknown if the budget or memory ran out before they were decided', () => {
    const easy = new Recorder();
    for (const key of ['a', 'b', 'c']) {
      easy.write(0, key, 1);
      easy.write(0, key, 1);
      easy.read(0, key, 1);
    }
    const verdict = linearizable(register).check(History.of(easy.history), { spend: () => false });
    assert.equal(verdict.valid, 'unknown');
    assert.equal(verdict.stats['undecidedKeys'], 2);
    const recorder = new Recorder();
    recorder.hardKey('hard', 24);
    recorder.write(0, 'easy', 1);
    let calls = 0;
    const checker = linearizable(register, { memoryWordsMax: 100 });
    const small = checker.check(History.of(recorder.history), { spend: () => ++calls < 2 });
    assert.equal(small.valid, 'unknown');
    assert.match(small.reason ?? '', /no result for 1 key: hard/);
  });

  it('counts all violated keys, but locates the operations of only the first ones', () => {
    const recorder = new Recorder();
    const keys = Array.from({ length: 100 }, (_, at) => `k${at}`);
    for (const key of keys) {
      recorder.write(0, key, 1);
      recorder.write(0, key, 1);
      recorder.write(0, key, 2);
      recorder.read(0, key, 1);
    }
    const { valid, anomalies, stats } = linearizable(register).check(History.of(recorder.history), unlimited);
    assert.equal(valid, false);
    assert.equal(stats['violatedKeys'], 100);
    assert.deepEqual(
      anomalies.map(({ key }) => key),
      keys,
    );
    assert.match(
      anomalies[0]?.explanation ?? '',
      /returned 1, but write 2 .* was acknowledged before the read started/,
    );
    assert.match(anomalies[63]?.explanation ?? '', /returned 1, but the state at that point had to be 2/);
    assert.deepEqual(anomalies[64]?.ops, [8 * 64 + 7]);
  });

  it('decides all hard keys even if their searches do not fit in memory together', () => {
    const recorder = new Recorder();
    for (let key = 0; key < 40; key++) recorder.hardKey(`hard${key}`, 8);
    const checker = linearizable(register, { memoryWordsMax: 60_000 });
    const verdict = checker.check(History.of(recorder.history), unlimited);
    assert.equal(verdict.stats['violatedKeys'], 40, verdict.reason);
    assert.equal(verdict.stats['undecidedKeys'], 0);
  });

  it('reports how many keys each method decided', () => {
    const recorder = new Recorder();
    for (const key of ['a', 'b']) recorder.write(0, key, 1);
    recorder.hardKey('c', 4);
    const { stats } = linearizable(register).check(History.of(recorder.history), unlimited);
    assert.equal(stats['keys decided by registers with unique writes'], 2);
    assert.equal(stats['keys decided by search'], 1);
  });

  it('finds a violation even if the spec throws on another key', () => {
    const recorder = new Recorder();
    recorder.event(0, 'invoke', 'append', 'strange', 5);
    recorder.event(0, 'ok', 'append', 'strange', 5);
    recorder.event(0, 'invoke', 'get', 'strange', null);
    recorder.event(0, 'ok', 'get', 'strange', '5');
    recorder.event(0, 'invoke', 'put', 'easy', 'a');
    recorder.event(0, 'ok', 'put', 'easy', 'a');
    recorder.event(0, 'invoke', 'get', 'easy', null);
    recorder.event(0, 'ok', 'get', 'easy', 'b');
    const { valid, reason = '', anomalies } = linearizable(kv).check(History.of(recorder.history), unlimited);
    assert.equal(valid, false);
    assert.match(
      reason,
      /the spec kv threw an error on 'append': kv can only append strings, not 5; no result for 1 key: strange/,
    );
    assert.deepEqual(
      anomalies.map(({ key }) => key),
      ['easy'],
    );
  });

  it('starts from the given initial value', () => {
    const recorder = new Recorder();
    recorder.read(0, 'x', 0);
    assert.equal(linearizable(register).check(History.of(recorder.history), unlimited).valid, false);
    assert.equal(
      linearizable(register, { initial: 0 }).check(History.of(recorder.history), unlimited).valid,
      true,
    );
  });

  it('accepts an empty history, and one in which nothing succeeded', () => {
    assert.equal(linearizable(register).check(History.of([]), unlimited).valid, true);
    const recorder = new Recorder();
    recorder.event(0, 'invoke', 'write', 'x', 1);
    recorder.event(0, 'fail', 'write', 'x', 1);
    recorder.event(1, 'invoke', 'read', 'x', null);
    recorder.event(1, 'info', 'read', 'x', null);
    assert.equal(linearizable(register).check(History.of(recorder.history), unlimited).valid, true);
  });

  it('is deterministic, including its explanations', () => {
    for (const behaviour of behaviours) {
      const history = correctHistory(behaviour, draws(7), {
        operations: 60,
        processes: 5,
        keys: 2,
        crashOneIn: 10,
        failOneIn: 10,
      });
      const corrupted = history.map((op) =>
        op.type === 'ok' && op.value === null ? { ...op, value: 1 } : op,
      );
      const checker = linearizable(behaviour.spec);
      const isList = ['set', 'append'].includes(behaviour.spec.name);
      const checked = isList ? history : corrupted;
      assert.deepEqual(
        checker.check(History.of(checked), unlimited),
        checker.check(History.of(checked), unlimited),
      );
    }
  });

  it('checks a key with thousands of operations', () => {
    const behaviour = behaviours[0];
    assert(behaviour);
    const shape = { operations: 10_000, processes: 5, keys: 1, crashOneIn: 2_000, failOneIn: 50 };
    const verdict = linearizable(behaviour.spec).check(
      History.of(correctHistory(behaviour, draws(3), shape)),
      nodeBudget(5_000_000),
    );
    assert.equal(verdict.valid, true, verdict.reason);
  });

  it('checks fifteen thousand operations over many keys within a few search nodes each', () => {
    for (const name of ['register', 'append']) {
      const behaviour = behaviours.filter(({ spec }) => spec.name === name).at(-1);
      assert(behaviour);
      const history: Op[] = [];
      for (let key = 0; key < 75; key++) {
        const shape = { operations: 200, processes: 5, keys: 1, crashOneIn: 15, failOneIn: 20 };
        for (const op of correctHistory(behaviour, draws(key + 1), shape))
          history.push({
            ...op,
            index: history.length,
            key: `k${key}`,
            process: Number(op.process) + 1_000 * key,
          });
      }
      const verdict = linearizable(behaviour.spec).check(History.of(history), nodeBudget(2_000_000));
      assert.equal(verdict.valid, true, verdict.reason);
    }
  });
});
