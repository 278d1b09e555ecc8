import assert from 'node:assert/strict';
import { workloadsOf } from '../../../harness/engine/workloadSupport.ts';
import { planRun } from '../../../harness/engine/plan.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import { claimCheckers, cannotCheckClaim } from '../../../harness/results/claimCheckers.ts';
import { models } from '../../../nodes/index.ts';
import type { Claim } from '../../../harness/contract/claim.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../../harness/contract/system.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import { workloads } from '../../../workloads/index.ts';
import { sessionsFor } from '../../../harness/verdict/sessions.ts';
import { roamingWarnings, settlingFor } from '../../../harness/run/sessions.ts';
import { referenceTarget } from '../../../harness/targets/reference/target.ts';
import { english } from '../../english.ts';

const sticky = { guarantees: ['ccv'], sessions: 'one-node' } satisfies Partial<Claim>;
const anywhere = { guarantees: ['linearizable'] } satisfies Partial<Claim>;

describe('client sessions', () => {
  it('are sticky if the claim requires it and covers the checked level', () => {
    assert.equal(sessionsFor(sticky, null), 'one-node');
    assert.equal(sessionsFor(sticky, 'read-your-writes'), 'one-node');
    assert.deepEqual(english(roamingWarnings(sticky, null)), []);
    assert.deepEqual(english(roamingWarnings(sticky, 'ccv')), []);
  });

  it('roam, with a warning, if the checked level is stronger than the claim', () => {
    assert.equal(sessionsFor(sticky, 'linearizable'), 'roaming');
    assert.match(
      english(roamingWarnings(sticky, 'linearizable')).join(),
      /^the claim \(ccv\) was not checked: .* these clients moved/,
    );
  });

  it('roam without a warning if the claim does not require sticky sessions', () => {
    assert.equal(sessionsFor(anywhere, 'strict-serializable'), 'roaming');
    assert.deepEqual(english(roamingWarnings(anywhere, 'strict-serializable')), []);
  });
});

describe('the final reads', () => {
  it('repeat until all nodes agree if convergence is claimed or requested', () => {
    const converges = { intervalMs: 100, deadlineMs: 1000 };
    assert.equal(settlingFor({ converges }, null), converges);
    assert.equal(settlingFor({ converges }, 'linearizable'), converges);
    assert.equal(settlingFor({}, null), undefined);
    assert.equal(settlingFor({}, 'linearizable'), undefined);
    assert.notEqual(settlingFor({}, 'convergence'), undefined);
  });
});

describe('the checkers for a claim', () => {
  /** The levels and entailed checkers that decide the verdict for this model, options and workload. */
  function decides(name: string, options: OptionValues, workloadName: string): readonly string[] {
    const model = models.find((one) => one.name === name);
    const workload = workloads.find((one) => one.name === workloadName);
    assert(model !== undefined && workload !== undefined);
    const claim = claimOf(model, options);
    if (cannotCheckClaim(workload, claim)) return [];
    const { levels, entailed } = claimCheckers(workload, claim, null);
    return [...levels, ...entailed.map((checker) => checker.name)];
  }

  function claimOf(model: NodeModel, options: OptionValues): Claim {
    const values = { ...defaultOptions(model), ...options };
    return model.claim(model.sized?.(values, model.nodesDefault) ?? values);
  }

  it('exist for every workload of a lossless log, whichever node serves reads', () => {
    for (const [name, options] of [
      ['raft', { reads: 'follower' }],
      ['raft', { reads: 'leader' }],
      ['raft', { reads: 'follower', proxy: 'on' }],
      ['leader-follower', { reads: 'any' }],
      ['leader-follower', { reads: 'any', proxy: 'on' }],
    ] as const) {
      const model = models.find((one) => one.name === name) as NodeModel;
      for (const workload of workloadsOf(model))
        assert(!cannotCheckClaim(workload, claimOf(model, options)), `${name}, ${workload.name}`);
    }
    assert.deepEqual(decides('raft', { reads: 'follower' }, 'list-append'), ['serializable']);
    assert.deepEqual(decides('raft', { reads: 'follower' }, 'bank'), ['snapshot-isolation']);
    assert.deepEqual(decides('raft', { reads: 'follower' }, 'queue'), ['no-lost-writes']);
    assert.deepEqual(decides('raft', { reads: 'follower' }, 'lock'), ['mutual-exclusion', 'fencing-tokens']);
    assert.deepEqual(decides('raft', {}, 'bank'), ['snapshot-isolation', 'bank', 'follows-spec']);
  });

  it('do not exist for transactions if only convergence is claimed', () => {
    const lossy = { reads: 'any', failover: 'highest-log', ack: 'none' };
    assert.deepEqual(decides('leader-follower', lossy, 'list-append'), []);
    assert.deepEqual(decides('leader-follower', lossy, 'set'), ['convergence']);
  });

  it('include only-concurrent only for stores that keep siblings', () => {
    for (const workload of ['register', 'session'])
      for (const resolve of ['siblings', 'lww'])
        assert.equal(
          decides('eventual', { resolve }, workload).includes('only-concurrent'),
          resolve === 'siblings',
        );
    assert(decides('crdt', { type: 'mv-register' }, 'register').includes('only-concurrent'));
    assert(!decides('crdt', { type: 'lww-register' }, 'register').includes('only-concurrent'));
  });

  it('include replica-counter-bounds only if replicas claim to show their own writes', () => {
    assert(decides('crdt', { type: 'g-counter' }, 'counter').includes('replica-counter-bounds'));
    assert.deepEqual(decides('raft', { reads: 'follower' }, 'counter'), ['convergence', 'no-lost-writes']);
    assert(
      !decides('raft', { reads: 'follower', proxy: 'on' }, 'counter').includes('replica-counter-bounds'),
    );
  });

  it('must exist, or planning the run fails', () => {
    const flags = { model: 'leader-follower', set: ['reads=any', 'failover=highest-log', 'ack=none'] };
    const plan = { ...flags, workload: 'bank', concurrency: 1, timeLimit: 1, faultInterval: 1 };
    assert.throws(() => planRun(referenceTarget({ ...plan, network: 'links' })), {
      name: UsageError.name,
      message:
        /claims convergence, which the workload bank cannot check; .*--guarantee snapshot-isolation.*can check the claim: register/,
    });
    assert.equal(
      planRun(referenceTarget({ ...plan, network: 'links', guarantee: 'snapshot-isolation' })).workload.name,
      'bank',
    );
  });
});
