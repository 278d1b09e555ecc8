import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { specNamed } from '../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../harness/specs/spec.ts';
import type { Json } from '../../../harness/base/json.ts';
import { menuOf } from '../checkers/objects/randomObjects.ts';
import { drawFrom } from '../checkers/randomHistory.ts';

type Step = readonly [f: string, asked: Json, answered: Json];

function named(name: string): SequentialSpec {
  const spec = specNamed(name);
  assert(spec, `no spec ${name}`);
  return spec;
}

/** Whether a spec allows these operations in sequence. */
function allows(name: string, steps: readonly Step[], initial: Json = null): boolean {
  const spec = named(name);
  let state = spec.init(initial);
  for (const [f, value, answered] of steps) {
    const next = spec.step(state, { f, value }, { value: answered });
    if (next === 'inconsistent') return false;
    state = next;
  }
  return true;
}

describe('the specs of banks, inventories, bounded counters, tokens, ids and leaders', () => {
  it('bank: transfers move money, and are rejected only if funds are insufficient', () => {
    const initial = { a: 10, b: 0 };
    const move = { from: 'a', to: 'b', amount: 4 };
    assert(
      allows(
        'bank',
        [
          ['transfer', move, null],
          ['read', null, { a: 6, b: 4 }],
        ],
        initial,
      ),
    );
    assert(
      !allows(
        'bank',
        [
          ['transfer', move, null],
          ['read', null, { a: 6, b: 0 }],
        ],
        initial,
      ),
    );
    assert(allows('bank', [['transfer', { ...move, amount: 11 }, false]], initial));
    assert(!allows('bank', [['transfer', move, false]], initial));
    assert(
      allows('bank', [['read', null, { b: 0, a: 10, c: 0 }]], initial),
      'an empty account may be omitted',
    );
    assert(
      allows('bank', [
        ['open', { a: 3, b: 4 }, null],
        ['read', null, { a: 3, b: 4 }],
      ]),
    );
    for (const answer of [5, ['much'], 'much', { a: 'much' }])
      assert.throws(() => allows('bank', [['read', null, answer]]), TypeError);
    assert(
      allows('overdraft-bank', [['transfer', { from: '__proto__', to: 'b', amount: 1 }, null]], initial),
    );
    assert(allows('bank', [['read', null, [10, 0]]], [10, 0]), 'balances as a list');
  });

  it('bank: forbids overdrafts, which overdraft-bank allows', () => {
    const steps: readonly Step[] = [
      ['open', { a: 10, b: 5 }, null],
      ['transfer', { from: 'b', to: 'a', amount: 9 }, null],
      ['read', null, { a: 19, b: -4 }],
    ];
    assert(!allows('bank', steps));
    assert(allows('overdraft-bank', steps));
    assert.throws(() => named('bank').init({ a: -1 }), /cannot be negative.*overdraft-bank/);
  });

  it('versioned-register: versions increase, and each identifies one value', () => {
    const wrote = (value: Json, version: number): Step => ['write', [null, value], [version, value]];
    const read = (...answer: readonly Json[]): Step => ['read', [null, null], answer];
    assert(
      allows('versioned-register', [read(0, null), wrote('a', 1), read(1, 'a'), wrote('a', 4), read(4, 'a')]),
    );
    assert(!allows('versioned-register', [wrote('a', 1), wrote('a', 2), read(1, 'a')]), 'an older version');
    assert(!allows('versioned-register', [wrote('a', 1), read(1, 'b')]), 'another value');
    assert(!allows('versioned-register', [wrote('a', 2), wrote('b', 2)]), 'one version twice');
    assert(
      allows('versioned-register', [
        ['write', 'a', { value: 'a', version: 7 }],
        ['cas', ['b', 'c'], false],
        ['cas', ['a', 'c'], [8, ['a', 'c']]],
        ['read', null, { value: 'c', version: 8 }],
      ]),
    );
    assert(
      allows('versioned-register', [['write', { value: 'a' }, { value: 'a', version: 1 }], read(1, 'a')]),
    );
    for (const answer of [[1, 'b'], { other: 1 }])
      assert.throws(
        () => allows('versioned-register', [['write', 'a', answer]]),
        /must return that value with its version/,
      );
    assert.throws(
      () => allows('versioned-register', [['read', null, 'a']]),
      /a read must return \[version, value\]/,
    );
  });

  it('owner-lock: one owner at a time, identified by the response, with increasing tokens', () => {
    const acquired = (client: string, fence: number): Step => ['acquire', `id ${fence}`, { client, fence }];
    const released = (client: string): Step => ['release', 'another id', { client, fence: 0 }];
    for (const name of ['owner-lock', 'reentrant-lock']) {
      assert(allows(name, [acquired('a', 1), released('a'), acquired('b', 2), ['acquire', 'x', false]]));
      assert(!allows(name, [acquired('a', 1), acquired('b', 2)]), 'two owners');
      assert(!allows(name, [acquired('a', 1), released('b')]), 'released by another client');
      assert(!allows(name, [acquired('a', 2), released('a'), acquired('b', 1)]), 'an older token');
      assert(!allows(name, [['acquire', 'x', false]]), 'rejected although the lock was free');
    }
    const again = [acquired('a', 1), acquired('a', 1), released('a')];
    assert(!allows('owner-lock', again));
    assert(allows('reentrant-lock', [...again, released('a'), acquired('b', 2)]));
    assert(!allows('reentrant-lock', [...again, acquired('b', 2)]), 'one release is missing');
  });

  it('unordered queues: any order, each element once, or at least once', () => {
    const put = (...values: readonly Json[]): Step[] => values.map((value) => ['enqueue', value, value]);
    const taken = (...values: readonly Json[]): Step[] => values.map((value) => ['dequeue', null, value]);
    for (const name of ['unordered-queue', 'at-least-once-queue']) {
      assert(allows(name, [...put(1, 2), ...taken(2, 1, null)]));
      assert(!allows(name, [...put(1), ...taken(2)]), 'never enqueued');
      assert(!allows(name, [...put(1, 2), ...taken(2, null)]), 'empty too soon');
    }
    assert(!allows('unordered-queue', [...put(1), ...taken(1, 1)]));
    assert(allows('at-least-once-queue', [...put(1), ...taken(1, null, 1)]));
  });

  it('write-order: a read returns all written values', () => {
    const written: readonly Step[] = [
      ['write', 1, 1],
      ['write', 2, 2],
    ];
    assert(allows('write-order', [...written, ['read', null, [2, 1]]]));
    assert(!allows('write-order', [...written, ['read', null, [2]]]));
    assert.throws(() => allows('write-order', [['add', 1, 1]]), TypeError);
  });

  it('counters, banks and inventories: 0.1 + 0.2 equals 0.3, up to rounding', () => {
    const counted: readonly Step[] = [
      ['add', 0.1, null],
      ['add', 0.2, null],
    ];
    for (const name of ['counter', 'bounded-counter']) {
      for (const sum of [0.3, 0.1 + 0.2]) assert(allows(name, [...counted, ['read', null, sum]]));
      for (const sum of [0.31, 0.3000001, 0]) assert(!allows(name, [...counted, ['read', null, sum]]));
      assert(allows(name, [...counted, ['add', -0.3, null], ['read', null, 0]]));
    }
    assert(
      allows('counter', [
        ['add', 1e-8, null],
        ['add', 1e-8, null],
        ['read', null, 2e-8],
      ]),
    );
    assert(
      !allows('counter', [
        ['add', 1e-8, null],
        ['read', null, 0],
      ]),
    );
    assert(!allows('bounded-counter', [...counted, ['add', -0.4, null]]));
    const move: Step = ['transfer', { from: 'a', to: 'b', amount: 0.1 }, null];
    assert(allows('bank', [move, move, move, ['read', null, { a: 0, b: 0.3 }]], { a: 0.3 }));
    assert(!allows('bank', [move, ['read', null, { a: 0.1, b: 0.2 }]], { a: 0.3 }));
    const lot = (cantidad: number): Json => ({ producto_id: 7, cantidad, region: 'sur' });
    assert(
      allows('inventory', [
        ['restock', lot(0.3), null],
        ['sell', lot(0.1), true],
        ['sell', lot(0.2), true],
      ]),
    );
  });

  it('inventory: a product has one stock, shared by all regions', () => {
    const lot = (cantidad: number, region = 'sur'): Json => ({ producto_id: 7, cantidad, region });
    const stocked: Step = ['restock', lot(2), null];
    assert(allows('inventory', [stocked, ['sell', lot(2), true], ['read', lot(1), 0]]));
    assert(!allows('inventory', [stocked, ['sell', lot(3), true]]));
    assert(allows('inventory', [stocked, ['sell', lot(2, 'norte'), true], ['sell', lot(1), false]]));
    assert(!allows('inventory', [stocked, ['sell', { producto_id: 8 }, true]]));
    assert(allows('inventory', [stocked, ['sell', lot(3), false], ['read', lot(1), { cantidad: 2 }]]));
    assert(!allows('inventory', [stocked, ['sell', lot(2), false]]));
    assert(
      allows(
        'inventory',
        [
          ['sell', null, null],
          ['read', null, 1],
        ],
        2,
      ),
      'products identified by key',
    );
    assert(allows('inventory', [['read', { producto_id: 7, region: 'sur' }, 5]], [lot(3), lot(2)]));
  });

  it('bounded-counter: never goes below zero', () => {
    assert(
      allows('bounded-counter', [
        ['add', 2, null],
        ['add', -2, null],
        ['add', -1, false],
        ['read', null, 0],
      ]),
    );
    assert(
      !allows('bounded-counter', [
        ['add', 2, null],
        ['add', -3, null],
      ]),
    );
    assert(
      !allows('bounded-counter', [
        ['add', 2, null],
        ['add', -1, false],
      ]),
    );
  });

  it('fenced-lock: tokens increase, regardless of the holder', () => {
    assert(
      allows('fenced-lock', [
        ['acquire', 'a', 3],
        ['acquire', 'b', { token: 4 }],
        ['release', 'a', null],
      ]),
    );
    assert(
      allows('fenced-lock', [
        ['acquire', 'a', 3],
        ['acquire', 'b', false],
        ['acquire', 'b', 'no token'],
      ]),
    );
    assert(
      !allows('fenced-lock', [
        ['acquire', 'a', 3],
        ['acquire', 'b', 3],
      ]),
    );
  });

  it('unique-ids: no id is generated twice; 1 and "1" are distinct', () => {
    assert(
      allows('unique-ids', [
        ['generate', null, 1],
        ['generate', null, '1'],
        ['generate', null, null],
        ['generate', null, null],
      ]),
    );
    assert(
      !allows('unique-ids', [
        ['generate', null, { a: 1, b: 2 }],
        ['generate', null, { b: 2, a: 1 }],
      ]),
    );
  });

  it('leader: one per term; a response without a leader constrains nothing', () => {
    const told = (leader: Json, term: Json): Step => ['leader', null, { leader, term }];
    assert(
      allows('leader', [told('n1', 1), told('n2', 2), told(null, 2), told('n1', 1), ['leader', null, null]]),
    );
    assert(!allows('leader', [told('n1', 1), told('n2', 2), told('n2', 1)]));
  });

  it('apply the same state change when the output is unknown', async () => {
    for (const name of ['bank', 'inventory', 'bounded-counter']) {
      const menu = menuOf(name);
      const { spec } = menu;
      await fc.assert(
        fc.property(fc.array(fc.nat(0xffff), { minLength: 40, maxLength: 40 }), (tape) => {
          const draw = drawFrom(tape);
          let state = spec.init();
          for (let times = 0; times < 6; times++) {
            const [f, value] = menu.ask(draw);
            const after = spec.step(state, { f, value }, { value: menu.answer(f, value, draw) });
            if (after === 'inconsistent' || spec.nameOf(after) === spec.nameOf(state)) continue;
            const without = spec.step(state, { f, value }, 'unknown');
            assert(without !== 'inconsistent' && spec.nameOf(without) === spec.nameOf(after));
            state = after;
          }
        }),
        { seed: 20_241_109, numRuns: 300 },
      );
    }
  });
});
