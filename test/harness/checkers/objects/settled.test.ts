import assert from 'node:assert/strict';
import { settledAtNs } from '../../../../harness/checkers/objects/settled.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { register } from '../../../../harness/specs/register.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { Json } from '../../../../harness/base/json.ts';

/** The time of convergence after a write, a heal at time 100, and these reads: [node, value, response time]. */
function settled(reads: readonly (readonly [number, Json, number])[], healed = true): number | null {
  const events: Omit<Op, 'index'>[] = [
    { timeNs: 1, process: 0, type: 'invoke', f: 'write', key: 'k', value: 1 },
    { timeNs: 2, process: 0, type: 'ok', f: 'write', key: 'k', value: 1 },
    ...(healed ? [{ timeNs: 100, process: 'nemesis', type: 'info', f: 'heal', value: null } as const] : []),
    ...reads.flatMap(([node, value, timeNs]): Omit<Op, 'index'>[] => {
      const read = { timeNs, process: 0, f: 'read', key: 'k', node: nodeId(node) };
      return [
        { ...read, type: 'invoke', value: null },
        { ...read, type: 'ok', value },
      ];
    }),
  ];
  return settledAtNs(History.of(events.map((event, index) => ({ ...event, index }))), register);
}

describe('the convergence time', () => {
  it('is when every node has returned the final value', () => {
    const late: [number, Json, number][] = [
      [1, 1, 110],
      [2, null, 120],
      [1, 1, 130],
      [2, 1, 140],
    ];
    assert.equal(settled(late), 140);
    const early: [number, Json, number][] = [
      [1, 1, 110],
      [2, 1, 120],
      [1, 1, 130],
    ];
    assert.equal(settled(early), 120);
  });

  it('is extended if a node returns another value again', () => {
    const back: [number, Json, number][] = [
      [1, 1, 110],
      [2, 1, 120],
      [1, 2, 130],
      [2, 1, 140],
      [1, 1, 150],
    ];
    assert.equal(settled(back), 150);
  });

  it('is null if nodes disagree at the end, only one was read, or nothing was healed', () => {
    const apart: [number, Json, number][] = [
      [1, 1, 110],
      [2, 2, 120],
    ];
    assert.equal(settled(apart), null);
    assert.equal(settled([[1, 1, 110]]), null);
    const together: [number, Json, number][] = [
      [1, 1, 110],
      [2, 1, 120],
    ];
    assert.equal(settled(together, false), null);
  });
});
