import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import {
  counterBounds,
  neverOversold,
  objectCheckers,
  setFull,
} from '../../../../harness/checkers/objects/index.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { specNamed, specs } from '../../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { agreesOn } from '../fuzz.ts';
import { checkersOf } from './checkersOf.ts';
import { columnsOf, menus, tapes } from './randomObjects.ts';

function named(name: string): SequentialSpec {
  const spec = specNamed(name);
  assert(spec, `no spec ${name}`);
  return spec;
}

/** A sequential history of successful operations. */
function history(...steps: readonly (readonly [f: string, asked: Json, answered: Json])[]): History {
  const ops = steps.flatMap(([f, asked, answered], at): Op[] => [
    { index: 2 * at, timeNs: at, process: at % 3, type: 'invoke', f, value: asked },
    { index: 2 * at + 1, timeNs: at, process: at % 3, type: 'ok', f, value: answered },
  ]);
  return History.of(ops);
}

const verdictOf = (checker: Checker, from: History): unknown => {
  const { valid, reason } = checker.check(from, unlimited);
  return reason === undefined ? valid : [valid, reason];
};

describe('object checkers on unusual input', () => {
  const anything = fc
    .jsonValue({ maxDepth: 2 })
    .map((value) => value as Json)
    .filter((value) => JSON.stringify(value).length < 200);
  for (const spec of specs)
    agreesOn(
      `do not throw on arbitrary JSON inputs and outputs (${spec.name})`,
      fc.array(fc.tuple(fc.nat(9), anything, anything, fc.nat(3)), { maxLength: 8 }),
      (steps) => {
        const ops = steps.flatMap(([at, asked, answered, outcome], step): Op[] => {
          const f = spec.operations[at % spec.operations.length]?.f ?? 'read';
          const type = (['ok', 'ok', 'fail', 'info'] as const)[outcome] ?? 'ok';
          const common = { timeNs: 0, process: step, f };
          return [
            { ...common, index: 2 * step, type: 'invoke', value: asked },
            { ...common, index: 2 * step + 1, type, value: answered },
          ];
        });
        for (const checker of checkersOf(spec)) checker.check(History.of(ops), unlimited);
      },
      40,
    );

  it('compare object elements regardless of field order', () => {
    const from = history(['add', { a: 1, b: 2 }, null], ['read', null, [{ b: 2, a: 1 }]]);
    assert.equal(verdictOf(setFull(named('set')), from), true);
    const twice = history(['add', { a: 1 }, null], ['read', null, [{ a: 1 }, { a: 1 }]]);
    assert.equal(verdictOf(setFull(named('set')), twice), false);
  });

  it('treat 1, "1", 0, null and __proto__ as distinct elements', () => {
    const from = history(
      ['add', 1, null],
      ['add', '1', null],
      ['add', '__proto__', null],
      ['add', null, null],
      ['read', null, [1, '1', '__proto__', null]],
    );
    assert.equal(verdictOf(setFull(named('set')), from), true);
    assert.equal(verdictOf(setFull(named('set')), history(['add', 0, null], ['read', null, [null]])), false);
  });

  it('return unknown for a malformed response', () => {
    assert.deepEqual(verdictOf(setFull(named('set')), history(['read', null, 7])), [
      'unknown',
      'read by process 0 (ops 0–1) returned 7, which is not a list',
    ]);
    assert.deepEqual(verdictOf(counterBounds(named('counter')), history(['read', null, 'many'])), [
      'unknown',
      'read by process 0 (ops 0–1) returned many, which is not a number',
    ]);
  });

  it('return unknown for fractional or huge amounts', () => {
    const fraction = history(['add', 0.1, null], ['add', 0.2, null], ['read', null, 0.3]);
    assert.deepEqual(verdictOf(counterBounds(named('counter')), fraction), [
      'unknown',
      'the amount of add 0.1 by process 0 (ops 0–1) is not an integer',
    ]);
    const huge = history(['add', 9e15, null], ['add', 9e15, null], ['read', null, 18e15]);
    assert.deepEqual(verdictOf(counterBounds(named('counter')), huge), [
      'unknown',
      'the amounts are too large to sum exactly',
    ]);
  });

  it('return unknown for operations of another spec', () => {
    assert.deepEqual(verdictOf(setFull(named('set')), history(['launch', 1, null])), [
      'unknown',
      'set has no operation launch',
    ]);
    assert.deepEqual(verdictOf(neverOversold(named('register')), history(['read', null, null])), [
      'unknown',
      'register histories have no sales',
    ]);
  });

  it('return unknown if null was enqueued', () => {
    const [checker] = objectCheckers(named('queue'));
    assert(checker);
    assert.deepEqual(verdictOf(checker, history(['enqueue', null, null], ['dequeue', null, null])), [
      'unknown',
      'null was enqueued, and a dequeue of null cannot be distinguished from an empty queue',
    ]);
  });

  it('count thousands of anomalies but explain only a few', () => {
    const phantoms = Array.from({ length: 5_000 }, (_, at) => at);
    const { anomalies, stats } = setFull(named('set')).check(history(['read', null, phantoms]), unlimited);
    assert.deepEqual([anomalies.length, stats['phantom']], [16, 5_000]);
  });

  it('take the initial state into account', () => {
    const gone = history(['read', null, [2]]);
    const { anomalies } = setFull(named('set'), { initial: [1, 2] }).check(gone, unlimited);
    assert.deepEqual(
      anomalies.map(({ explanation }) => explanation),
      [
        '1 was in the initial set, but read by process 0 (ops 0–1) is missing it, and no later read contains it',
      ],
    );
    const bounds = counterBounds(named('counter'), { initial: 5 });
    assert.equal(verdictOf(bounds, history(['read', null, 5])), true);
    assert.equal(verdictOf(bounds, history(['read', null, 0])), false);
  });
});

describe('object checkers and their budgets', () => {
  for (const menu of menus)
    agreesOn(
      `an exhausted budget can only change a verdict to unknown (${menu.spec.name})`,
      fc.tuple(tapes, fc.nat(30)),
      ([tape, nodes]) => {
        const from = columnsOf(menu, tape);
        for (const checker of checkersOf(menu.spec)) {
          const { valid } = checker.check(from, nodeBudget(nodes));
          if (valid !== 'unknown') assert.equal(valid, checker.check(from, unlimited).valid);
        }
      },
      40,
    );
});

describe('object checkers on long histories', () => {
  it('handle a hundred thousand operations', () => {
    const steps = Array.from({ length: 100_000 }, (_, at) => ['add', at, null] as const);
    const all = steps.map(([, element]) => element);
    const from = history(...steps, ['read', null, all], ['read', null, all.slice(1)]);
    const { stats } = setFull(named('set')).check(from, unlimited);
    assert.deepEqual([stats['stable'], stats['lost']], [99_999, 1]);
  });

  it('handle a thousand reads of a growing set', () => {
    const all: number[] = [];
    const steps = Array.from({ length: 1_000 }, (_, at): (readonly [string, Json, Json])[] => {
      all.push(at);
      return [
        ['add', at, null],
        ['read', null, [...all]],
      ];
    });
    const from = history(...steps.flat());
    const { valid, stats } = setFull(named('set'), { linearizable: true }).check(from, unlimited);
    assert.deepEqual([valid, stats['stable'], stats['stale']], [true, 1_000, 0]);
  });
});
