import assert from 'node:assert/strict';
import { reproLine } from '../../../../harness/results/repro.ts';
import { attemptOutcome } from '../../../../harness/client/outcome.ts';
import { serviceOf, toWire } from '../../../../harness/client/profile.ts';
import {
  modelOf,
  accessOf,
  profileOf,
  submissionWarnings,
} from '../../../../harness/targets/submission/asModel.ts';
import { models } from '../../../../nodes/index.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';
import type { OptionValues, System } from '../../../../harness/contract/system.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import { keyValueProfile } from '../../../../harness/client/profiles/keyValue.ts';
import { apiProblems, effectiveProfile } from '../../../../harness/targets/submission/api.ts';
import { counter } from '../../../../workloads/counter.ts';
import { english } from '../../../english.ts';
import { simulateGenerator } from '../../generator/simulate.ts';
import type { ApiProfile } from '../../../../harness/contract/apiProfile.ts';
import type { ApiOverrides, Manifest } from '../../../../harness/contract/submission.ts';
import { applicableFaults } from '../../../../harness/engine/faultChoice.ts';
import { processRuntime } from '../../../../harness/runtime/process/abilities.ts';

function named(name: string): NodeModel {
  const model = models.find((each) => each.name === name);
  assert.ok(model);
  return model;
}
const manifestOf = (model: string, more: Partial<Manifest> = {}): Manifest => ({
  name: 'team-7',
  model,
  run: ['./node', '{port}', '{peerPorts}'],
  ...more,
});
const submitted = (model: string, more: Partial<Manifest> = {}): System =>
  modelOf(manifestOf(model, more), named(model));
const optionsOf = (model: System): OptionValues => defaultOptions(model);

describe('a submission as a model', () => {
  it('has the defaults of the exercise, unless its manifest overrides them', () => {
    assert.equal(optionsOf(submitted('eventual'))['syncInterval'], 5000);
    assert.equal(
      optionsOf(submitted('eventual', { options: { syncInterval: '700ms' } }))['syncInterval'],
      700,
    );
    assert.equal(submitted('raft').nodesDefault, 3);
    assert.equal(submitted('raft', { nodes: 5 }).nodesDefault, 5);
  });

  it('claims siblings only if writes carry a context', () => {
    const claimsSiblings = (more: Partial<Manifest>): boolean => {
      const model = submitted('eventual', { options: { resolve: 'siblings' }, ...more });
      return model.claim(optionsOf(model)).siblings === true;
    };
    assert.equal(claimsSiblings({}), true);
    const write = { body: { key: '{key}', value: '{value}' } };
    assert.equal(claimsSiblings({ api: { operations: { write } } }), false);
  });

  it('with quorums claims a regular register if they overlap, more with read repair, and less otherwise', () => {
    const claimOf = (options: OptionValues): readonly string[] => {
      const model = submitted('quorum', { options });
      return model.claim(model.sized?.(optionsOf(model), 3) ?? {}).guarantees;
    };
    assert.deepEqual(claimOf({}), ['regular']);
    assert.deepEqual(claimOf({ n: 3, r: 2, w: 2 }), ['regular']);
    assert.deepEqual(claimOf({ readRepair: 'sync' }), ['linearizable']);
    assert.deepEqual(claimOf({ r: 1, w: 1 }), []);
    assert.deepEqual(claimOf({ r: 1, w: 1, handoff: 'on' }), ['convergence']);
  });

  it('behind proxies claims no guarantee that needs sticky sessions', () => {
    const claimOf = (more: Partial<Manifest>): readonly string[] => {
      const model = submitted('leader-follower', { options: { reads: 'any' }, ...more });
      return model.claim(optionsOf(model)).guarantees;
    };
    assert.ok(claimOf({}).includes('monotonic-reads'));
    const proxied = claimOf({ proxy: { run: ['./proxy'] } });
    assert.deepEqual(
      ['monotonic-reads', 'convergence', 'no-lost-writes'].map((level) => proxied.includes(level)),
      [false, true, true],
    );
    const causal = submitted('causal', { proxy: { run: ['./proxy'] } });
    assert.deepEqual(causal.claim(optionsOf(causal)).guarantees, ['convergence', 'no-lost-writes']);
    const eventual = submitted('eventual', { proxy: { run: ['./proxy'] } });
    assert.equal(eventual.claim(optionsOf(eventual)).showsOwn, undefined);
  });

  it('need not show its own writes at once, as the reference CRDT does', () => {
    const crdt = submitted('crdt', {});
    assert.equal(crdt.claim(optionsOf(crdt)).showsOwn, 'eventually');
  });

  it('gets only the faults that can be injected and that it claims to survive', () => {
    const fullyInstalled = { ...processRuntime, whyNotHere: () => undefined };
    const survives = (more: Partial<Manifest>, model = 'eventual'): readonly string[] => {
      const it = submitted(model, more);
      const target = { model: it, access: accessOf(manifestOf(model, more)), network: 'links' } as const;
      return applicableFaults(target, optionsOf(it), fullyInstalled);
    };
    assert.ok(['partition', 'kill', 'pause'].every((fault) => survives({}).includes(fault)));
    assert.ok(!survives({}).includes('disk'), 'a durable program promises only to survive a kill');
    assert.ok(!survives({}, 'quorum').includes('clock'), 'wall-clock timestamps are the default');
    assert.ok(
      survives({ survivesClockSkew: true, random: { faults: ['pause'] } }, 'quorum').includes('clock'),
    );
    assert.ok(survives({ options: { timestamps: 'logical' } }, 'quorum').includes('clock'));
    assert.ok(!survives({ options: { timestamps: 'wall' } }, 'quorum').includes('clock'));
    for (const model of ['eventual', 'crdt', 'quorum']) {
      const nonDurable = survives({ durable: false }, model);
      assert.ok(nonDurable.includes('partition'));
      assert.deepEqual(
        nonDurable.filter((fault) => ['kill', 'stop', 'restart-all'].includes(fault)),
        [],
      );
    }
    assert.ok(!survives({ run: ['./node', '{port}'] }).includes('partition'));
    assert.ok(survives({ run: ['./node'], env: { PEERS: '{peers}' } }).includes('partition'));
  });

  it('gets no decrements for a g-counter: not every program rejects them', () => {
    const leastAmount = (type: string): number => {
      const base = named('crdt');
      const options = { ...optionsOf(base), type };
      const service = serviceOf(profileOf(manifestOf('crdt'), base, options));
      const generator = counter.generator({ nodes: 3, concurrency: 4, service });
      const { invocations } = simulateGenerator(generator, { operationsMax: 300 });
      return Math.min(...invocations.map(({ value }) => Number(value)));
    };
    assert.equal(leastAmount('g-counter'), 0, 'reads have no amount');
    assert.ok(leastAmount('pn-counter') < 0);
  });

  it('lacks the features that only reference nodes have', () => {
    for (const model of ['raft', 'leader-follower']) {
      const { membership, front } = submitted(model);
      assert.deepEqual({ membership, front }, { membership: undefined, front: undefined });
    }
    const proxied = submitted('raft', { proxy: { count: 2, run: ['./proxy'] } });
    assert.equal(proxied.front?.of(optionsOf(proxied))?.count, 2);
  });

  it('warns about what a run cannot test', () => {
    assert.deepEqual(english(submissionWarnings(manifestOf('eventual'), ['kill'])), []);
    assert.match(
      english(submissionWarnings(manifestOf('eventual', { durable: false }), ['kill']))[0] ?? '',
      /durable: false/,
    );
    assert.match(
      english(submissionWarnings(manifestOf('eventual', { run: ['./node'] }), []))[0] ?? '',
      /no network faults were injected/,
    );
  });

  it('has a repro command that omits what submission.json already says', () => {
    const model = submitted('eventual', { options: { syncInterval: 700 } });
    const config = {
      version: 1 as const,
      model: 'eventual',
      workload: 'register',
      nodes: 3,
      concurrency: 10,
      rate: 500,
      timeLimitSeconds: 30,
      faults: ['partition', 'kill', 'pause'],
      faultIntervalSeconds: 5,
      seed: 7,
      network: 'links' as const,
      options: { ...optionsOf(model), resolve: 'siblings' },
      guarantee: null,
      bug: null,
      schedule: [],
      submission: { folder: '/courses/a b/team', manifest: manifestOf('eventual') },
    };
    assert.equal(
      reproLine(config, model),
      "npm run jepsen -- --submission '/courses/a b/team' --set resolve=siblings --seed 7",
    );
  });
});

describe('the API of a submission', () => {
  const api = {
    operations: {
      read: { path: '/v1/{key}', result: 'data.value', siblings: null },
      write: {
        method: 'PUT',
        path: '/v1/{key}',
        body: { '{key}': '{value}' },
        statuses: { ok: [201], info: [400] },
      },
      cas: null,
    },
    leader: null,
  } as const;
  const profile = profileOf(manifestOf('raft', { api }), named('raft'), {});

  it('overrides the API of its model field by field', () => {
    assert.equal(profile.operations.cas, undefined);
    assert.equal(profile.leader, undefined);
    assert.deepEqual(toWire(profile, { kind: 'read', key: 'a' }), { method: 'GET', path: '/v1/a' });
    assert.deepEqual(toWire(profile, { kind: 'write', key: 'a', value: 1 }), {
      method: 'PUT',
      path: '/v1/a',
      body: { a: 1 },
    });
    assert.equal(profile.operations.read?.siblings, undefined);
    assert.equal(profile.operations.txn?.path, '/txn');
  });

  it('drops the operations that share a route with a removed operation', () => {
    const acquire = { method: 'POST', path: '/lock', body: { lock: '{key}', by: '{owner}' } } as const;
    const operations = { read: null, write: null, cas: null, delete: null, txn: null, acquire };
    const effective = effectiveProfile({ api: { operations } }, keyValueProfile);
    assert.deepEqual(Object.keys(effective.operations), ['acquire', 'leader']);
    assert.equal(effective.operations.acquire?.path, '/lock');
  });

  it('does not inherit a result path inside a transaction for another route', () => {
    const acquire = { path: '/lock', body: { lock: '{key}', by: '{owner}' } };
    const dequeue = { path: '/pop/{key}' };
    const operationsOf = (operations: NonNullable<ApiOverrides['operations']>): ApiProfile['operations'] =>
      effectiveProfile({ api: { operations } }, keyValueProfile).operations;
    assert.equal(operationsOf({ acquire }).acquire?.result, undefined);
    assert.equal(operationsOf({ acquire: { ...acquire, result: 'token' } }).acquire?.result, 'token');
    assert.equal(operationsOf({ acquire: {} }).acquire?.result, 'txn.2.2');
    assert.match(
      english(apiProblems(named('raft'), { api: { operations: { dequeue } } })).join(),
      /dequeue needs "result"/,
    );
  });

  it('gets the operations of its model, whichever profile it names', () => {
    const effective = (model: string, given: Partial<Manifest>): ApiProfile =>
      profileOf(manifestOf(model, given), named(model), optionsOf(named(model)));
    const quorum = effective('quorum', { api: 'key-value' });
    assert.equal(quorum.operations.write?.path, '/put');
    assert.equal(quorum.operations.cas, undefined);
    assert.equal(quorum.leader, undefined);
    const raft = effective('raft', { api: 'key-value' });
    assert.equal(raft.operations.cas?.path, '/cas');
    assert.equal(raft.leader?.path, '/leader');
    const more = effective('quorum', { api: { profile: 'key-value', operations: { cas: {} } } });
    assert.equal(more.operations.cas?.path, '/cas');
  });

  it('overrides the meaning of the listed statuses only', () => {
    const write = { kind: 'write', key: 'a', value: 1 } as const;
    const meaning = (status: number): string =>
      attemptOutcome(profile, write, { kind: 'answer', status, body: {} }).kind;
    assert.equal(meaning(200), 'ok');
    assert.equal(meaning(201), 'ok');
    assert.equal(meaning(400), 'unclear');
    assert.equal(meaning(403), 'noEffect');
    assert.equal(meaning(500), 'unclear');
    const read = attemptOutcome(
      profile,
      { kind: 'read', key: 'a' },
      {
        kind: 'answer',
        status: 200,
        body: { data: { value: 3 } },
      },
    );
    assert.deepEqual(read, { kind: 'ok', result: 3 });
  });
});
