import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { guarantees, type Guarantee } from '../../../harness/contract/guarantee.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { specs } from '../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../harness/specs/spec.ts';
import { recordedCheckPlan } from '../../../harness/verdict/checkPlan.ts';
import { checkerOf, comparesTimes, implies } from '../../../harness/verdict/levels.ts';
import { runChecks, type CheckOutcome } from '../../../harness/verdict/runChecks.ts';
import { agreesOn } from '../checkers/fuzz.ts';
import { historyOf, menus, type Menu } from '../checkers/objects/randomObjects.ts';
import { behaviours, correctHistory, corrupted, drawFrom, type Draw } from '../checkers/randomHistory.ts';

function named(name: string): SequentialSpec {
  const spec = specs.find((one) => one.name === name);
  assert(spec);
  return spec;
}

function transactions(name: string, write: string, read: (draw: Draw) => number | number[] | null): Menu {
  return {
    spec: named(name),
    ask: (draw) => [
      'txn',
      Array.from({ length: 1 + draw(2) }, () =>
        draw(2) ? ['r', draw(2), null] : [write, draw(2), 1 + draw(3)],
      ),
    ],
    answer: (_, value, draw) =>
      (value as [string, number, number][]).map(([f, key, one]) => [f, key, f === 'r' ? read(draw) : one]),
  };
}

const register = (draw: Draw) => (draw(2) ? null : 1 + draw(3));

const allMenus: readonly Menu[] = [
  ...menus,
  transactions('rw-register', 'w', register),
  transactions('long-fork', 'w', register),
  transactions('list-append', 'append', (draw) => Array.from({ length: draw(4) >> 1 }, () => 1 + draw(3))),
  {
    spec: named('echo'),
    ask: (draw) => ['echo', draw(2)],
    answer: (_, value, draw) => (draw(6) ? value : 2),
  },
  {
    spec: named('etcd'),
    ask: (draw) => (draw(2) ? ['grant', { lease: 1 + draw(2) }] : ['revoke', { lease: 1 + draw(2) }]),
    answer: (_f, _value, draw) => ({ revision: draw(5) ? 1 : 2 }),
  },
];

/** The same operations of each process, with the processes one after another, which breaks real-time order. */
function processByProcess(history: readonly Op[]): Op[] {
  return history
    .toSorted((a, b) => Number(b.process) - Number(a.process))
    .map((op, index) => ({ ...op, index, timeNs: 1e6 * index }));
}

/** Generators of histories for a spec: random responses, and nearly correct ones. */
function generatorsOf(spec: SequentialSpec): ((tape: readonly number[]) => Op[])[] {
  const ofSpec = (one: { spec: SequentialSpec }) => one.spec === spec;
  return [
    ...allMenus
      .filter(ofSpec)
      .map((menu) => (tape: readonly number[]) => historyOf(menu, tape, 5, spec.byKey ? 1 : 0)),
    ...behaviours.filter(ofSpec).map((behaviour) => (tape: readonly number[]) => {
      const draw = drawFrom(tape);
      const shape = { operations: 3 + draw(6), processes: 1 + draw(3), keys: 1, crashOneIn: 8, failOneIn: 8 };
      return corrupted(correctHistory(behaviour, draw, shape), draw, draw(2));
    }),
  ];
}

function outcomeOf(history: History, spec: SequentialSpec, level: Guarantee): CheckOutcome {
  const effort = {
    budget: nodeBudget(1_000_000),
    strongest: 'never',
    measured: 'never',
    minimisedMax: 0,
  } as const;
  return runChecks(history, recordedCheckPlan({ spec }, [level]), effort);
}

function whyViolated({ checkers }: CheckOutcome): string {
  return [...checkers]
    .flatMap(([name, { anomalies }]) => anomalies.map((one) => `${name}: ${one.explanation}`))
    .join('\n');
}

describe('a weaker guarantee never fails for a reason that it permits', () => {
  for (const spec of specs) {
    const levels = guarantees.filter((level) => checkerOf(level, { spec }) !== null);
    const generators = generatorsOf(spec);
    let passes = 0;
    agreesOn(
      spec.name,
      fc.tuple(fc.array(fc.nat(0xffff), { minLength: 60, maxLength: 90 }), fc.nat(100), fc.boolean()),
      ([tape, choice, isReordered]) => {
        const ops = generators[choice % generators.length]?.(tape);
        assert(ops, `there is no generator for ${spec.name}`);
        const history = History.of(isReordered ? processByProcess(ops) : ops);
        const outcomes = new Map(levels.map((level) => [level, outcomeOf(history, spec, level)]));
        for (const [stronger, above] of outcomes) {
          // Invariants hold in every legal order of the operations, so they cannot contradict a level that found one.
          const hasOrder = implies(stronger, 'sequential') && above.levels.held.includes(stronger);
          if (hasOrder) assert.notEqual(above.valid, false, `${stronger} holds, but ${whyViolated(above)}`);
          if (above.valid !== true) continue;
          passes++;
          for (const [weaker, below] of outcomes) {
            if (!implies(stronger, weaker)) continue;
            assert.notEqual(
              below.valid,
              false,
              `${stronger} passes, but not ${weaker}. ${whyViolated(below)}`,
            );
            if (weaker === 'sequential' && comparesTimes(stronger)) assert.equal(below.valid, true);
          }
        }
      },
      100,
    );
    it(`${spec.name}: enough histories pass`, () => {
      assert(passes >= 10, `${passes}`);
    });
  }
});
