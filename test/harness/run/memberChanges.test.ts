/** Membership changes: retries until the cluster confirms them, the meaning of each response, and the deadline. */
import assert from 'node:assert/strict';
import { MemberChanges } from '../../../harness/run/memberChanges.ts';
import type { NemesisStep } from '../../../harness/faults/nemesis.ts';
import type { DueChange, MemberStatus } from '../../../harness/faults/membershipTracker.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { membership } from '../../../nodes/raft/http.ts';
import { FakeNodes } from './fakeNodes.ts';

const [n1, n2, n3, n4] = [nodeId(1), nodeId(2), nodeId(3), nodeId(4)];
const nodes = [n1, n2, n3];
const add: DueChange = { kind: 'add', node: n4 };
const remove: DueChange = { kind: 'remove', node: n2 };
const nothing: NemesisStep = { actions: [], events: [] };

/** A nemesis whose changes stay due until they are confirmed or abandoned. */
class ToyNemesis {
  dueChanges: readonly DueChange[];
  readonly told: unknown[] = [];
  constructor(dueChanges: readonly DueChange[]) {
    this.dueChanges = dueChanges;
  }
  requested(node: NodeId): void {
    this.told.push(`asked ${node}`);
  }
  changed(node: NodeId, standing: MemberStatus | null): NemesisStep {
    this.told.push([node, standing]);
    if (standing === 'member' || standing === 'outside')
      this.dueChanges = this.dueChanges.filter((due) => due.node !== node);
    return nothing;
  }
  giveUp(): NemesisStep {
    this.told.push('given up');
    this.dueChanges = [];
    return nothing;
  }
}

function changing(...due: DueChange[]): {
  changes: MemberChanges;
  nemesis: ToyNemesis;
  cluster: FakeNodes;
  followed: NemesisStep[];
} {
  const nemesis = new ToyNemesis(due);
  const cluster = new FakeNodes();
  const followed: NemesisStep[] = [];
  const { requests } = cluster;
  const follow = (step: NemesisStep): void => void followed.push(step);
  return {
    changes: new MemberChanges({ membership, nemesis, requests, follow }),
    nemesis,
    cluster,
    followed,
  };
}

function response(status: number, body: Json): WireOutcome {
  return { kind: 'answer', status, body };
}

describe('membership changes', () => {
  it('are sent to the leader, with one request per change in flight, and retried after a pause', () => {
    const { changes, nemesis, cluster } = changing(add, remove);
    changes.poll(nodes, n3, 0);
    assert.equal(changes.nextNs, 100e6);
    assert.deepEqual(cluster.sent, [
      { node: n3, request: { method: 'POST', path: '/members/add', body: { node: n4 } } },
      { node: n3, request: { method: 'POST', path: '/members/remove', body: { node: n2 } } },
    ]);
    assert.deepEqual(nemesis.told, ['asked n4', 'asked n2']);
    changes.poll(nodes, n3, 100e6);
    assert.deepEqual([changes.nextNs, cluster.sent.length], [200e6, 2]);
    cluster.requests.onOutcome(0, { kind: 'timeout' });
    changes.poll(nodes, n3, 200e6);
    assert.equal(cluster.sent.length, 3);
  });

  it('are confirmed by a 200, not started after a rejection, and otherwise indeterminate', () => {
    const cases: [WireOutcome, MemberStatus | null][] = [
      [response(200, { status: 'success', members: ['n1', 'n4'] }), 'member'],
      [response(421, { error: 'not me', leader: n2 }), null],
      [response(503, { error: 'another change is going on', code: 11 }), null],
      [{ kind: 'refused' }, null],
      [response(504, { error: 'stepped down', code: 0 }), 'unclear'],
      [response(500, 'oops'), 'unclear'],
      [{ kind: 'broken', why: 'reset' }, 'unclear'],
      [{ kind: 'timeout' }, 'unclear'],
    ];
    for (const [outcome, standing] of cases) {
      const { changes, nemesis, cluster, followed } = changing(add);
      changes.poll(nodes, n1, 0);
      cluster.requests.onOutcome(0, outcome);
      assert.deepEqual(nemesis.told.at(-1), [n4, standing], JSON.stringify(outcome));
      assert.deepEqual(followed, [nothing]);
    }
    const { changes, nemesis, cluster } = changing(remove);
    changes.poll(nodes, n1, 0);
    cluster.requests.onOutcome(0, response(200, {}));
    assert.deepEqual(nemesis.told.at(-1), [n2, 'outside']);
  });

  it('follow a leader hint, and rotate through the nodes while no leader is known', () => {
    const { changes, cluster } = changing(add);
    changes.poll(nodes, n1, 0);
    cluster.requests.onOutcome(0, response(421, { error: 'not me', leader: n3 }));
    changes.poll(nodes, n1, 1);
    cluster.requests.onOutcome(1, { kind: 'refused' });
    for (let attempt = 2; attempt < 5; attempt++) {
      changes.poll(nodes, null, attempt);
      cluster.requests.onOutcome(attempt, { kind: 'refused' });
    }
    // A leader that has been removed is skipped.
    changes.poll([n2], n1, 5);
    assert.deepEqual(cluster.asked, [n1, n3, n1, n2, n3, n2]);
  });

  it('are polled only while a change is due', () => {
    const { changes, nemesis, cluster } = changing();
    changes.schedulePoll(5);
    assert.equal(changes.nextNs, null);
    nemesis.dueChanges = [remove];
    changes.schedulePoll(10);
    assert.equal(changes.nextNs, 10);
    changes.poll(nodes, n1, 10);
    changes.schedulePoll(20);
    assert.equal(changes.nextNs, 10 + 100e6, 'the pause is not shortened');
    cluster.requests.onOutcome(0, response(200, {}));
    changes.poll(nodes, n1, 10 + 100e6);
    assert.deepEqual([cluster.sent.length, changes.nextNs], [1, null]);
  });

  it('by hooks never overlap, and repeat an unclear leave for a while before they join', () => {
    const nemesis = new ToyNemesis([remove]);
    const { requests, sent } = new FakeNodes();
    const changes = new MemberChanges({
      membership,
      nemesis,
      requests,
      follow: () => undefined,
      hookMs: 20_000,
    });
    changes.poll(nodes, n1, 0);
    nemesis.dueChanges = [{ kind: 'add', node: n2 }];
    changes.poll(nodes, n1, 18e9);
    for (const [id, nowNs] of [19e9, 20e9, 21e9].entries()) {
      requests.onOutcome(id, { kind: 'broken', why: 'no quorum' });
      changes.poll(nodes, n1, nowNs);
    }
    const paths = sent.map(({ request }) => request.path);
    assert.deepEqual(paths, ['/members/remove', '/members/remove', '/members/add', '/members/add']);
  });

  it('are abandoned after the deadline', () => {
    const { changes, nemesis, cluster } = changing(remove);
    changes.finishBy(1e9);
    for (let nowNs = 0; nowNs < 1e9; nowNs += 100e6) {
      changes.poll(nodes, n1, nowNs);
      cluster.requests.onOutcome(cluster.sent.length - 1, { kind: 'refused' });
    }
    assert.equal(cluster.sent.length, 10);
    changes.poll(nodes, n1, 1e9);
    assert.equal(nemesis.told.at(-1), 'given up');
    changes.schedulePoll(2e9);
    assert.deepEqual([cluster.sent.length, changes.nextNs], [10, null]);
  });
});
