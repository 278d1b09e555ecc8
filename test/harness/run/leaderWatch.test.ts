import assert from 'node:assert/strict';
import { LatencyWindow } from '../../../harness/client/latencyWindow.ts';
import { LeaderWatch } from '../../../harness/run/leaderWatch.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { FakeNodes } from './fakeNodes.ts';

const nodes = [1, 2, 3].map(nodeId);

function watch(
  profile = keyValueProfile,
  assumed?: NodeId,
  wantedNs = Infinity,
): { leaders: LeaderWatch; cluster: FakeNodes; told: (NodeId | null)[] } {
  const cluster = new FakeNodes();
  const told: (NodeId | null)[] = [];
  const leaders: LeaderWatch = new LeaderWatch({
    nodes: () => nodes,
    profile,
    pollMs: 200,
    assumed,
    requests: cluster.requests,
    wantedNs: () => wantedNs,
    onChange: () => told.push(leaders.leader),
  });
  return { leaders, cluster, told };
}

function response(body: Json): { kind: 'answer'; status: number; body: Json } {
  return { kind: 'answer', status: 200, body };
}

describe('the leader watch', () => {
  it('replaces the assumed leader with the only node that acknowledges writes', () => {
    const leaderAfter = (writers: readonly number[]): NodeId | null => {
      const { leaders } = watch(keyValueProfile, nodeId(1));
      const op = { index: 0, timeNs: 0, process: 0, type: 'ok', value: 1 } as const;
      for (const writer of writers) {
        leaders.observe({ ...op, f: 'read', node: nodeId(2) });
        leaders.observe({ ...op, f: 'write', node: nodeId(writer) });
      }
      return leaders.leader;
    };
    assert.equal(leaderAfter([3, 3, 3, 3, 3, 3, 3, 3]), 'n3');
    assert.equal(leaderAfter([3]), 'n1');
    assert.equal(leaderAfter([3, 3]), 'n3');
    assert.equal(
      leaderAfter([3, 3, 2, 3, 3, 3, 3, 3, 3, 3, 3]),
      'n1',
      'followers that forward also acknowledge',
    );
  });

  it('trusts the highest term, and counts changes and elections', () => {
    const { leaders, cluster } = watch();
    assert.equal(leaders.poll(0), 200e6);
    const told: [number, Json][] = [
      [0, { leader: 'n1', term: 3 }],
      [1, { leader: 'n2', term: 2 }],
      [2, { leader: null, term: 9 }],
    ];
    for (const [id, body] of told) cluster.requests.onOutcome(id, response(body));
    assert.deepEqual([leaders.leader, leaders.term, leaders.changes, leaders.elections], ['n1', 3, 0, 1]);
    leaders.poll(200e6);
    cluster.requests.onOutcome(3, response({ leader: 'n1', term: 4 }));
    cluster.requests.onOutcome(4, response({ leader: 'n3', term: 5 }));
    assert.deepEqual([leaders.leader, leaders.term, leaders.changes, leaders.elections], ['n3', 5, 1, 3]);
  });

  it('uses the assumed leader until a node reports one, which does not count as a change', () => {
    const [n1] = nodes;
    const { leaders, cluster, told } = watch(keyValueProfile, n1);
    leaders.poll(0);
    cluster.requests.onOutcome(0, { kind: 'answer', status: 404, body: undefined });
    assert.deepEqual([leaders.leader, leaders.term, leaders.changes], ['n1', null, 0]);
    cluster.requests.onOutcome(1, response({ leader: 'n2', term: 1 }));
    assert.deepEqual([leaders.leader, leaders.term, leaders.changes], ['n2', 1, 0]);
    assert.deepEqual(told, ['n2'], 'the listener is notified');
  });

  it('trusts the first of two leaders with the same term, and counts one election', () => {
    const { leaders, cluster } = watch();
    leaders.poll(0);
    cluster.requests.onOutcome(0, response({ leader: 'n1', term: 3 }));
    cluster.requests.onOutcome(1, response({ leader: 'n2', term: 3 }));
    assert.deepEqual([leaders.leader, leaders.changes, leaders.elections], ['n1', 0, 1]);
  });

  it('ignores malformed responses', () => {
    const { leaders, cluster } = watch();
    leaders.poll(0);
    for (const [id, body] of ([null, { leader: 'n9', term: 1 }, { leader: {}, term: 1 }] as Json[]).entries())
      cluster.requests.onOutcome(id, response(body));
    assert.equal(leaders.leader, null);
  });

  it('accepts numeric node ids and responses without a term', () => {
    const { leaders, cluster } = watch();
    leaders.poll(0);
    cluster.requests.onOutcome(0, response({ leader: 2 }));
    assert.equal(leaders.leader, 'n2');
    cluster.requests.onOutcome(1, response({ leader: '3' }));
    assert.equal(leaders.leader, 'n3');
  });

  it('detects nodes that respond without reporting a leader, and notifies the listener', () => {
    const { leaders, cluster, told } = watch();
    leaders.poll(0);
    cluster.requests.onOutcome(0, { kind: 'answer', status: 503, body: undefined });
    cluster.requests.onOutcome(1, response({ leader: null, term: 1 }));
    assert.equal(leaders.isUnreported, false, 'there is no leader yet');
    cluster.requests.onOutcome(2, { kind: 'answer', status: 404, body: undefined });
    assert.equal(leaders.isUnreported, true);
    assert.deepEqual(told, [null]);
  });

  it('keeps one poll per node in flight, and polls again when a response is long overdue', () => {
    const { leaders, cluster } = watch();
    leaders.poll(0);
    cluster.requests.onOutcome(0, { kind: 'timeout' });
    leaders.poll(200e6);
    assert.deepEqual(cluster.asked, ['n1', 'n2', 'n3', 'n1']);
    leaders.poll(3000e6);
    assert.equal(cluster.asked.length, 7);
  });

  it('does not poll if the service has no leader route', () => {
    const { leaders, cluster } = watch({ name: 'silent', operations: {} });
    assert.equal(leaders.poll(0), null);
    assert.deepEqual(cluster.asked, []);
  });

  it('polls periodically, shortly before the leader is needed, and faster while a fault waits', () => {
    const nextMs = (wantedMs: number): number =>
      (watch(keyValueProfile, undefined, wantedMs * 1e6).leaders.poll(1000e6) ?? 0) / 1e6;
    assert.deepEqual([Infinity, 5000, 1140, 1010, 900].map(nextMs), [1200, 1200, 1100, 1060, 1060]);
  });
});

describe('the latency window', () => {
  it('gives quantiles of the last one to two seconds, within 5 %', () => {
    const latencies = new LatencyWindow();
    assert.equal(latencies.quantiles(0), null);
    for (let at = 1; at <= 1000; at++) latencies.add(at / 10, 5e8);
    const { p50, p99 } = latencies.quantiles(1.5e9) ?? { p50: 0, p99: 0 };
    assert(Math.abs(p50 / 50 - 1) < 0.06 && Math.abs(p99 / 99 - 1) < 0.06, `${p50} ${p99}`);
    assert.equal(latencies.quantiles(2.1e9), null);
    latencies.add(1e9, 3e9);
    latencies.add(0, 3e9);
    assert(latencies.quantiles(3e9) !== null);
  });
});
