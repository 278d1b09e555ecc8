import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import { whyNoProgress } from '../../../harness/contract/replication.ts';
import type { System } from '../../../harness/contract/system.ts';
import { systemOf } from '../../../harness/targets/database/asSystem.ts';
import { databases } from '../../../harness/targets/database/index.ts';
import { validateSystem } from '../../../harness/targets/custom/validate.ts';
import { described } from '../run/described.ts';
import { plan as planOfTest } from '../targets/custom/inProcess.ts';
import { missingProgram, needs } from '../../programs.ts';

describe('the progress that three nodes claim', () => {
  const rows = [
    // The model, its options, the group, and the claim of the reference model and of a program.
    ['raft', [], [2, 3], true, true],
    ['raft', ['proxy=on'], [2, 3], true, false],
    ['raft', [], [1], false, false],
    ['quorum', ['r=2', 'w=2'], [1, 3], true, true],
    ['quorum', ['r=3', 'w=1'], [1, 3], false, false],
    ['quorum', ['n=2', 'r=1', 'w=1'], [1, 3], true, false],
    ['eventual', [], [2], true, true],
    ['crdt', ['type=bounded-counter'], [1, 2, 3], false, false],
    ['leader-follower', ['failover=none', 'ack=majority'], [2, 3], false, false],
    ['leader-follower', ['failover=none', 'ack=majority'], [1, 2], true, false],
    ['leader-follower', ['failover=none', 'ack=majority'], [1, 2, 3], true, true],
    ['leader-follower', ['failover=highest-log', 'ack=all'], [1, 2], false, false],
    ['leader-follower', ['failover=none', 'ack=3'], [1, 2, 3], false, false],
  ] as const;
  for (const [model, set, numbers, ofReference, ofProgram] of rows)
    it(`${model} ${set.join(' ')}, with nodes ${numbers.join(', ')}`, () => {
      const plan = planTrial(campaignOf({ model, set, nodes: 3, timeLimit: 1 }), 0);
      const group = numbers.map((number) => nodeId(number));
      assert.equal(whyNoProgress(plan.description, group) === undefined, ofReference);
      const config = { ...plan.config, submission: { manifest: {} } } as RunConfig;
      assert.equal(whyNoProgress(described({ ...plan, config }).description, group) === undefined, ofProgram);
    });
});

/** What follows for the whole cluster, and for its last two nodes. */
function demandsOf(model: System, config: RunConfig): readonly unknown[] {
  const options = { ...defaultOptions(model), ...config.options };
  const { description } = described({ model, config: { ...config, options } });
  const { leadership, catchesUp } = description;
  const lastTwo = [nodeId(config.nodes - 1), nodeId(config.nodes)];
  return [
    leadership.value ?? leadership.basis,
    catchesUp,
    whyNoProgress(description),
    whyNoProgress(description, lastTwo),
  ];
}

const ofRaft = ['elected', true, undefined, undefined];
const undeclared = (leadership: string): readonly unknown[] => [
  leadership,
  false,
  'undeclared',
  'undeclared',
];

describe('what a test declares', () => {
  const server = { port: 8000, count: 3, command: () => ['server'] };
  const raft = { protocol: 'raft', state: () => ({}) };
  const common = {
    nodes: { server },
    connect: () => null,
    workload: 'register',
    guarantee: 'linearizable',
    operations: { read: () => null, write: () => null },
    faults: ['kill'],
  };
  const demandsOfTest = (fields: object): readonly unknown[] => {
    const { model, config } = planOfTest({ ...common, ...fields });
    return demandsOf(model, config);
  };

  const rows: readonly (readonly [string, object, readonly unknown[]])[] = [
    ['nothing', {}, undeclared('none')],
    ['only a state', { state: () => ({}) }, undeclared('none')],
    ['only a leader', { status: () => ({ isReady: true }) }, undeclared('unknown')],
    ['Raft', raft, ofRaft],
    [
      'Raft on five nodes',
      { ...raft, nodes: { server: { ...server, count: 5 } } },
      ofRaft.with(3, 'too-few'),
    ],
    [
      'Raft beside another role',
      { ...raft, nodes: { server, proxy: server } },
      ['elected', true, 'other-roles', 'other-roles'],
    ],
  ];
  for (const [name, fields, expected] of rows)
    it(name, () => assert.deepEqual(demandsOfTest(fields), expected));

  it('the protocol of a built-in database, if that is its only role', function () {
    needs(this, missingProgram('etcd'));
    assert.deepEqual(demandsOfTest({ nodes: { db: 'etcd' } }), ofRaft);
    assert.deepEqual(demandsOfTest({ nodes: { app: server, db: 'etcd' } }), undeclared('unknown'));
  });
});

describe('what a database declares', () => {
  const config = { nodes: 3, options: {} } as RunConfig;
  const etcd = databases.find(({ name }) => name === 'etcd')!;

  it('is Raft for etcd alone', () => {
    const demanding = databases.filter((one) => demandsOf(systemOf(one), config)[2] !== 'undeclared');
    assert.deepEqual(demanding, [etcd]);
    assert.deepEqual(demandsOf(systemOf(etcd), config), ofRaft);
  });

  it('is nothing if its protocol is another, or if it names no leader', () => {
    const { status: _, ...withoutStatus } = etcd;
    for (const definition of [{ ...etcd, protocol: 'http' }, withoutStatus]) {
      assert.equal(demandsOf(systemOf(definition), config)[2], 'undeclared');
      assert.match(validateSystem({ ...definition }).warnings.join(), /protocol was ignored/);
    }
  });
});
