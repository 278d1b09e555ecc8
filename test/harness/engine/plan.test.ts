/** The faults and the workload of a planned run. */
import assert from 'node:assert/strict';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import { planRun, type Plan } from '../../../harness/engine/plan.ts';
import type { ApiOverrides } from '../../../harness/contract/submission.ts';
import { runDefaults } from '../../../harness/results/repro.ts';
import { referenceTarget } from '../../../harness/targets/reference/target.ts';
import { submissionTarget } from '../../../harness/targets/submission/target.ts';

const common: RunSettings = {
  set: [],
  network: 'links',
  seed: 1,
  timeLimit: runDefaults.timeLimitSeconds,
  faultInterval: runDefaults.faultIntervalSeconds,
  concurrency: runDefaults.concurrency,
};

const flags: RunSettings = { ...common, model: 'quorum' };

const faultsOf = (more: Partial<RunSettings>): readonly string[] =>
  planRun(referenceTarget({ ...flags, ...more })).config.faults;

describe('the faults of a run', () => {
  it('default to partition, kill and pause, unless the user chooses others', () => {
    assert.deepEqual(faultsOf({}), ['partition', 'kill', 'pause']);
    assert.deepEqual(faultsOf({ model: 'crdt', set: ['durable=off'] }), ['partition', 'pause']);
    assert.deepEqual(faultsOf({ faults: 'none' }), []);
  });

  it('include every fault that the model survives with --faults all', () => {
    const survived = ['partition', 'kill', 'pause', 'stop', 'restart-all', 'slow', 'flaky', 'clock', 'disk'];
    assert.deepEqual(faultsOf({ faults: 'all' }), survived);
    assert.deepEqual(
      faultsOf({ faults: 'all', set: ['timestamps=wall'] }),
      survived.filter((fault) => fault !== 'clock'),
    );
    assert(faultsOf({ faults: 'all', model: 'raft' }).includes('membership'));
  });

  it('may include faults that the model does not survive if they are named', () => {
    assert.deepEqual(faultsOf({ faults: 'clock, disk,clock', set: ['timestamps=wall'] }), ['clock', 'disk']);
    assert.throws(() => faultsOf({ faults: 'clocks' }), /clock/);
  });

  it('cannot include membership changes if the membership is fixed', () => {
    const changing = { faults: 'kill,membership,rejoin-empty' };
    assert.throws(
      () => faultsOf(changing),
      /membership, rejoin-empty cannot be injected: membership is fixed in quorum/,
    );
    assert.throws(
      () => faultsOf({ ...changing, model: 'raft', set: ['proxy=on'] }),
      /membership is fixed behind proxies/,
    );
    assert.equal(faultsOf({ ...changing, model: 'raft' }).length, 3);
  });
});

describe('the workload of a run', () => {
  it('defaults to the first one that can check the claim under these options', () => {
    const workloadOf = (type: string): string =>
      planRun(referenceTarget({ ...flags, model: 'crdt', set: [`type=${type}`] })).config.workload;
    assert.deepEqual(['g-counter', 'or-set', 'lww-register'].map(workloadOf), ['counter', 'set', 'register']);
  });
});

describe('a workload that the model does not support with these options', () => {
  it('is rejected with an error that names the conflicting options', () => {
    const assertRejected = (more: Partial<RunSettings>, message: RegExp): void =>
      assert.throws(() => planRun(referenceTarget({ ...flags, ...more })), message);
    assertRejected(
      { model: 'raft', set: ['machine=sql', 'transport=grpc'] },
      /register needs read and write, which raft with machine=sql transport=grpc does not support\. Try machine=kv or transport=http$/,
    );
    assertRejected(
      { model: 'crdt', set: ['type=g-set', 'transport=grpc'], workload: 'counter' },
      /crdt with type=g-set transport=grpc does not support$/,
    );
  });
});

describe('the workload of a submission', () => {
  const planOf = (api: ApiOverrides, workload?: string): Plan => {
    const manifest = { name: 'log', model: 'raft', run: ['node', 'log.js'], api };
    const settings = { ...common, ...(workload && { workload }), faults: 'none' };
    return planRun(submissionTarget({ folder: '/log', manifest }, settings));
  };

  it('defaults to the only one that its operations support', () => {
    const none = { read: null, write: null, cas: null, delete: null, txn: null };
    const request = { method: 'POST', body: { by: '{owner}' } } as const;
    const acquire = { ...request, path: '/lock/{key}' };
    const release = { ...request, path: '/unlock/{key}' };
    const enqueue = { method: 'POST', path: '/{key}', body: { item: '{value}' } } as const;
    const dequeue = { method: 'DELETE', path: '/{key}', result: 'item' } as const;
    assert.equal(planOf({ operations: { ...none, acquire, release } }).config.workload, 'lock');
    assert.equal(planOf({ operations: { ...none, enqueue, dequeue } }).config.workload, 'queue');
  });

  it('may be one that its API supports but its model does not', () => {
    const log: ApiOverrides = {
      operations: {
        send: { method: 'POST', path: '/{key}', body: { message: '{message}' }, result: 'offset' },
        poll: { method: 'GET', path: '/{key}?from={offset}', result: 'messages' },
        commit: { method: 'PUT', path: '/{key}/read', body: { offset: '{offset}' } },
        committed: { method: 'GET', path: '/{key}/read', result: 'offset' },
      },
    };
    assert.equal(planOf(log, 'kafka').profile.operations.send?.path, '/{key}');
    assert.throws(() => planOf({}, 'kafka'), /it needs send and poll and commit and committed/);
  });
});
