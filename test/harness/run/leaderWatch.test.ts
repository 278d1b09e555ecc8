import assert from 'node:assert/strict';
import { LatencyWindow } from '../../../harness/client/latencyWindow.ts';
import { LeaderWatch, type RouteTrust } from '../../../harness/run/leader/leaderWatch.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { FakeNodes } from './fakeNodes.ts';

const nodes = [1, 2, 3].map(nodeId);

function watch(
  profile = keyValueProfile,
  assumed?: NodeId,
  wantedNs = Infinity,
  trust: RouteTrust = 'status',
): { leaders: LeaderWatch; cluster: FakeNodes; told: (NodeId | null)[] } {
  const cluster = new FakeNodes();
  const told: (NodeId | null)[] = [];
  const leaders: LeaderWatch = new LeaderWatch({
    nodes: () => nodes,
    profile,
    pollMs: 200,
    assumed,
    trust,
    isSampled: false,
    requests: cluster.requests,
    wantedNs: () => wantedNs,
    onChange: () => told.push(leaders.leader),
  });
  return { leaders, cluster, told };
}

function response(body: Json): { kind: 'answer'; status: number; body: Json } {
  return { kind: 'answer', status: 200, body };
}

/**
 * `+2` and `-2`: n2 accepts or refuses a write. `=x`: the route names x. `L2`: the state of n2 says that it leads.
 * `(` and `)`: a fault starts and ends. `!`: it hits the leader.
 */
function after(events: string): LeaderWatch {
  const { leaders, cluster } = watch(keyValueProfile, undefined, Infinity, 'hint');
  for (const [at, event] of events.split(' ').entries()) {
    const kind = event[0];
    const rest = event.slice(1);
    if (kind === '+' || kind === '-') leaders.onWrite(nodeId(Number(rest)), kind === '+');
    else if (kind === 'L') leaders.onSample(nodeId(Number(rest)), { role: 'leader', term: at });
    else if (kind === '!') leaders.onLeaderHit();
    else if (kind === '=') {
      leaders.poll(0);
      cluster.requests.onOutcome(cluster.asked.length - 1, response({ leader: rest }));
    } else leaders.setCalm(kind === ')');
  }
  return leaders;
}

describe('the leader watch', () => {
  it('follows a status that gives the new term before it names the new leader', () => {
    const { leaders, cluster } = watch();
    const hear = (...answers: readonly (readonly [string, number])[]): NodeId | null => {
      leaders.poll(0);
      const first = cluster.asked.length - answers.length;
      for (const [at, [leader, term]] of answers.entries())
        cluster.requests.onOutcome(first + at, response({ leader, term }));
      return leaders.leader;
    };
    assert.equal(hear(['n1', 0], ['n1', 0], ['n1', 0]), 'n1');
    leaders.setCalm(false);
    assert.equal(hear(['n1', 0], ['n1', 1], ['n1', 0]), 'n1');
    assert.equal(hear(['n1', 0], ['n3', 1], ['n3', 1]), 'n3');
    // Only the node that gave the term first can change its leader.
    assert.equal(hear(['n1', 1], ['n3', 1], ['n3', 1]), 'n3');
  });

  const cases = [
    ['the only node that accepts writes', '-1 -2 +3 +3', 'n3 writes n3'],
    ['one acknowledgement', '-1 -2 +3', 'null unknown n3'],
    ['a node that was never asked', '-1 +3 +3 +3', 'null unknown n3'],
    ['refusals during an election', '-1 -2 -3 +3 +3', 'null unknown n3'],
    ['refusals during a fault', '+3 ( -1 -2 +3 ) +3', 'null unknown n3'],
    ['followers that forward', '+3 +2 +3 -1 -2 +3 +3', 'null unknown n1'],
    ['a leader that was hit', '-1 -2 +3 +3 ( !', 'null unknown n3'],
    ['a failover and its reversal', '-1 -2 +3 +3 ( ! +2 ) +2 -2 +3', 'n3 writes n3'],
    ['a route alone', '=2', 'null unknown n2'],
    ['a route that writes confirm', '=2 -1 -3 +2 +2', 'n2 route n2'],
    ['a route that counts from 0', '=2 -1 -2 +3 +3', 'n3 route n3'],
    ['a route that counts from 0 and has news', '=2 -1 -2 +3 +3 =1', 'null unknown n2'],
    ['a route that gives addresses', '=a:7 -1 -2 +3 +3 =b:7 -3 +1 =a:7', 'null unknown n3'],
    ['a route that lies', '=3 -2 -3 +1 +1', 'n1 writes n1'],
    ['a route that never changes', '=1 -2 -3 +1 +1 ( ! +3', 'n3 writes n3'],
    ['state, with followers that forward', 'L2 +1 +3 +1 +1 +1', 'n2 state n2'],
    ['state, and a deposed leader that acknowledges', '-1 -2 +3 +3 ( L2 +3 +3 +3', 'n2 state n2'],
    ['state that lies', 'L1 -1 -2 +3 +3 +3', 'n3 writes n3'],
  ] as const;
  for (const [name, events, expected] of cases)
    it(`gives the leader, its source and the target for ${name}`, () => {
      const { leader, source, target } = after(events);
      assert.equal(`${leader} ${source} ${target}`, expected);
    });

  it('aims at each node in turn while the leader is unknown, and most often at a hint', () => {
    const targets = (leaders: LeaderWatch): string =>
      Array.from({ length: 4 }, () => {
        const { target } = leaders;
        leaders.onGuess();
        return target;
      }).join(' ');
    assert.equal(targets(after('+1 +2 +1')), 'n1 n2 n3 n1');
    assert.equal(targets(after('=2 +1 +2 +1')), 'n2 n1 n2 n3');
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

  it('aims at the assumed leader until a node reports one, which does not count as a change', () => {
    const [n1] = nodes;
    const { leaders, cluster, told } = watch(keyValueProfile, n1);
    leaders.poll(0);
    cluster.requests.onOutcome(0, { kind: 'answer', status: 404, body: undefined });
    assert.deepEqual([leaders.leader, leaders.target, leaders.term, leaders.changes], [null, 'n1', null, 0]);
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
    assert.equal(leaders.awaitsReport, true, 'there is no leader yet');
    cluster.requests.onOutcome(2, { kind: 'answer', status: 404, body: undefined });
    assert.equal(leaders.awaitsReport, false);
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

  it('counts a change whose term was first given with the old leader, and none for an old term', () => {
    const { leaders, cluster } = watch();
    for (const [leader, term] of [
      ['n1', 0],
      ['n1', 1],
      ['n2', 1],
      ['n1', 0],
    ] as const) {
      leaders.poll(0);
      cluster.requests.onOutcome(cluster.asked.length - 1, response({ leader, term }));
      leaders.setCalm(false);
    }
    assert.equal(leaders.changes, 1);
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
