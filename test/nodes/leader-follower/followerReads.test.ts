/** Follower reads through a proxy, using a read index from the leader or from a majority. */
import assert from 'node:assert/strict';
import type { OptionValues } from '../../../harness/contract/system.ts';
import type { Message } from '../../../nodes/leader-follower/messages.ts';
import { n1, n2, n3, Stepper, type Envelope } from './stepper.ts';

const isOf =
  (...types: Message['type'][]) =>
  ({ message }: Envelope): boolean =>
    types.includes(message.type);

/** A cluster led by n1. x = 1 is visible everywhere; x = 2 is acknowledged, but visible only at n1. */
function ahead(options: OptionValues = {}): Stepper {
  const cluster = new Stepper(3, { proxy: 'on', failover: 'highest-log', ...options });
  cluster.run(200);
  cluster.put(n1, 'x', 1);
  cluster.run(200);
  const write = cluster.put(n1, 'x', 2);
  cluster.deliver(isOf('append'));
  cluster.deliver(isOf('confirmed'));
  assert.equal(cluster.outcome(write), 'written');
  cluster.letters = [];
  return cluster;
}

describe('leader-follower reads at followers', () => {
  it('are redirected to the leader without a proxy, and with proxyReads=leader', () => {
    for (const options of [{ proxy: 'off' }, { proxyReads: 'leader' }]) {
      const cluster = ahead(options);
      assert.deepEqual(cluster.response(cluster.get(n2, 'x')), { type: 'not-leader', leader: n1 });
    }
  });

  it('are served from local state with reads=any', () => {
    const cluster = ahead({ reads: 'any' });
    assert.equal(cluster.outcome(cluster.get(n2, 'x')), 1);
  });

  it("wait for the leader's read index, which needs a heartbeat round only with failover", () => {
    for (const failover of ['none', 'highest-log']) {
      const cluster = ahead({ failover });
      const read = cluster.get(n2, 'x');
      cluster.deliver(isOf('ask-read-index'));
      const isConfirmed = cluster.letters.some(isOf('read-index'));
      assert.equal(isConfirmed, failover === 'none');
      cluster.deliver(isOf('read-index'));
      // Without failover, the entries were already marked as visible when they arrived.
      assert.equal(cluster.outcome(read), failover === 'none' ? 2 : null);
      cluster.run(200);
      assert.equal(cluster.outcome(read), 2);
      assert.deepEqual(cluster.violations, []);
    }
  });

  it('fail if the leader has been deposed', () => {
    const cluster = ahead();
    cluster.run(200);
    const read = cluster.get(n2, 'x');
    cluster.deliver(isOf('ask-read-index'));
    cluster.isolate(n1);
    cluster.run(2000);
    assert.equal(cluster.outcome(read), 'temporarily-unavailable');
  });

  it('get no read index from a non-leader, and no response if the request is misaddressed', () => {
    const cluster = ahead();
    const ask = { type: 'ask-read-index', incarnation: 1, ticket: 1 } as const;
    cluster.hand({ from: n3, to: n2, message: { ...ask, to: n2 } });
    assert.deepEqual(cluster.letters.pop()?.message, {
      type: 'read-index',
      incarnation: 1,
      ticket: 1,
      index: null,
    });
    cluster.hand({ from: n3, to: n2, message: { ...ask, to: n1 } });
    assert.equal(cluster.letters.length, 0);
  });

  it('ignore a response meant for an earlier incarnation', () => {
    const cluster = ahead();
    cluster.run(200);
    cluster.restart(n2);
    cluster.run(100);
    const write = cluster.put(n1, 'x', 3);
    cluster.deliver(isOf('append'));
    cluster.deliver(isOf('confirmed'));
    assert.equal(cluster.outcome(write), 'written');
    cluster.letters = [];
    const read = cluster.get(n2, 'x');
    cluster.hand({ from: n1, to: n2, message: { type: 'read-index', incarnation: 1, ticket: 1, index: 1 } });
    assert.equal(cluster.outcome(read), null);
  });

  describe('with proxyReads=quorum', () => {
    it('see an acknowledged write that is not yet visible at the node', () => {
      const cluster = ahead({ proxyReads: 'quorum' });
      const read = cluster.get(n2, 'x');
      cluster.deliver(isOf('ask-log-end'));
      cluster.deliver(isOf('log-end'));
      assert.equal(cluster.outcome(read), null);
      cluster.run(200);
      assert.equal(cluster.outcome(read), 2);
    });

    it('are rejected if no majority responds', () => {
      const cluster = ahead({ proxyReads: 'quorum' });
      cluster.isolate(n2);
      const read = cluster.get(n2, 'x');
      cluster.run(1000);
      assert.equal(cluster.outcome(read), 'temporarily-unavailable');
    });
  });
});
