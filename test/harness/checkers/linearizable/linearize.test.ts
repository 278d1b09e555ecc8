/** The orders that reports show are replayed here against the spec and the history, without any of the search's code. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import { linearizable } from '../../../../harness/checkers/linearizable/linearizable.ts';
import { operationsOf, type Op, type Operation } from '../../../../harness/contract/event.ts';
import type { Linearization } from '../../../../harness/contract/linearization.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { behaviours, correctHistory, drawFrom, corrupted } from '../randomHistory.ts';

const endOf = ({ completion }: Operation): number =>
  completion?.type === 'ok' ? completion.index : Infinity;

/** Asserts that the steps are legal, respect real time, and skip no operation that had to come first. */
function assertReal(found: Linearization, ops: readonly Op[], spec: SequentialSpec): void {
  const left = new Map(
    operationsOf(ops)
      .filter(({ invocation }) => !spec.byKey || invocation.key === found.key)
      .filter(({ completion }) => completion?.type !== 'fail')
      .map((operation) => [operation.invocation.index, operation]),
  );
  let state = spec.init();
  assert.equal(found.initial, spec.nameOf(state));
  for (const step of found.steps) {
    const operation = left.get(step.op);
    assert.ok(operation, `op ${step.op} failed, is repeated or has another key`);
    left.delete(step.op);
    for (const other of left.values()) assert.ok(endOf(other) > step.op, `op ${step.op} comes too early`);
    const { invocation, completion } = operation;
    state = spec.step(state, invocation, completion?.type === 'ok' ? { value: completion.value } : 'unknown');
    assert.notEqual(state, 'inconsistent');
    assert.equal(step.state, spec.nameOf(state));
  }
  const firstLeft = Math.min(...[...left.values()].map(endOf));
  if (found.valid === true) assert.equal(firstLeft, Infinity);
  if (found.blocked) assert.equal(endOf(left.get(found.blocked.op) as Operation), firstLeft);
}

describe('the linearization for a report', () => {
  const shape = { operations: 14, processes: 4, keys: 2, crashOneIn: 6, failOneIn: 8 };
  const tapes = fc.array(fc.nat(1_000), { minLength: 250, maxLength: 250 });

  it('replays against every spec, respects real time, and agrees with the verdict', async () => {
    const seen = new Set<unknown>();
    for (const behaviour of behaviours)
      await fc.assert(
        fc.property(tapes, fc.nat(2), (tape, wrong) => {
          const draw = drawFrom(tape);
          const ops = corrupted(correctHistory(behaviour, draw, shape), draw, wrong);
          const checker = linearizable(behaviour.spec);
          const { valid, anomalies } = checker.check(History.of(ops), unlimited);
          const all = checker.linearize?.(History.of(ops), unlimited) ?? [];
          for (const found of all) {
            assertReal(found, ops, behaviour.spec);
            assert.equal(found.valid, !anomalies.some(({ key }) => key === found.key));
            assert.equal(found.blocked === undefined, found.valid);
            seen.add(found.valid);
          }
          if (valid === false) assert.ok(all.some(({ blocked }) => blocked));
        }),
        { seed: 24, numRuns: 50 },
      );
    assert.deepEqual(seen, new Set([true, false]));
  });

  it('is a legal prefix, marked unknown, when the budget runs out', () => {
    const [behaviour] = behaviours;
    assert.ok(behaviour);
    const prng = createPrng(1);
    const draw = (below: number): number => Math.floor(prng.next() * below);
    const ops = correctHistory(behaviour, draw, { ...shape, operations: 1_500, keys: 1, crashOneIn: 0 });
    const [found] = linearizable(behaviour.spec).linearize?.(History.of(ops), nodeBudget(100)) ?? [];
    assert.equal(found?.valid, 'unknown');
    assert.ok(found.steps.length > 0);
    assertReal(found, ops, behaviour.spec);
  });
});
