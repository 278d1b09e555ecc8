/** Membership faults: which node they remove, and when they are unavailable. */
import assert from 'node:assert/strict';
import {
  type ClusterView,
  type FaultEffect,
  MalformedEntry,
  type MembershipView,
  type Unavailable,
} from '../../../harness/faults/fault.ts';
import { effectOf } from '../../../harness/faults/entryEffect.ts';
import { faultOf } from '../../../harness/faults/index.ts';
import { membership } from '../../../harness/faults/membership.ts';
import { MembershipTracker } from '../../../harness/faults/membershipTracker.ts';
import { rejoinEmpty } from '../../../harness/faults/rejoinEmpty.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';

const nodes = [1, 2, 3, 4, 5].map(nodeId);
const [n3, n6] = [nodeId(3), nodeId(6)];

function view(change: Partial<MembershipView> = {}, leader: NodeId | null = n3): ClusterView {
  return {
    nodes,
    leader,
    membership: { fresh: n6, free: nodes, known: nodes, mayShrink: true, mayLoseDisk: true, ...change },
  };
}

function change(
  params: ScheduleEntry['params'],
  seen: ClusterView = view(),
  seed = 1,
): FaultEffect | Unavailable {
  return membership.effect(params, seen, createPrng(seed));
}

function why(effect: FaultEffect | Unavailable): string {
  assert('unavailable' in effect);
  return effect.unavailable;
}

describe('the membership fault', () => {
  it('adds a new node, removes a member, or permanently replaces one', () => {
    assert.deepEqual(change({ mode: 'add', target: 'new' }), {
      members: { leaves: null, joins: n6, isPermanent: false, isLost: false },
      resolved: { target: 'new', nodes: [n6], mode: 'add' },
    });
    assert.deepEqual(change({ mode: 'remove', target: 'leader' }), {
      members: { leaves: n3, joins: null, isPermanent: false, isLost: false },
      resolved: { target: 'leader', nodes: [n3], mode: 'remove' },
    });
    assert.deepEqual(change({ mode: 'replace', nodes: ['n3'] }), {
      members: { leaves: n3, joins: n6, isPermanent: true, isLost: false },
      resolved: { target: 'named', nodes: [n3], joins: n6, mode: 'replace' },
    });
  });

  it('generates every mode, and removes or replaces the leader when aimed at it', () => {
    const drawn = (aim?: 'leader'): Set<string> =>
      new Set(
        Array.from({ length: 60 }, (_, seed) => {
          const { mode, target } = membership.generate(createPrng(seed), { nodes, ...(aim && { aim }) });
          return JSON.stringify([mode, target]);
        }),
      );
    assert.deepEqual([...drawn()].sort(), [
      '["add","new"]',
      '["remove","leader"]',
      '["remove","one"]',
      '["replace","leader"]',
      '["replace","one"]',
    ]);
    assert.deepEqual([...drawn('leader')].sort(), ['["remove","leader"]', '["replace","leader"]']);
  });

  it('removes only members that no other entry involves, and leaves enough of them', () => {
    const free = [nodeId(2)];
    for (let seed = 0; seed < 20; seed++) {
      const effect = change({ mode: 'remove', target: 'one' }, view({ free }), seed);
      assert(!('unavailable' in effect));
      assert.equal(effect.members?.leaves, 'n2');
    }
    assert.match(
      why(change({ mode: 'remove', target: 'leader' }, view({ free }))),
      /n3 is involved in another membership fault/,
    );
    assert.match(why(change({ mode: 'remove', target: 'one' }, view({ free: [] }))), /every member/);
    assert.match(why(change({ mode: 'remove', target: 'one' }, view({ mayShrink: false }))), /too few/);
    assert.match(
      why(change({ mode: 'add', target: 'new' }, view({ fresh: null }))),
      /all node names have been used once/,
    );
  });

  it('is unavailable if the membership is fixed, and waits for a leader if it targets one', () => {
    for (const params of [
      { mode: 'add', target: 'new' },
      { mode: 'remove', target: 'one' },
    ])
      assert.match(why(change(params, { nodes, leader: n3 })), /does not support membership changes/);
    assert.deepEqual(change({ mode: 'remove', target: 'leader' }, view({}, null)), {
      unavailable: 'no leader is known',
      isTransient: true,
    });
  });

  it('rejects invalid parameters', () => {
    for (const params of [
      { mode: 'add', target: 'one' },
      { mode: 'remove', target: 'minority' },
      { mode: 'remove', nodes: ['n1', 'n2'] },
      { mode: 'remove', nodes: ['n9'] },
      { mode: 'evict', target: 'one' },
    ])
      assert.throws(() => change(params), MalformedEntry, JSON.stringify(params));
  });
});

describe('the rejoin-empty fault', () => {
  const lose = (seen: ClusterView): FaultEffect | Unavailable =>
    rejoinEmpty.effect({ target: 'leader' }, seen, createPrng(1));

  it('erases a disk, and replaces the node under a new name', () => {
    assert.deepEqual(lose(view()), {
      members: { leaves: n3, joins: n6, isPermanent: true, isLost: true },
      resolved: { target: 'leader', nodes: [n3], joins: n6 },
    });
  });

  it('is unavailable if it could lose the majority, or the membership is fixed', () => {
    assert.match(why(lose(view({ mayLoseDisk: false }))), /could lose the majority/);
    assert.match(why(lose({ nodes, leader: n3 })), /does not support membership changes/);
  });
});

describe('an entry that names a node which has left the cluster', () => {
  const entries: readonly (readonly [string, ScheduleEntry['params']])[] = [
    ['kill', { nodes: ['n2', 'n3'] }],
    ['membership', { mode: 'remove', nodes: ['n3'] }],
    ['partition', { from: ['n1'], to: ['n3'] }],
    ['partition', { between: [['n3'], ['n1']] }],
  ];
  for (const [fault, params] of entries)
    it(`has no target: ${fault} ${JSON.stringify(params)}`, () => {
      const tracker = new MembershipTracker(nodes, false);
      const effectNow = () =>
        effectOf(
          faultOf({ fault }),
          params,
          { nodes: tracker.members, leader: null, membership: tracker.view },
          createPrng(1),
        );
      tracker.start(0, { leaves: n3, joins: null, isPermanent: false, isLost: false });
      assert.equal(why(effectNow()), 'n3 is not a member');
      tracker.end(0);
      assert(!('unavailable' in effectNow()));
    });
});
