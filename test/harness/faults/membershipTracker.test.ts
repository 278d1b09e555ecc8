/** Membership tracking, in fixed scenarios and in random ones where the cluster applies only some requests. */
import assert from 'node:assert/strict';
import { membership } from '../../../harness/faults/membership.ts';
import { rejoinEmpty } from '../../../harness/faults/rejoinEmpty.ts';
import { MembershipTracker, type MemberStatus } from '../../../harness/faults/membershipTracker.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';

const [n1, n2, n3, n4] = [1, 2, 3, 4].map(nodeId) as [NodeId, NodeId, NodeId, NodeId];
const three = [n1, n2, n3];
const add = { leaves: null, joins: n4, isPermanent: false, isLost: false };
const lose = { leaves: n2, joins: n4, isPermanent: true, isLost: true };

function settle(tracker: MembershipTracker): void {
  for (const { kind, node } of tracker.dueChanges) {
    tracker.requested(node);
    tracker.recordOutcome(node, kind === 'add' ? 'member' : 'outside');
  }
}

describe('membership tracking', () => {
  it('adds a node while an entry is active, and discards it once its removal is confirmed', () => {
    const tracker = new MembershipTracker(three, false);
    assert.equal(tracker.view?.fresh, n4);
    tracker.start(7, add);
    assert.deepEqual(tracker.nodes, [n1, n2, n3, n4]);
    assert.deepEqual(tracker.dueChanges, [{ kind: 'add', node: n4 }]);
    settle(tracker);
    assert(tracker.isSettled);
    tracker.end(7);
    assert.deepEqual(tracker.dueChanges, [{ kind: 'remove', node: n4 }]);
    assert.deepEqual(tracker.nodes, [n1, n2, n3, n4], 'it runs until its removal is confirmed');
    settle(tracker);
    assert.deepEqual([tracker.nodes, tracker.confirmed], [three, three]);
    assert.equal(tracker.view.fresh, 'n5', 'no name is used twice');
  });

  it('keeps a new node for as long as it may have become a member', () => {
    const tracker = new MembershipTracker(three, false);
    tracker.start(1, add);
    tracker.requested(n4);
    tracker.end(1);
    assert.deepEqual(tracker.nodes, [n1, n2, n3, n4], 'the response is still pending');
    tracker.recordOutcome(n4, 'unclear');
    assert.deepEqual(tracker.dueChanges, [{ kind: 'remove', node: n4 }]);
    tracker.requested(n4);
    tracker.recordOutcome(n4, null);
    assert.equal(tracker.isSettled, false, 'a rejection proves nothing about the earlier attempt');
    assert.equal(tracker.nodes.includes(n4), true);
    settle(tracker);
    assert.deepEqual(tracker.nodes, three);
  });

  it('changes nothing after a rejected attempt', () => {
    const tracker = new MembershipTracker(three, false);
    tracker.start(1, add);
    tracker.requested(n4);
    assert.equal(tracker.recordOutcome(n4, null), 1);
    assert.deepEqual(tracker.confirmed, three);
    assert.deepEqual(tracker.dueChanges, [{ kind: 'add', node: n4 }]);
  });

  it('drops a lost node at once, replaces it when the entry ends, and defers other removals', () => {
    const tracker = new MembershipTracker([...three, n4, nodeId(5)], false);
    tracker.start(1, { ...lose, joins: nodeId(6) });
    assert.equal(tracker.nodes.includes(n2), false);
    assert.deepEqual(tracker.dueChanges, []);
    assert.equal(tracker.view?.mayLoseDisk, false);
    tracker.start(2, { leaves: n3, joins: null, isPermanent: false, isLost: false });
    assert.deepEqual(tracker.dueChanges, [], 'the lost node must be removed first');
    tracker.end(1);
    assert.deepEqual(tracker.dueChanges, [
      { kind: 'remove', node: n2 },
      { kind: 'add', node: 'n6' },
    ]);
    tracker.recordOutcome(n2, 'outside');
    assert.deepEqual(tracker.dueChanges, [
      { kind: 'remove', node: n3 },
      { kind: 'add', node: 'n6' },
    ]);
  });

  it('allows no removal or disk loss that could lose the majority', () => {
    const tracker = new MembershipTracker(three, false);
    assert.deepEqual(tracker.view, {
      fresh: n4,
      free: three,
      known: three,
      mayShrink: true,
      mayLoseDisk: true,
    });
    tracker.start(1, { leaves: n1, joins: null, isPermanent: false, isLost: false });
    assert.deepEqual(tracker.view, {
      fresh: n4,
      free: [n2, n3],
      known: three,
      mayShrink: false,
      mayLoseDisk: false,
    });
    settle(tracker);
    assert.equal(tracker.view.mayLoseDisk, false, 'neither of two members may be lost');
    assert.equal(new MembershipTracker([n1], false).view?.mayShrink, false);
    assert.equal(new MembershipTracker(three, true).view, undefined);
  });

  it('always returns to the initial size once all entries have ended', () => {
    for (let seed = 0; seed < 200; seed++) runRandomScenario(createPrng(seed));
  });
});

/** Entries start and end while changes are confirmed, rejected or indeterminate. At the end all are confirmed. */
function runRandomScenario(prng: Prng): void {
  const first = Array.from({ length: prng.int(1, 6) }, (_, at) => nodeId(at + 1));
  const tracker = new MembershipTracker(first, false);
  const active: number[] = [];
  const gone = new Set<NodeId>();
  let known: readonly NodeId[] = first;
  for (let step = 0; step < 60; step++) {
    if (prng.chance(0.4)) begin(tracker, prng, step, active);
    if (active.length > 0 && prng.chance(0.4))
      tracker.end(active.splice(prng.int(0, active.length), 1)[0] ?? 0);
    for (const { kind, node } of tracker.dueChanges) {
      if (prng.chance(0.5)) continue;
      tracker.requested(node);
      const done: MemberStatus = kind === 'add' ? 'member' : 'outside';
      tracker.recordOutcome(node, prng.pick([done, done, 'unclear', null]));
    }
    const { nodes, confirmed } = tracker;
    for (const node of known) if (!nodes.includes(node)) gone.add(node);
    known = nodes;
    assert(
      nodes.every((node) => !gone.has(node)),
      'a discarded node never returns',
    );
    const alive = confirmed.filter((node) => nodes.includes(node));
    assert(2 * alive.length > confirmed.length || confirmed.length === 0, 'a majority has its disks');
    assert(nodes.length <= 25);
  }
  for (const entry of active) tracker.end(entry);
  for (let round = 0; round < 3; round++) settle(tracker);
  assert(tracker.isSettled);
  assert.equal(tracker.members.length, first.length);
  assert.deepEqual(tracker.nodes, tracker.members);
}

function begin(tracker: MembershipTracker, prng: Prng, entry: number, active: number[]): void {
  const fault = prng.pick([membership, membership, rejoinEmpty]);
  const { members: nodes, view } = tracker;
  const leader = prng.pick(nodes);
  const params = fault.generate(prng, { nodes });
  const effect = fault.effect(params, { nodes, leader, ...(view && { membership: view }) }, prng);
  if ('unavailable' in effect || effect.members === undefined) return;
  tracker.start(entry, effect.members);
  active.push(entry);
}
