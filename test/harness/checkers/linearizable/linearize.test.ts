/** The orders that reports show are replayed here against the spec and the history, without any of the search's code. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import { linearizable } from '../../../../harness/checkers/linearizable/linearizable.ts';
import { operationsOf, type Op, type Operation } from '../../../../harness/contract/event.ts';
import type { Linearization } from '../../../../harness/contract/linearization.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { counter } from '../../../../harness/specs/counter.ts';
import { queue } from '../../../../harness/specs/queue.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import type { Json } from '../../../../harness/base/json.ts';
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

/** The operations of each round overlap, and complete in the order given. */
function inRounds(rounds: readonly (readonly (readonly [f: string, input: Json, output: Json])[])[]): Op[] {
  return rounds
    .flatMap((round) => [
      ...round.map(([f, value], process) => ({ type: 'invoke' as const, process, f, value })),
      ...round.map(([f, , value], process) => ({ type: 'ok' as const, process, f, value })),
    ])
    .map((event, index) => ({ ...event, index, timeNs: index }));
}

function linearized(checker: Checker, history: History): { found: Linearization; nodes: number } {
  let nodes = 0;
  const [found] = checker.linearize!(history, { spend: (count) => (nodes += count) >= 0 });
  return { found: found!, nodes };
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
          const history = History.of(ops);
          const { valid, anomalies } = checker.check(history, unlimited);
          const all = checker.linearize?.(History.of(ops), unlimited) ?? [];
          assert.ok(anomalies.every(({ explanation }) => explanation !== ''));
          assert.deepEqual(checker.linearize?.(history, unlimited), all, 'differs after the explanations');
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

  it('costs little if the search is stuck near the start of a long history', () => {
    const pairs = Array.from({ length: 20 }, (_, at) => [2 * at, 2 * at + 1]);
    const ops = inRounds([
      ...pairs.map((pair) => pair.map((element) => ['enqueue', element, element] as const)),
      ...pairs.flatMap((pair) => pair.toReversed().map((element) => [['dequeue', null, element] as const])),
      ...Array.from({ length: 4_000 }, () => [['dequeue', null, null] as const]),
    ]);
    const { found, nodes } = linearized(linearizable(queue), History.of(ops));
    assert.ok(found.steps.length >= 40);
    assertReal(found, ops, queue);
    assert.ok(nodes < 30_000, `${nodes} nodes`);
  });

  it('takes a violation from its explanation, unless that had another initial state', () => {
    const history = History.of(inRounds([[['read', null, 0]], [['add', 3, 3]], [['read', null, 3]]]));
    const checker = linearizable(counter, { initial: 2 });
    assert.deepEqual(checker.check(history, unlimited).anomalies[0]?.ops, [0, 1]);
    const { found, nodes } = linearized(checker, history);
    assert.deepEqual([found.blocked, nodes], [{ op: 0, states: ['2'] }, 0]);
    assert.equal(linearized(linearizable(counter, { initial: 0 }), history).found.valid, true);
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
