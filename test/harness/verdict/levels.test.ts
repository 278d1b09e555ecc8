import assert from 'node:assert/strict';
import { nodeBudget, unlimited } from '../../../harness/checkers/budget.ts';
import { checkerOf, defaultLevels, implies, objectCheckers } from '../../../harness/verdict/levels.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { workloadsOf } from '../../../harness/engine/workloadSupport.ts';
import { claimCheckers } from '../../../harness/results/claimCheckers.ts';
import { specNamed, specs } from '../../../harness/specs/index.ts';
import { casRegister } from '../../../harness/specs/register.ts';
import { models } from '../../../nodes/index.ts';
import { guarantees, type Guarantee } from '../../../harness/contract/guarantee.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../../harness/contract/system.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import type { Json } from '../../../harness/base/json.ts';

/** All combinations of the choice options. Other options keep their defaults. */
function optionValues({ options }: NodeModel): OptionValues[] {
  return options.reduce<OptionValues[]>(
    (all, option) => {
      const values = option.type === 'choice' ? option.choices : [option.default];
      return all.flatMap((some) => values.map((value) => ({ ...some, [option.name]: value })));
    },
    [{}],
  );
}

describe('levels', () => {
  for (const model of models)
    for (const workload of workloadsOf(model))
      it(`the claim of ${model.name} is checked in ${workload.name}, directly or by a substitute`, () => {
        const options = { ...defaultOptions(model), ...model.defaultsFor?.(workload.name) };
        const claim = model.claim(options);
        assert(claim.guarantees.length > 0);
        const { levels, instead } = claimCheckers(workload, claim, null);
        for (const level of levels) assert.equal(workload.checker(level)?.name, level);
        const isChecked = (level: Guarantee): boolean =>
          levels.some((checked) => implies(checked, level)) || (instead[level]?.length ?? 0) > 0;
        assert(claim.guarantees.some(isChecked));
      });

  for (const model of models)
    it(`every level that ${model.name} can claim has a checker in some workload`, () => {
      const claimed = new Set(optionValues(model).flatMap((options) => model.claim(options).guarantees));
      const served = workloadsOf(model);
      for (const level of claimed)
        assert(
          served.some((workload) => workload.checker(level)?.name === level),
          `${level} has a checker`,
        );
    });

  it('each have a checker for some spec', () => {
    for (const level of guarantees)
      assert(
        specs.some((spec) => checkerOf(level, { spec }) !== null),
        `${level} has a checker`,
      );
  });

  it('have checkers of the same name, which do not reject an empty history', () => {
    for (const spec of specs)
      for (const level of guarantees) {
        const checker = checkerOf(level, { spec });
        if (!checker) continue;
        assert.equal(checker.name, level);
        assert(checker.meaning.length > 10, `${level} of ${spec.name} has a description`);
        assert.notEqual(checker.check(History.of([]), nodeBudget(1_000)).valid, false);
      }
  });

  const initialStates: readonly [
    spec: string,
    initial: Json,
    f: string,
    asked: Json,
    answers: readonly Json[],
  ][] = [
    ['register', 1, 'read', null, [1]],
    ['append', [1, 2], 'read', null, [[1, 2]]],
    ['list-append', { x: [1] }, 'txn', [['r', 'x', null]], [[['r', 'x', [1]]]]],
    ['rw-register', { x: 1 }, 'txn', [['r', 'x', null]], [[['r', 'x', 1]]]],
    ['set', [1], 'read', null, [[1]]],
    ['queue', [null, 1], 'dequeue', null, [null, 1, null]],
    ['counter', 3, 'read', null, [3]],
    ['inventory', 3, 'read', null, [3]],
    ['bank', { a: 1 }, 'read', null, [{ a: 1 }]],
  ];
  for (const [name, initial, f, input, outputs] of initialStates)
    it(`do not reject a read of the initial state (${name})`, () => {
      const events = outputs.flatMap((output, at) => [
        { type: 'invoke' as const, process: 0, f, value: input, index: 2 * at, timeNs: 2 * at },
        { type: 'ok' as const, process: 0, f, value: output, index: 2 * at + 1, timeNs: 2 * at + 1 },
      ]);
      const spec = specNamed(name);
      assert(spec);
      const levels = guarantees.flatMap((level) => checkerOf(level, { spec, initial }) ?? []);
      for (const checker of [...levels, ...objectCheckers({ spec, initial })]) {
        const { valid, reason } = checker.check(History.of(events), unlimited);
        assert.notEqual(valid, false, checker.name);
        assert.equal(valid === 'unknown', reason !== undefined, checker.name);
      }
    });

  it('hold if a total order explains all reads, even with repeated values', () => {
    const steps = (...outputs: readonly Json[]): History =>
      History.of(
        [
          { process: 0, type: 'invoke' as const, f: 'write', value: 1 },
          { process: 0, type: 'ok' as const, f: 'write', value: 1 },
          { process: 1, type: 'invoke' as const, f: 'write', value: 1 },
          { process: 1, type: 'ok' as const, f: 'write', value: 1 },
          ...outputs.flatMap((value) => [
            { process: 2, type: 'invoke' as const, f: 'read', value: null },
            { process: 2, type: 'ok' as const, f: 'read', value },
          ]),
        ].map((event, index) => ({ ...event, index, timeNs: index })),
      );
    const weak = guarantees.filter((level) => implies('sequential', level) && level !== 'sequential');
    assert.equal(weak.length, 8);
    for (const level of weak) {
      const valid = (history: History): unknown =>
        checkerOf(level, { spec: casRegister })?.check(history, unlimited).valid;
      assert.equal(valid(steps(null, 1, 1)), true, level);
      // No total order explains this, but that alone does not refute a weaker level.
      assert.notEqual(valid(steps(1, null)), true, level);
    }
  });

  it('have no checker for specs to which they do not apply', () => {
    assert.equal(checkerOf('mutual-exclusion', { spec: casRegister }), null);
    assert.equal(checkerOf('never-oversold', { spec: casRegister }), null);
    assert.equal(checkerOf('read-committed', { spec: casRegister }), null);
  });

  it('include a checkable default for every spec', () => {
    for (const spec of specs)
      for (const level of defaultLevels(spec)) assert(checkerOf(level, { spec }), `${level} of ${spec.name}`);
    assert.deepEqual(defaultLevels(casRegister), ['linearizable']);
  });
});
