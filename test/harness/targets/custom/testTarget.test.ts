/** Users' tests in this process. The "running cluster" is a Map, so no process or socket is involved. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineTest, NotApplied, type HistoryCheck } from '../../../../harness/index.ts';
import { definitionOf } from '../../../../harness/targets/custom/load.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { allAtOnce, plan, runnerIn } from './inProcess.ts';

/** Hands out consecutive tickets for each key. */
function tickets(last = new Map<string, number>()) {
  return defineTest({
    nodes: ['http://one.invalid', 'http://two.invalid'],
    connect: (node) => node.url,
    operations: {
      take: (_url, _value: null, key) => last.set(key, (last.get(key) ?? 0) + 1).get(key) ?? 0,
      peek: (_url, _value: null, key) => last.get(key) ?? 0,
    },
    generate: () => ({ f: 'take' }),
    final: { f: 'peek' },
    spec: {
      init: 0,
      observers: ['peek'],
      step(state, { f }, output) {
        const next = f === 'take' ? state + 1 : state;
        return output === 'unknown' || output.value === next ? next : 'inconsistent';
      },
    },
  });
}

const server = { port: 1, command: () => ['true'] };

describe('a user’s test', () => {
  const folder = temporaryFolder();
  const run = runnerIn(folder);

  it('passes on a correct system, uses fresh keys for a repeated seed, and ends with the final reads', async () => {
    const last = new Map<string, number>();
    for (let round = 0; round < 2; round++) {
      const { valid, reasons, history, model } = await run(tickets(last));
      assert.deepEqual([valid, reasons, model, history.at(-1)?.f], [true, [], 'tickets', 'peek']);
    }
    assert.equal(new Set([...last.keys()].map((key) => key.split('_')[1])).size, 2);
  });

  it('sets up at the leader, or else at each node in turn', async () => {
    for (const leader of ['n3', undefined]) {
      const tried = new Set<string>();
      const { valid } = await run(
        {
          ...tickets(),
          nodes: ['http://one.invalid', 'http://two.invalid', 'http://three.invalid'],
          readySeconds: leader ? 20 : 8,
          status: () => ({ isReady: true, leader }),
          setup: (_url: string, { name }: { name: string }) => assert.ok(tried.add(name).has('n3')),
        },
        allAtOnce,
      );
      assert.deepEqual([valid, [...tried]], [true, leader ? ['n1', 'n3'] : ['n1', 'n2', 'n3']]);
    }
  });

  it('checks the results of its state function against Raft’s invariants, if it says that it is a Raft', async () => {
    let asked = 0;
    const state = (_url: string, { number }: { number: number }): object => ({
      role: 'leader',
      term: number,
      commit: asked++,
    });
    const split = (): object => ({ role: 'leader', term: 1 });
    const settings = { timeLimit: 1.5, rate: 20 };
    const [right, wrong, other] = await Promise.all([
      run({ ...tickets(), state, protocol: 'raft' }, settings),
      run({ ...tickets(), state: split, protocol: 'raft' }, settings),
      run({ ...tickets(), state: split }, settings),
    ]);
    assert.deepEqual([right.valid, right.invariants], [true, ['election-safety']]);
    assert.deepEqual([wrong.valid, wrong.internalFailure?.kind], [false, 'election-safety']);
    assert.deepEqual([other.valid, other.invariants], [true, undefined]);
  });

  it('finds a violation caused by a custom fault, which appears in the history', async () => {
    const last = new Map<string, number>();
    const calls: string[] = [];
    const wipe = {
      name: 'wipe',
      start: ({ name }: { name: string }) => (calls.push(`start ${name}`), last.clear()),
      stop: ({ name }: { name: string }) => calls.push(`stop ${name}`),
    };
    const schedule = join(folder(), 'schedule.json');
    writeFileSync(
      schedule,
      '[{"fault": "wipe", "atMs": 300, "durationMs": 100, "params": {"nodes": ["n2"]}}]',
    );
    const { valid, history, faults } = await run(
      { ...tickets(last), faults: [wipe] },
      { schedule, timeLimit: 0.8, rate: 100 },
    );
    assert.equal(valid, false);
    assert.deepEqual(calls, ['start n2', 'stop n2']);
    assert.deepEqual(
      history.filter(({ f }) => f.endsWith('wipe')).map(({ f }) => f),
      ['start-wipe', 'stop-wipe'],
    );
    assert.equal(faults['wipe']?.injected, 1);
  });

  it('has no verdict if its only fault throws', async () => {
    const faults = [{ name: 'wipe', start: () => assert.fail('no permission') }];
    const { valid, reasons } = await run({ ...tickets(), faults }, { timeLimit: 1.2 });
    assert.equal(valid, 'unknown');
    assert.match(
      reasons.join(),
      /wipe: your start on n\d threw: no permission \(at .*testTarget\.test\.ts:\d+\)/,
    );
  });

  it('records an error as indeterminate unless it is marked as definite, and warns of bugs in the client', async () => {
    const errors = [new NotApplied('busy'), new Error('reset'), new ReferenceError('x is not defined')];
    const test = tickets();
    // The run lasts until a take has succeeded, and so until every error was thrown.
    const take = (): number => {
      const error = errors.shift();
      if (error !== undefined) throw error;
      return 1;
    };
    const { history, warnings } = await run(
      { ...test, operations: { ...test.operations, take } },
      { concurrency: 1 },
    );
    assert.deepEqual(
      history.flatMap(({ type, error }) => (error === undefined ? [] : [`${type} ${error}`])).slice(0, 3),
      ['fail busy', 'info client error: reset', 'info client error: x is not defined'],
    );
    assert.deepEqual(warnings.filter((text) => text.includes('threw')).length, 1);
    assert.match(warnings.join(), /your operation take on n\d threw: x is not defined/);
  });

  it('warns of a result that is not JSON, instead of checking its lossy conversion', async () => {
    const { valid, warnings } = await run({
      ...tickets(),
      operations: { take: () => new Set([1]) },
      final: undefined,
    });
    assert.equal(valid, 'unknown');
    assert.match(
      warnings.join(),
      /your operation take on n\d threw: the result must be JSON, but contains a Set/,
    );
  });

  it('gets its verdict from its checkers, with or without a spec', async () => {
    const atMostTwo: HistoryCheck = (history) =>
      history.flatMap((op) =>
        op.f === 'take' && op.result === 3 ? [{ message: 'a third ticket', operations: [op] }] : [],
      );
    const { valid, checkers, history } = await run({ ...tickets(), checkers: { atMostTwo } }, allAtOnce);
    const [anomaly] = checkers['atMostTwo']?.anomalies ?? [];
    assert.deepEqual([valid, anomaly?.explanation], [false, 'a third ticket']);
    assert.deepEqual(
      anomaly?.ops.map((index) => history[index]?.value),
      [null, 3],
    );
    const alone = (check: () => unknown) => run({ ...tickets(), spec: undefined, checkers: { check } });
    assert.equal((await alone(() => [])).valid, true);
    assert.match((await alone(() => true)).reasons.join(), /must return an array of violations/);
  });

  it('runs a built-in workload, in which a cas may return false', async () => {
    const data = new Map<string, unknown>();
    const test = defineTest({
      nodes: ['http://one.invalid'],
      connect: () => data,
      workload: 'register',
      guarantee: 'linearizable',
      operations: {
        read: (map, { key }) => Promise.resolve(map.get(key)),
        write: (map, { key, value }) => Promise.resolve(map.set(key, value)),
        cas: (map, { key, from, to }) => Promise.resolve((map.get(key) ?? null) === from && map.set(key, to)),
      },
    });
    const { valid, reasons, history } = await run(test, { timeLimit: 0.6, rate: 0 });
    assert.equal(valid, true, reasons.join());
    assert.ok(history.some(({ f, type }) => f === 'cas' && type === 'fail'));
  });

  it('honours timeoutMs, and suggests raising it if operations time out', async () => {
    const slow = {
      ...tickets(),
      spec: 'counter',
      final: undefined,
      generate: () => ({ f: 'add', value: 1 }),
    };
    const operations = { add: () => new Promise(() => undefined) };
    const { warnings } = await run({ ...slow, operations, timeoutMs: 20 });
    assert.match(
      warnings.join(),
      /no add ever succeeded; .*timeout\. If the operation needs more time, raise timeoutMs/,
    );
    const { target, config } = plan({ ...slow, operations, timeoutMs: 5000 });
    assert.equal(target.runnerOptions?.(config).timings?.attemptTimeoutMs, 5000);
  });

  it('retries its setup, and reports the errors of setup and connect with the node', async () => {
    let attempts = 0;
    const setup = (): void => assert.ok(++attempts > 1);
    assert.equal((await run({ ...tickets(), setup })).valid, true);
    assert.equal(attempts, 2);
    const failing = (fields: object) => run({ ...tickets(), readySeconds: 0.05, ...fields });
    const problemOf = async (fields: object) => (await failing(fields)).problem?.explanation ?? '';
    assert.match(await problemOf({ setup: () => assert.fail('no table') }), /n1: setup threw: no table/);
    assert.match(
      await problemOf({ connect: () => assert.fail('bad password') }),
      /n2: connect threw: bad password/,
    );
  });

  it('fails with a usage error if its generator is faulty', async () => {
    const generating = (generate: () => unknown) => run({ ...tickets(), generate });
    await assert.rejects(
      generating(() => ({ f: 'taek' })),
      { name: 'UsageError', message: /Did you mean 'take'/ },
    );
    await assert.rejects(
      generating(() => ({ f: 'take', value: 1n })),
      /must be JSON, but contains a BigInt/,
    );
    await assert.rejects(
      generating(() => assert.fail('oops')),
      /your generate threw: oops/,
    );
  });

  it('sends clients to the last role, and aims each fault at its role', () => {
    const nodes = { cache: { ...server, count: 2 }, app: server };
    const faults = [{ name: 'flush', role: 'cache', start: () => undefined }];
    const { target, config } = plan({ ...tickets(), nodes, faults }, { nodes: 4, timeLimit: 10 });
    assert.deepEqual(target.runnerOptions?.(config).entrances, ['n3', 'n4']);
    assert.deepEqual(config.system?.roles, { cache: ['n1', 'n2'], app: ['n3', 'n4'] });
    assert.deepEqual([config.faults, config.schedule[0]?.params], [['flush'], { among: ['n1', 'n2'] }]);
    assert.throws(() => plan({ ...tickets(), nodes }, { nodes: 2 }), /needs from 3 to 25 nodes/);
  });

  it('sends clients to the last role that has a port, or to the one that it names', () => {
    const nodes = { app: server, admin: server, worker: { command: server.command } };
    const entrances = (fields: object): unknown => {
      const { target, config } = plan({ ...tickets(), nodes, ...fields }, { nodes: 4 });
      return target.runnerOptions?.(config).entrances;
    };
    assert.deepEqual(entrances({}), ['n2', 'n3']);
    assert.deepEqual(entrances({ clients: 'app' }), ['n1', 'n2']);
    assert.throws(() => entrances({ clients: 'worker' }), /must name a role that has a port \(app, admin\)/);
    assert.throws(() => entrances({ nodes: { worker: nodes.worker } }), /no role has a port/);
  });

  it('schedules a built-in fault only where it is aimed', () => {
    const aiming = (fault: object): ReturnType<typeof plan> =>
      plan({ ...tickets(), nodes: { db: server, app: server }, faults: [fault] }, { timeLimit: 30 });
    const { faults, schedule } = aiming({ kind: 'pause', role: 'app' }).config;
    assert.deepEqual(faults, ['pause']);
    assert(schedule.length >= 10 && schedule.every(({ params }) => params['role'] === 'app'));
    assert.throws(() => aiming({ kind: 'pause', role: 'ap' }), /The roles are db, app/);
    assert.throws(() => aiming({ kind: 'pause', delayMs: 1 }), /pause has no parameter "delayMs"/);
    assert.throws(() => aiming({ fault: 'pause', role: 'app' }), /needs kind: 'pause'/);
  });

  it('may have any name', async () => {
    assert.equal((await run({ ...tickets(), name: `../orders/${'€'.repeat(300)}` })).valid, true);
  });

  it('names faults in the repro command unless they are its own default', async () => {
    const test = { ...tickets(), faults: [{ name: 'noop', start: () => undefined }] };
    assert.doesNotMatch((await run(test)).repro, /--faults/);
    assert.match((await run(test, { faults: 'none' })).repro, /--faults none/);
  });

  it('is rejected before it starts if it is malformed', () => {
    const fault = { name: 'f', start: () => undefined };
    const cases: readonly (readonly [object, RegExp])[] = [
      [{ connect: undefined }, /missing fields: connect/],
      [{ timeoutMs: '1s' }, /timeoutMs must be a positive number/],
      [{ spec: undefined }, /the test checks nothing/],
      [{ spec: { init: 0 } }, /`step` must be a function/],
      [{ guarantee: 'linearisable' }, /linearizable/],
      [{ guarantee: 'convergence', final: undefined }, /cannot be checked for convergence/],
      [{ checkers: { linearizable: () => [] } }, /'linearizable' is already in use/],
      [{ nodes: ['localhost:80'] }, /nodes\[0\] must be the URL of one node/],
      [{ nodes: { app: { port: 1 } } }, /missing fields: nodes\.app\.command/],
      [{ nodes: { db: 'postgres' } }, /Did you mean 'postgresql'/],
      [
        { nodes: { app: { ...server, programs: [{ name: 'no-such-server', package: 'some' }] } } },
        /install some/,
      ],
      [{ faults: ['kill'] }, /Ordeal did not start this cluster/],
      [{ faults: [{ ...fault, name: 'kill' }] }, /'kill' is already in use/],
      [{ faults: [{ ...fault, role: 'db' }] }, /unknown role 'db'/],
    ];
    for (const [fields, message] of cases)
      assert.throws(() => plan({ ...tickets(), ...fields }), { name: 'UsageError', message });
  });

  it('warns of fields and operations that it ignores, as a system definition does', () => {
    const warningsOf = (definition: object): readonly string[] => definitionOf(definition, 'file').warnings;
    assert.deepEqual(warningsOf({ ...tickets(), checker: {} }), [
      "the unknown field 'checker' was ignored; did you mean 'checkers'?",
    ]);
    const client = { connect: () => 0, close: () => 0, operations: { compareAndSet: () => 0 } };
    assert.deepEqual(
      warningsOf({ name: 'toy', workloads: [], claim: () => 0, ...server, ...client, nemesis: {} }),
      [
        "the unknown field 'nemesis' was ignored",
        "the operation 'compareAndSet' is never called: no built-in workload uses it",
      ],
    );
  });
});
