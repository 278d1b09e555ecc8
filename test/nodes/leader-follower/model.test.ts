/** The model's claims for each set of options. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../harness/base/prng.ts';
import { majority, highestReachedBy } from '../../../nodes/kernel/quorum.ts';
import { copiesOf } from '../../../nodes/leader-follower/confirmations.ts';
import { logGuarantees } from '../../../nodes/log/model.ts';
import { leaderFollower } from '../../../nodes/leader-follower/model.ts';
import { parseOptions } from '../../../nodes/leader-follower/options.ts';
import { n1 } from './stepper.ts';

const strong = ['linearizable', 'strict-serializable'];
const perNode = [
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'convergence',
  ...logGuarantees,
];

describe('the leader-follower model', () => {
  for (const [failover, acks, reads, guarantees] of [
    ['none', ['none', '1', 'majority', 'all'], 'leader', strong],
    ['none', ['none', '1', 'majority', 'all'], 'any', perNode],
    ['highest-log', ['majority', 'all'], 'leader', strong],
    ['highest-log', ['majority', 'all'], 'any', perNode],
    ['highest-log', ['none', '1', '6'], 'leader', []],
    ['highest-log', ['none', '1', '6'], 'any', ['convergence']],
  ] as const) {
    it(`claims ${guarantees.join(', ') || 'nothing'} with failover=${failover}, ack=${acks.join()}, reads=${reads}`, () => {
      for (const ack of acks) {
        const claim = leaderFollower.claim({ failover, ack, reads });
        assert.deepEqual(claim.guarantees, guarantees);
        // If any node serves reads or convergence is claimed, a run ends by waiting for all nodes to agree.
        const waits = reads === 'any' || claim.guarantees.some((level) => level === 'convergence');
        assert.equal(claim.converges !== undefined, waits);
        assert.equal(claim.sessions, guarantees === perNode ? 'reads-at-one-node' : undefined);
        assert(claim.because.length > 40, 'the claim is justified');
      }
    });
  }

  it('deduplicates requests unless a failover can lose applied writes', () => {
    const { deduplicates } = leaderFollower;
    assert(typeof deduplicates === 'function');
    assert.equal(deduplicates({ failover: 'highest-log', ack: 'majority' }), true);
    assert.equal(deduplicates({ failover: 'none', ack: 'none' }), true);
    assert.equal(deduplicates({ failover: 'highest-log', ack: '1' }), false);
  });

  it('varies only options that do not affect its claim', () => {
    for (const { name, vary = [] } of leaderFollower.options) {
      for (const value of vary)
        assert.deepEqual(leaderFollower.claim({ [name]: value }), leaderFollower.claim({}));
    }
  });

  it('rejects an unknown bug', () => {
    const init = { self: n1, peers: [], prng: createPrng(1), recovered: [], options: {} };
    assert.throws(() => leaderFollower.create({ ...init, bug: 'no-such-bug' }), /no bug named no-such-bug/);
  });
});

describe('replication thresholds', () => {
  it('any two majorities share a node', () => {
    for (let nodes = 1; nodes < 30; nodes++) assert(2 * majority(nodes) > nodes);
  });

  it('make a write visible by the time it is acknowledged, and require a majority if the ack does', () => {
    for (const ack of ['none', '1', '2', '3', 'majority', 'all']) {
      for (let nodes = 1; nodes < 8; nodes++) {
        for (const failover of ['none', 'highest-log']) {
          const { toAck, toBeVisible, toBeSafe } = copiesOf(parseOptions({ ack, failover }), nodes);
          assert(toBeVisible <= toAck, 'an acknowledged write is visible');
          if (failover === 'none') assert.deepEqual([toBeVisible, toBeSafe], [1, 1]);
          else if (toAck >= majority(nodes))
            assert.deepEqual([toBeVisible, toBeSafe], [toBeSafe, majority(nodes)]);
        }
      }
    }
  });

  it('yield the k-th highest value, or -Infinity if there are too few nodes', () => {
    assert.deepEqual(
      [1, 2, 3, 4].map((count) => highestReachedBy(count, [5, 9, 7])),
      [9, 7, 5, -Infinity],
    );
  });
});
