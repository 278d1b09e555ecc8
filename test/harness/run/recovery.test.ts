import assert from 'node:assert/strict';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { serviceOf } from '../../../harness/client/profile.ts';
import { crdtProfile } from '../../../harness/client/profiles/crdt.ts';
import { probeOf, Recovery } from '../../../harness/run/recovery.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { FakeNodes } from './fakeNodes.ts';

const [n1, n2] = [nodeId(1), nodeId(2)];

function response(status: number, body: Json): WireOutcome {
  return { kind: 'answer', status, body };
}

function recovery(
  nodes: readonly NodeId[],
  { profile = keyValueProfile, down = () => [] as readonly NodeId[], trustsRefusals = false } = {},
): { recovery: Recovery; cluster: FakeNodes } {
  const cluster = new FakeNodes();
  const probe = probeOf({ needs: [] }, serviceOf(profile));
  const { requests } = cluster;
  return {
    recovery: new Recovery({ nodes: () => nodes, down, profile, probe, requests, trustsRefusals }),
    cluster,
  };
}

describe('recovery', () => {
  it('completes when every node returns a value, a missing key or a leader hint', () => {
    const responses = [
      response(200, { key: 'k', value: 1 }),
      response(404, { error: 'no such key', code: 20 }),
      response(421, { error: 'not me', leader: n2 }),
    ];
    for (const outcome of responses) {
      const { recovery: one, cluster } = recovery([n1]);
      one.poll(0);
      cluster.requests.onOutcome(0, outcome);
      assert(one.recovered, JSON.stringify(outcome));
    }
  });

  it('completes when a node keeps returning errors, or returns a bare 404', () => {
    const errors: WireOutcome[] = [
      response(503, { error: 'no quorum' }),
      response(500, 'oops'),
      { kind: 'broken', why: 'malformed answer' },
    ];
    for (const outcome of errors) {
      const { recovery: one, cluster } = recovery([n1]);
      for (let attempt = 0; attempt < 3; attempt++) {
        assert(!one.recovered, JSON.stringify(outcome));
        one.poll(attempt * 1e9);
        cluster.requests.onOutcome(attempt, outcome);
      }
      one.poll(3e9);
      assert(one.recovered, JSON.stringify(outcome));
      assert.deepEqual(one.events, []);
    }
    const { recovery: plain, cluster } = recovery([n1]);
    plain.poll(0);
    cluster.requests.onOutcome(0, { kind: 'answer', status: 404, body: undefined });
    assert(plain.recovered);
  });

  it('completes when one node serves, and the others say that they do not lead', () => {
    const recovers = (statuses: readonly number[], trustsRefusals = true): boolean => {
      const { recovery: both, cluster } = recovery([n1, n2], { trustsRefusals });
      both.poll(0);
      for (const [id, status] of statuses.entries())
        cluster.requests.onOutcome(id, response(status, status === 200 ? { value: 1 } : {}));
      both.poll(50e6);
      return both.recovered;
    };
    assert(recovers([421, 200]));
    assert(!recovers([421, 421]));
    assert(!recovers([503, 200]));
    assert(!recovers([421, 200], false));
  });

  it('does not complete while a node keeps refusing connections', () => {
    const { recovery: one, cluster } = recovery([n1]);
    for (let attempt = 0; attempt < 9; attempt++) {
      one.poll(attempt * 1e9);
      cluster.requests.onOutcome(attempt, attempt % 2 === 0 ? { kind: 'refused' } : response(503, {}));
    }
    assert(!one.recovered);
    assert.deepEqual(one.events, [{ f: 'no-answer', value: { nodes: [n1] } }]);
  });

  it('does not wait for nodes that failed to start, and records them in the history', () => {
    const { recovery: two, cluster } = recovery([n1, n2], { down: () => [n2] });
    two.poll(0);
    assert.deepEqual(cluster.asked, [n1]);
    cluster.requests.onOutcome(0, response(200, { value: 1 }));
    assert(two.recovered);
    assert.deepEqual(two.events, [{ f: 'no-answer', value: { nodes: [n2] } }]);
  });

  it('does not wait for nodes that exited, unless they were restarted', () => {
    let down = [n1, n2];
    const { recovery: two } = recovery([n1, n2], { down: () => down });
    assert(two.recovered);
    down = [];
    assert.deepEqual(two.missing, [n1, n2]);
    assert(!two.recovered);
  });

  it('does not complete after a single error, timeout or useless leader hint', () => {
    const others: WireOutcome[] = [
      { kind: 'refused' },
      { kind: 'broken', why: 'reset' },
      { kind: 'timeout' },
      response(503, { error: 'not now', code: 11 }),
      response(421, { error: 'nobody leads', leader: null }),
      response(421, { error: 'strange', leader: n1 }),
      response(500, 'oops'),
    ];
    for (const outcome of others) {
      const { recovery: one, cluster } = recovery([n1]);
      one.poll(0);
      cluster.requests.onOutcome(0, outcome);
      assert(!one.recovered, JSON.stringify(outcome));
      assert.deepEqual(one.missing, [n1]);
    }
  });

  it('retries nodes that have not responded, with one probe per node in flight', () => {
    const { recovery: two, cluster } = recovery([n1, n2]);
    two.poll(0);
    cluster.requests.onOutcome(0, { kind: 'refused' });
    two.poll(50e6);
    assert.deepEqual(cluster.asked, [n1, n2, n1]);
    cluster.requests.onOutcome(2, response(200, { value: null }));
    two.poll(100e6);
    assert.deepEqual(cluster.asked, [n1, n2, n1]);
  });

  it('prefers a probe of a kind that the workload uses', () => {
    const [keyValue, crdt] = [serviceOf(keyValueProfile), serviceOf(crdtProfile)];
    const kindOf = (...args: Parameters<typeof probeOf>): string | undefined => probeOf(...args)?.kind;
    assert.equal(kindOf({ needs: [['increment', 'count']] }, crdt), 'count');
    assert.equal(kindOf({ needs: [['txn'], ['add', 'elements']] }, crdt), 'elements');
    assert.equal(kindOf({ needs: [['acquire', 'release']] }, keyValue), 'read');
    assert.equal(probeOf({ needs: [] }, serviceOf({ name: 'none', operations: {} })), null);
  });

  it('completes immediately for a service without reads', () => {
    assert(recovery([n1], { profile: { name: 'none', operations: {} } }).recovery.recovered);
  });
});
