/** Each service provides the guarantee that it claims, according to Ordeal's checkers. */
import assert from 'node:assert/strict';
import { services } from '../../../../harness/runtime/switchboard/services/index.ts';
import type { Service } from '../../../../harness/runtime/switchboard/services/service.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { register } from '../../../../harness/specs/register.ts';
import { checkerOf } from '../../../../harness/verdict/levels.ts';
import type { Guarantee } from '../../../../harness/contract/guarantee.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { Json, JsonObject } from '../../../../harness/base/json.ts';

const newService = (name: string, seed = 1): Service => {
  const make = services[name];
  assert(make !== undefined);
  return make(createPrng(seed));
};

/** The history of three clients that access a register, one request at a time. */
function historyOf(name: string, seed: number): readonly Op[] {
  const service = newService(name, seed);
  const prng = createPrng(seed).fork('clients');
  const ops: Op[] = [];
  const record = (type: Op['type'], process: number, f: string, value: Json): void => {
    ops.push({ index: ops.length, timeNs: ops.length * 1000, type, process, f, value });
  };
  for (let number = 1; number <= 40; number++) {
    const process = prng.int(0, 3);
    const isWrite = prng.chance(0.4);
    const [f, value] = isWrite ? ['write', number] : ['read', null];
    record('invoke', process, f, value);
    const response = service.respond(`n${process}`, { type: f, key: 0, value });
    record('ok', process, f, isWrite ? value : (response['value'] ?? null));
  }
  return ops;
}

function holds(name: string, level: Guarantee): boolean {
  const checker = checkerOf(level, { spec: register });
  return [...Array(40).keys()].every(
    (seed) => checker?.check(History.of(historyOf(name, seed)), { spend: () => true }).valid === true,
  );
}

describe('the Maelstrom services', () => {
  it('provide the guarantees that they claim, and no stronger ones', () => {
    const levels = ['linearizable', 'sequential'] as const;
    const held = (name: string): readonly string[] => levels.filter((level) => holds(name, level));
    assert.deepEqual(held('lin-kv'), ['linearizable', 'sequential']);
    assert.deepEqual(held('seq-kv'), ['sequential']);
    assert.deepEqual(held('lww-kv'), []);
  });

  it('converge on the last value across replicas', () => {
    const store = newService('lww-kv');
    for (let value = 1; value <= 5; value++) store.respond('n1', { type: 'write', key: 'k', value });
    const read = (): JsonObject => store.respond('n1', { type: 'read', key: 'k' });
    for (let number = 0; number < 100; number++) read();
    const values = new Set(Array.from({ length: 50 }, () => read()['value']));
    assert.equal(values.size, 1);
  });

  it('lww-kv creates no key by cas, even if asked to', () => {
    const store = newService('lww-kv');
    const cas = { type: 'cas', key: 1, from: 0, to: 1 };
    assert.equal(store.respond('n1', cas)['code'], 20);
    assert.equal(store.respond('n1', { ...cas, create_if_not_exists: true })['code'], 20);
  });

  for (const name of ['lin-kv', 'seq-kv'])
    it(`${name} compares values deeply, and returns the right error codes`, () => {
      const store = newService(name);
      const missing = store.respond('n1', { type: 'cas', key: 1, from: 0, to: 1 });
      assert.equal(missing['code'], 20);
      const made = { type: 'cas', key: 1, from: [], to: { a: 1, b: [2] }, create_if_not_exists: true };
      assert.equal(store.respond('n1', made)['type'], 'cas_ok');
      assert.equal(store.respond('n1', { type: 'cas', key: 1, from: { b: [3], a: 1 }, to: 0 })['code'], 22);
      const same = { type: 'cas', key: 1, from: { b: [2], a: 1 }, to: 0 };
      assert.equal(store.respond('n1', same)['type'], 'cas_ok');
      assert.equal(store.respond('n1', { type: 'jump' })['code'], 10);
    });

  it('lin-tso returns consecutive timestamps', () => {
    const source = newService('lin-tso');
    const next = (): JsonObject => source.respond('n1', { type: 'ts' });
    assert.deepEqual(
      [next(), next()],
      [
        { type: 'ts_ok', ts: 0 },
        { type: 'ts_ok', ts: 1 },
      ],
    );
  });
});
