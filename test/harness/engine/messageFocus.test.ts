import assert from 'node:assert/strict';
import type { Op } from '../../../harness/contract/event.ts';
import { distanceIn } from '../../../harness/engine/messageFocus.ts';

/** Each operation is its start, its end, its name, its key and its value. */
const history = (
  [
    [10, 11, 'write', 'a', 1],
    [40, 50, 'write', 'b', 2],
    [90, 91, 'read', 'a', null],
  ] as const
).flatMap(([fromNs, toNs, f, key, value], at): readonly Op[] => [
  { index: 2 * at, timeNs: fromNs, process: 0, type: 'invoke', f, key, value },
  { index: 2 * at + 1, timeNs: toNs, process: 0, type: 'ok', f, key, value },
]);

const byDistance = (distanceOf: (timeNs: number) => number): readonly number[] =>
  [10, 45, 90, 120].toSorted((one, other) => distanceOf(one) - distanceOf(other));

describe('the focus of the message log', () => {
  it('is on a violation and the writes of its key, then on the time between them', () => {
    const anomalies = [{ kind: 'diverged', ops: [4, 5], key: 'a', explanation: '' }];
    const checkers = { convergence: { valid: false, anomalies, stats: {} } };
    assert.deepEqual(byDistance(distanceIn(history, { checkers })), [10, 90, 45, 120]);
  });

  it('is on the slowest operation if there is no violation', () => {
    assert.equal(byDistance(distanceIn(history, { checkers: {} }))[0], 45);
  });
});
