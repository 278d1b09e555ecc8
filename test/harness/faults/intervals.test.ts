import assert from 'node:assert/strict';
import type { Json } from '../../../harness/base/json.ts';
import { faultIntervals, forNode } from '../../../harness/faults/intervals.ts';

const intervalsOf = (...events: [number, string, Json][]) =>
  faultIntervals(
    events.map(([timeNs, f, value], index) => ({
      index,
      timeNs,
      process: 'nemesis',
      type: 'info',
      f,
      value,
    })),
    100,
  );

describe('the intervals of faults', () => {
  const kill = { entry: 0, nodes: ['n1', 'n2'], changed: true };
  const failed = { problems: ['start: no'], notStarted: ['n2'] };
  const backOf = (...events: [number, string, Json][]) => {
    const [crash] = intervalsOf([10, 'start-kill', kill], ...events);
    return kill.nodes.map((node) => forNode(crash, node).toNs);
  };

  it("are read from Jepsen's names too, where a start after a kill ends it", () => {
    const names = ['kill', 'pause', 'start', 'start', 'resume', 'partition'];
    const intervals = intervalsOf(...names.map((f, at): [number, string, Json] => [10 * at, f, null]));
    assert.deepEqual(
      intervals.map(({ fault, fromNs, toNs }) => `${fault} ${fromNs}–${toNs}`),
      ['kill 0–20', 'pause 10–40', 'partition 50–100'],
    );
  });

  it('keep only the node down whose restart is slow or fails', () => {
    assert.deepEqual(backOf([20, 'stop-kill', kill], [30, 'node-ready', { node: 'n2' }]), [20, 30]);
    const notReady = { node: 'n2', ...failed };
    assert.deepEqual(backOf([20, 'stop-kill', kill], [30, 'node-not-ready', notReady]), [20, 100]);
    assert.deepEqual(backOf([20, 'stop-kill', { ...kill, ...failed }], [50, 'heal', failed]), [20, 100]);
  });

  it('end that time with the next restart that succeeds', () => {
    const stop: [number, string, Json] = [20, 'stop-kill', { ...kill, ...failed }];
    assert.deepEqual(backOf(stop, [50, 'heal', {}]), [20, 50]);
    const again = { entry: 1, nodes: ['n2'], changed: true };
    assert.deepEqual(backOf(stop, [30, 'start-kill', again], [40, 'stop-kill', again]), [20, 40]);
  });

  it('give its damage to a power loss that was healed before it reported any', () => {
    const disk = (entry: number, node: string) => ({ entry, nodes: [node], changed: false });
    const damage = { node: 'n1', fault: null, entry: null };
    const intervals = intervalsOf(
      [10, 'start-disk', disk(0, 'n1')],
      [20, 'stop-disk', disk(0, 'n1')],
      [30, 'start-disk', disk(1, 'n1')],
      [30, 'start-disk', disk(2, 'n2')],
      [30, 'heal', {}],
      [30, 'disk-damaged', damage],
    );
    assert.deepEqual(
      intervals.map((interval) => interval.damage),
      [[], [damage], []],
    );
  });

  it('give a restart to the last exit or crash of its node, not to an earlier kill', () => {
    const endsOf = (...events: [number, string, Json][]) =>
      intervalsOf([10, 'start-kill', kill], [20, 'stop-kill', kill], ...events).map(({ toNs }) => toNs);
    const exit: [number, string, Json] = [40, 'node-exited', { node: 'n2', why: 'exit code 1' }];
    const ready: [number, string, Json] = [60, 'node-ready', { node: 'n2' }];
    assert.deepEqual(endsOf(exit, ready), [20, 60]);
    assert.deepEqual(endsOf(exit, [50, 'heal', {}], ready), [20, 60]);
    assert.deepEqual(endsOf(exit, [60, 'node-not-ready', { node: 'n2', ...failed }]), [20, 100]);
    const all = { entry: 1, changed: true };
    assert.deepEqual(endsOf([40, 'start-restart-all', all], [50, 'stop-restart-all', all], ready), [20, 60]);
  });

  it('include the isolation of a node for the final reads, but no fault whose actions all failed', () => {
    const intervals = intervalsOf(
      [10, 'start-pause', { entry: 0, changed: false, problems: ['gone'] }],
      [60, 'reads-without', { nodes: ['n2'] }],
      [70, 'reads-without', { nodes: [] }],
    );
    assert.deepEqual(
      intervals.map(({ fault, nodes, fromNs, toNs }) => [fault, nodes, fromNs, toNs]),
      [['reads-without', ['n2'], 60, 70]],
    );
  });
});
