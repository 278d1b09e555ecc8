import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { createPrng } from '../../../../../harness/base/prng.ts';
import { nodeBudget } from '../../../../../harness/checkers/budget.ts';
import { lifoStack } from '../../../../../harness/checkers/linearizable/fast/lifoStack.ts';
import { linearizable } from '../../../../../harness/checkers/linearizable/linearizable.ts';
import type { Op } from '../../../../../harness/contract/event.ts';
import type { Verdict } from '../../../../../harness/contract/verdict.ts';
import { History } from '../../../../../harness/history/columns/history.ts';
import { stack } from '../../../../../harness/specs/stack.ts';
import { agreesOn } from '../../fuzz.ts';
import type { Draw } from '../../randomHistory.ts';
import { matchesReference } from './histories.ts';
import { smallShape, stackHistory, tangledHistory } from './stackHistories.ts';

function drawOf(seed: number): Draw {
  const prng = createPrng(seed);
  return (below) => prng.int(0, below);
}

describe('the special case for stacks agrees with brute force', () => {
  const seen = new Map<string, number>();
  const property = matchesReference({ specialCase: lifoStack, spec: stack, seen, isWitnessAlone: true });
  const draws = fc.noShrink(fc.noBias(fc.nat())).map(drawOf);
  agreesOn(
    'on nearly correct stacks',
    draws.map((draw) => stackHistory(draw, smallShape(draw, 14))),
    property,
    1_000,
  );
  agreesOn('on arbitrary intervals', draws.map(tangledHistory), property, 1_000);
  it('and decides nearly all of them', () => {
    const [valid = 0, invalid = 0, undecided = 0] = ['valid', 'invalid', 'undecided'].map((name) =>
      seen.get(name),
    );
    assert(Math.min(valid, invalid) > 20 * undecided, JSON.stringify([...seen]));
  });
});

/** Appends operations, each written as its name and value, its start and its end. `pop ?` has an unknown outcome. */
function followedBy(history: readonly Op[], ...operations: (readonly [string, number, number])[]): Op[] {
  const events = operations.flatMap(([call, start, end], at) => {
    const [f = '', value = null] = call.split(' ');
    const process = history.length + at;
    return [
      { timeNs: start, process, type: 'invoke', f, value: f === 'push' ? value : null },
      {
        timeNs: end,
        process,
        f,
        ...(value === '?' ? ({ type: 'info', value: null } as const) : ({ type: 'ok', value } as const)),
      },
    ] as const;
  });
  events.sort((a, b) => a.timeNs - b.timeNs);
  return [...history, ...events].map((event, index) => ({ ...event, index, timeNs: index }));
}

function verdictOf(history: readonly Op[]): Verdict {
  const verdict = linearizable(stack).check(History.of(history), nodeBudget(100_000));
  assert.equal(verdict.stats['searchNodes'], 0);
  return verdict;
}

const explanationOf = (history: readonly Op[]): string =>
  verdictOf(history).anomalies[0]?.explanation.replaceAll(/ by process \d+ \(ops [\d–]+\)/g, '') ?? 'valid';

describe('stacks are decided without a search', () => {
  const shape = { operations: 10_000, overlap: 8, pushPercent: 48, lostPercent: 0, wrongPercent: 0 };

  for (const openPercent of [0, 10])
    it(`10,000 operations, ${openPercent}% of them open, and four more that are out of order`, () => {
      const correct = stackHistory(drawOf(1), { ...shape, openPercent });
      assert.equal(verdictOf(correct).valid, true);
      const wrong = followedBy(correct, ['push a', 0, 1], ['push b', 2, 3], ['pop a', 4, 5], ['pop b', 6, 7]);
      assert.equal(verdictOf(wrong).anomalies[0]?.ops.length, 8);
      assert.equal(
        explanationOf(wrong),
        'pop returned a, but b was above a in the stack: push a completed before push b started, and b was not popped until pop.',
      );
    });

  it('three values conflict although each two of them fit', () => {
    const historyWith = (pushStart: number): Op[] =>
      followedBy(
        [],
        ['push a', 0, 2],
        ['pop a', 6, 9],
        ['push b', 1, 4],
        ['pop b', 8, 11],
        ['push c', pushStart, 7],
        ['pop c', 12, 13],
      );
    assert.match(
      explanationOf(historyWith(3)),
      /^the stack always held one of a, b and c .*b was popped too early.*push c started too late\.$/,
    );
    assert.equal(explanationOf(historyWith(1.5)), 'valid');
  });

  it('an open pop removes one value, and only after it has started', () => {
    const buried = [
      ['push a', 0, 1],
      ['push b', 2, 3],
      ['push c', 4, 5],
      ['pop ?', 6, 7],
      ['pop a', 8, 10],
    ] as const;
    assert.equal(explanationOf(followedBy([], ...buried, ['pop ?', 9, 12])), 'valid');
    assert.match(
      explanationOf(followedBy([], ...buried, ['pop ?', 11, 12])),
      /^pop returned a, so [bc] and [bc] had to be gone: .* only 1 pop with an unknown outcome had started\.$/,
    );
  });
});
