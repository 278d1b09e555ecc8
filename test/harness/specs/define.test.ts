import assert from 'node:assert/strict';
import { unlimited } from '../../../harness/checkers/budget.ts';
import { linearizable } from '../../../harness/checkers/linearizable/linearizable.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { defineSpec } from '../../../harness/specs/define.ts';
import { determinised } from '../../../harness/specs/nondeterministic.ts';
import type { SequentialSpec } from '../../../harness/specs/spec.ts';
import type { Json } from '../../../harness/base/json.ts';
import { parseDrawing } from '../checkers/notation.ts';
import type { Verdict } from '../../../harness/contract/verdict.ts';

/** The verdict on a drawing. */
function verdictOf(spec: SequentialSpec, ...lines: readonly string[]): Verdict {
  const { history } = parseDrawing(lines.join('\n'));
  return linearizable(spec).check(History.of(history), unlimited);
}

const stack = defineSpec<readonly Json[]>({
  name: 'stack',
  init: [],
  step(state, { f, value }, output) {
    if (f === 'push') return [...state, value];
    if (output === 'unknown') return state.slice(0, -1);
    return output.value === (state.at(-1) ?? null) ? state.slice(0, -1) : 'inconsistent';
  },
});

/** A register that may lose a write. */
const lossyRegister = determinised<Json>({
  name: 'lossy-register',
  init: () => [null],
  step(state, { f, value }, output) {
    if (f === 'write') return [state, value];
    return output === 'unknown' || output.value === state ? [state] : [];
  },
  observers: ['read'],
});

describe('a custom spec', () => {
  it('can model a stack and explain its violations', () => {
    const valid = verdictOf(
      stack,
      'p0  |- push 1 -|  |- push 2 -|  |- pop -> 2 -|',
      'p1                                              |- pop -> 1 -|  |- pop -> null -|',
    );
    assert.equal(valid.valid, true, valid.reason);
    const [anomaly] = verdictOf(
      stack,
      'p0  |- push 1 -|  |- push 2 -|  |- pop -> 1 -|',
      'p1                                              |- pop -> 2 -|',
    ).anomalies;
    assert.equal(
      anomaly?.explanation,
      'pop by process 0 (ops 4–5) returned 1, but the state at that point had to be [1,2]; this conflicts with push 1 by process 0 (ops 0–1) and push 2 by process 0 (ops 2–3).',
    );
    assert.deepEqual(anomaly?.prefix, [
      { op: 0, state: '[1]' },
      { op: 2, state: '[1,2]' },
    ]);
  });

  it('starts from the given initial value', () => {
    const counting = defineSpec<number>({
      name: 'counting',
      init: (initial) => Number(initial ?? 0),
      step: (state, _, output) =>
        output === 'unknown' || output.value === state ? state + 1 : 'inconsistent',
    });
    const { history } = parseDrawing('p0  |- next -> 7 -|  |- next -> 8 -|');
    const from = (initial: Json): unknown =>
      linearizable(counting, { initial }).check(History.of(history), unlimited).valid;
    assert.deepEqual([from(7), from(6)], [true, false]);
  });

  it('is rejected with all problems of its definition listed', () => {
    assert.throws(
      () => defineSpec({ name: '', observers: [1] } as never),
      /invalid spec: `name` must be a non-empty string; `step` must be .*; `init` must be .*; `observers` must be/,
    );
  });

  it('is rejected if a field is misspelled', () => {
    const step = (state: Json): Json => state;
    const misspelt = { name: 'mine', init: null, step, observer: ['read'] };
    assert.throws(
      () => defineSpec(misspelt),
      /invalid spec: unknown option 'observer'; did you mean observers/,
    );
    const choosing = { name: 'mine', init: () => [null], step: (state: Json) => [state], bykey: false };
    assert.throws(() => determinised(choosing), /unknown option 'bykey'; did you mean byKey/);
  });

  const pushing = (step: (state: Json) => Json): Verdict =>
    verdictOf(defineSpec<Json>({ name: 'bad', init: [], step }), 'p0  |- push 1 -|  |- push 2 -|');
  const cyclic: Json[] = [];
  cyclic.push(cyclic);

  for (const [what, step, says] of [
    [
      'mutates its state',
      (state: Json): Json => {
        (state as Json[]).push(1);
        return state;
      },
      /the spec bad threw an error on 'push': step must return a new state instead of mutating its arguments/,
    ],
    [
      'returns undefined',
      () => undefined as never,
      /the state returned by step contains undefined, which is not JSON/,
    ],
    [
      'returns a value that is not JSON',
      () => new Map() as never,
      /the state returned by step contains a Map, which is not JSON/,
    ],
    ['returns NaN in a list', () => [NaN], /contains NaN, which is not JSON/],
    ['returns a function', () => [() => 1] as never, /contains a function, which is not JSON/],
    ['returns a circular value', () => cyclic, /is circular or nested too deeply/],
    [
      'throws',
      () => {
        throw new Error('out of paper');
      },
      /the spec bad threw an error on 'push': out of paper/,
    ],
  ] as const)
    it(`gives an unknown verdict with a reason if its step ${what}`, () => {
      const { valid, reason = '' } = pushing(step);
      assert.equal(valid, 'unknown');
      assert.match(reason, says);
    });

  it('gives an unknown verdict if it has no initial state', () => {
    const bad = defineSpec<Json>({ name: 'bad', init: () => undefined as never, step: (state) => state });
    const { valid, reason = '' } = verdictOf(bad, 'p0  |- push 1 -|');
    assert.equal(valid, 'unknown');
    assert.match(reason, /the spec bad threw an error in init: the initial state contains undefined/);
  });
});

describe('a nondeterministic spec', () => {
  it('can model a register that may lose a write until it is read', () => {
    const read = (...values: readonly Json[]): unknown => {
      const reads = values.map((value) => `  |- read -> ${JSON.stringify(value)} -|`).join('');
      return verdictOf(lossyRegister, `p0  |- write 1 -|  |- write 2 -|${reads}`).valid;
    };
    assert.deepEqual([read(2), read(1), read(null), read(2, 2), read(3)], [true, true, true, true, false]);
    assert.deepEqual([read(2, 1), read(1, 2), read(null, 1)], [false, false, false]);
  });

  it('lists all possible states in explanations', () => {
    const [anomaly] = verdictOf(lossyRegister, 'p0  |- write 1 -|  |- read -> 3 -|').anomalies;
    assert.equal(
      anomaly?.explanation,
      'read by process 0 (ops 2–3) returned 3, but the state at that point had to be 1 or null.',
    );
  });

  it('gives up when too many states are possible at once', () => {
    const doubling = determinised<readonly number[]>({
      name: 'doubling',
      init: () => [[]],
      step: (state) => [
        [...state, 0],
        [...state, 1],
      ],
    });
    const flips = Array.from({ length: 20 }, () => '|- flip -|').join('  ');
    const { valid, reason = '' } = verdictOf(doubling, `p0  ${flips}`);
    assert.equal(valid, 'unknown');
    assert.match(reason, /more than 10000 states are possible at once/);
  });
});
