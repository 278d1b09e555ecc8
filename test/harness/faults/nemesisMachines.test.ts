/** The nemesis and machine faults: clock jumps, clock drift and disk damage. */
import assert from 'node:assert/strict';
import { faultReports } from '../../../harness/faults/faultReports.ts';
import type { NemesisEvent, Op } from '../../../harness/contract/event.ts';
import { Nemesis } from '../../../harness/faults/nemesis.ts';
import type { ClusterAction } from '../../../harness/contract/runtime.ts';
import type { NodeId } from '../../../harness/base/ids.ts';
import { entry, n1, n2, nodes as five } from './toyCluster.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';

const nodes = five.slice(0, 3);

describe('the nemesis and clocks', () => {
  /** Advances the nemesis to each time that it requests, and returns the clock actions with their times. */
  function clocksOver(
    schedule: readonly ScheduleEntry[],
    startMs: number,
    endMs: number,
  ): [number, string][] {
    const nemesis = new Nemesis({ nodes, schedule });
    const seen: [number, string][] = [];
    const note = (nowMs: number, actions: readonly ClusterAction[]): void => {
      for (const action of actions)
        if (action.kind === 'clock') seen.push([nowMs, `${action.node} ${action.offsetMs}`]);
    };
    for (let nowMs: number | null = startMs; nowMs !== null && nowMs <= endMs; nowMs = nemesis.nextMs) {
      let step = nemesis.advance(nowMs, n1);
      for (; step.actions.length > 0; step = nemesis.performed([])) note(nowMs, step.actions);
    }
    return seen;
  }

  it('sums the offsets of several entries, and undoes each separately', () => {
    const schedule = [
      entry(0, 'clock', 100, 1000, { nodes: ['n1'], offsetMs: 500, driftMs: 0 }),
      entry(1, 'clock', 300, 400, { nodes: ['n1', 'n2'], offsetMs: -200, driftMs: 0 }),
    ];
    assert.deepEqual(clocksOver(schedule, 100, 5000), [
      [100, 'n1 500'],
      [300, 'n1 300'],
      [300, 'n2 -200'],
      [700, 'n1 500'],
      [700, 'n2 0'],
      [1100, 'n1 0'],
    ]);
  });

  it('steps a drifting clock every 250 ms, and resets it at the end', () => {
    const drift = entry(0, 'clock', 100, 600, { nodes: ['n2'], offsetMs: 0, driftMs: -25 });
    assert.deepEqual(clocksOver([drift], 100, 5000), [
      [100, 'n2 -25'],
      [350, 'n2 -50'],
      [600, 'n2 -75'],
      [700, 'n2 0'],
    ]);
    // An entry may start at a fraction of a millisecond. Every step still happens, and time advances.
    const times = clocksOver([drift], 100.7, 5000).map(([nowMs]) => nowMs);
    assert.deepEqual(times, [100.7, 350, 600, 701]);
  });

  it('moves the clock of a node after its restart, not in the same batch', () => {
    const nemesis = new Nemesis({
      nodes,
      schedule: [
        entry(0, 'kill', 0, 100, { nodes: ['n1'] }),
        entry(1, 'clock', 100, 100, { nodes: ['n1'], offsetMs: 9, driftMs: 0 }),
      ],
    });
    nemesis.advance(0, null);
    nemesis.performed([]);
    assert.deepEqual(nemesis.advance(100, null).actions, [{ kind: 'start', node: n1 }]);
    assert.deepEqual(nemesis.performed([]).actions, [{ kind: 'clock', node: n1, offsetMs: 9 }]);
  });
});

describe('the nemesis and disks', () => {
  const schedule = [entry(0, 'disk', 0, 1000, { nodes: ['n1', 'n2'], damage: 'tear' })];

  /** The events of a power loss that damaged unsynced data on these nodes. */
  function eventsOf(found: readonly NodeId[]): readonly NemesisEvent[] {
    const nemesis = new Nemesis({ nodes, schedule });
    assert.deepEqual(nemesis.advance(0, n1).actions, [
      { kind: 'kill', node: n1, damage: 'tear' },
      { kind: 'kill', node: n2, damage: 'tear' },
    ]);
    for (const node of found) nemesis.damaged(node, { what: 'tear: 3 records were not synced' });
    return nemesis.performed([]).events;
  }

  const reported = (events: readonly NemesisEvent[]): Op[] => [
    ...events.map(({ f, value }, index): Op => ({
      ...{ index, timeNs: 0, process: 'nemesis', type: 'info' },
      ...{ f, value },
    })),
    { index: events.length, timeNs: 1, process: 0, type: 'invoke', f: 'read', value: null },
  ];

  it('records the damage after the start of the entry that caused it', () => {
    const [start, damaged] = eventsOf([n2]);
    assert.equal(start?.f, 'start-disk');
    assert.equal(start.value['changed'], false);
    assert.deepEqual(damaged, {
      f: 'disk-damaged',
      value: { node: n2, what: 'tear: 3 records were not synced', fault: 'disk', entry: 0 },
    });
  });

  it('counts the fault as effective even if nothing was damaged, because its nodes were down', () => {
    for (const damaged of [[n2], []])
      assert.equal(faultReports(reported(eventsOf(damaged)), { faults: ['disk'] })['disk']?.effective, true);
  });

  it('applies the most destructive of the faults that take a node down', () => {
    const nemesis = new Nemesis({
      nodes,
      schedule: [
        entry(0, 'stop', 0, 1000, { nodes: ['n1'] }),
        entry(1, 'disk', 0, 1000, { nodes: ['n1'], damage: 'flip' }),
        entry(2, 'kill', 0, 1000, { nodes: ['n1'] }),
      ],
    });
    assert.deepEqual(nemesis.advance(0, null).actions, [{ kind: 'kill', node: n1, damage: 'flip' }]);
  });
});
