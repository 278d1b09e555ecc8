/** A test function and its run, joined by a runtime in which every action succeeds and every request takes 10 ms. */
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { operationsOf, type Op } from '../../../../harness/contract/event.ts';
import { endingIn, isAssertion } from '../../../../harness/contract/functionEvents.ts';
import { localized } from '../../../../harness/contract/messages/index.ts';
import type { ClusterAction, Report, WireOutcome } from '../../../../harness/contract/runtime.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import type { TestFunction } from '../../../../harness/contract/testFunction.ts';
import { planDirected } from '../../../../harness/engine/directedPlan.ts';
import { runnerOf } from '../../../../harness/engine/planned.ts';
import { resultsOf } from '../../../../harness/engine/results.ts';
import { FunctionHost } from '../../../../harness/runtime/functions/host.ts';
import { failureOf } from '../../../../harness/runtime/functions/thrown.ts';
import { userFramesIn } from '../../../../harness/runtime/watch/userPlace.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import { submissionTarget } from '../../../../harness/targets/submission/target.ts';
import { violationWindowOf } from '../../../../reports/data/violationWindow.ts';
import { proofIn } from '../../../../reports/grade/evidence.tsx';
import { fittingEnd } from '../../../../reports/plots/swimLanes.tsx';
import { stepRows } from '../../../../reports/story/assertion.ts';

/** How each node ends a write or a read. */
const outcomes: Record<string, WireOutcome> = {
  n1: { kind: 'refused' },
  n2: { kind: 'timeout' },
  n3: { kind: 'answer', status: 200, body: { value: '7' } },
};

async function play(test: TestFunction, command = ['x', '{peers}'], fields: Partial<Manifest> = {}) {
  const plan = planDirected(
    submissionTarget({ folder: '.', manifest: { name: 'x', model: 'none', run: command, ...fields } }),
    't.ts:play',
  );
  const run = runnerOf(plan);
  const scheduler = new Scheduler();
  const history: Op[] = [];
  const actions: ClusterAction[] = [];
  const host = new FunctionHost({
    test: { file: 't.ts', name: 'play', path: fileURLToPath(import.meta.url) },
    load: () => Promise.resolve(test),
    report: (message) => scheduler.after(0, report, { kind: 'from-function', message }),
    world: {
      json: JSON,
      framesIn: userFramesIn,
      addressOf: (address) => ({ address, port: 1, peerAddress: address }),
      send: (_, { path }) =>
        path === '/unfit'
          ? Promise.reject(new Error('no such field'))
          : new Promise((resolve) =>
              scheduler.after(
                10_000,
                resolve,
                path === '/late' ? { kind: 'timeout' } : { status: 200, text: 'hi', headers: {} },
              ),
            ),
    },
  });
  function report(what: Report) {
    for (const one of run.on(what, scheduler.nowUs * 1000)) {
      if (one.kind === 'record') history.push(one.op);
      if (one.kind === 'to-function') host.on(one.message);
      if (one.kind === 'wake') scheduler.at(Math.ceil(one.atNs / 1000), report, { kind: 'wake' });
      if (one.kind === 'send')
        scheduler.after(10_000, report, { kind: 'outcome', id: one.id, outcome: outcomes[one.node] });
      if (one.kind !== 'perform') continue;
      actions.push(...one.actions);
      scheduler.after(1000, report, { kind: 'performed', id: one.id, problems: [] });
    }
  }
  report({ kind: 'start' });
  do await setImmediate();
  while (scheduler.step());
  const observed = { ...run.observed, applied: run.observed.ordered, linkMessages: 1 };
  const judged = (more = {}) =>
    resultsOf(plan, { history, failure: null, observed: { ...observed, ...more } });
  const steps = stepRows(history, 'en').map(({ text }) => text);
  return {
    config: plan.config,
    history,
    actions,
    steps,
    ending: endingIn(history.at(-1)),
    results: judged(),
    judged,
  };
}

describe('the ending of a test function', () => {
  const failures: [TestFunction, RegExp][] = [
    [
      () => assert.equal(200, 409, 'the lock is held.'),
      /: the lock is held: expected 409, but got 200 \(t\.ts:\d+\)$/,
    ],
    [
      () => assert.deepEqual({ b: 1, a: [2] }, {}),
      /assertion failed: expected \{\}, but got \{ a: \[ 2 \], b: 1 \}/,
    ],
    [() => assert.notEqual(200, 200), /expected anything but 200/],
    [() => assert.match('a', /b/), /expected a match of \/b\/, but got 'a'/],
    [() => assert.ok(0, 'one holder'), /: one holder \(/],
    [(t) => Promise.any(t.nodes.map(() => t.sleep(1).then(() => assert.fail('no leader')))), /no leader/],
    [(t) => t.eventually(() => assert.fail('never')), /never/],
    [
      async ({ nodes: [a] }) => {
        const open = a.request('GET', '/');
        assert.equal(1, 2, 'meanwhile');
        await open;
      },
      /meanwhile/,
    ],
  ];
  for (const [test, reason] of failures)
    it(`is a violation for ${reason.source}`, async () => {
      const { results } = await play(test);
      assert.equal(results.valid, false);
      assert.match(results.reasons[0], reason);
    });

  it("keeps the test's sentence in another language", async () => {
    const { results } = await play(() => assert.fail('un solo dueño'));
    assert.match(localized(results, 'es').reasons[0], /un solo dueño \(en t\.ts:\d+\)/);
  });

  const mistakes: Record<string, [cause: string, test: TestFunction]> = {
    'a TypeError': ['threw', (t) => t.nodes[7].kill()],
    'a check that returns false': ['threw', (t) => t.eventually(() => false)],
    'a result of false': ['threw', () => false],
    'a function that only makes a test': ['threw', () => () => assert.fail('never runs')],
    'a request that cannot be sent, even if that is caught': [
      'threw',
      (t) => t.nodes[0].request('GET', '/unfit').catch(() => assert.fail('no response')),
    ],
    'a misspelt option': ['threw', (t) => t.eventually(() => 1, { within: 5 } as object)],
    'a wrong argument that is caught': ['threw', (t) => assert.throws(() => t.sleep(NaN))],
    'a header with a line break': [
      'threw',
      (t) => t.nodes[0].request('GET', '/', null, { headers: { a: '\r\nb' } }),
    ],
    'a promise as a body': ['threw', (t) => t.nodes[0].request('PUT', '/', Promise.resolve())],
    'a promise in an assertion': ['threw', () => assert.equal(Promise.resolve(200), 200)],
    'a partition without another side': ['threw', (t) => t.partition(t.nodes)],
    'options for a node that is up': ['threw', (t) => t.nodes[0].start({ emptyDisk: true })],
    'a request that is still open': ['not-awaited', (t) => void t.nodes[0].request('GET', '/').then(String)],
    'a promise that is taken for its response': [
      'not-awaited',
      (t) => assert.equal(Reflect.get(t.nodes[0].request('GET', '/'), 'status'), 200),
    ],
    'an assertion after a fault without await': [
      'not-awaited',
      async (t) => {
        void t.nodes[0].kill();
        await t.sleep(100);
        assert.fail('too early');
      },
    ],
    'a promise that never settles': ['time-limit', () => new Promise(() => undefined)],
    'a sleep past the limit': ['time-limit', (t) => t.sleep(121_000)],
    'a loop in which no time passes': [
      'call-limit',
      async (t) => {
        for (;;) await t.heal();
      },
    ],
  };
  for (const [name, [cause, test]] of Object.entries(mistakes))
    it(`is unknown, with a line, for ${name}`, async () => {
      const { ending, results } = await play(test);
      assert.deepEqual([results.valid, ending?.outcome === 'error' && ending.cause], ['unknown', cause]);
      assert.match(results.reasons[0], /\bt\.ts:\d+/);
    }).timeout(60_000);

  it('is a pass without any response, and after a limit of its own', async () => {
    const { results } = await play(async (t) => {
      t.timeout(200_000);
      await t.nodes[0].request('GET', '/late');
      await t.sleep(150_000);
    });
    assert.deepEqual([results.valid, results.warnings], [true, []]);
  });

  it('comes after the calls that lost a race', async () => {
    const { results, steps } = await play((t) =>
      Promise.race([t.sleep(1), t.sleep(50).then(() => t.sleep(7))]),
    );
    assert.deepEqual([results.valid, steps.at(-1)], [true, 'wait 7 ms']);
  });

  it('is a pass if a client of its own wins a race against a sleep', async () => {
    const { results } = await play((t) => Promise.race([Promise.resolve(t.nodes[0].url), t.sleep(2000)]));
    assert.equal(results.valid, true);
  });

  it("is told apart from what a user's checker named 'assertion' finds", async () => {
    const [anomaly] = (await play(() => assert.fail())).results.checkers.test.anomalies;
    assert.deepEqual([anomaly, { ...anomaly, minimal: [] }].map(isAssertion), [true, false]);
  });

  it('needs only the faults that it calls for', async () => {
    assert.equal((await play((t) => t.nodes[0].kill(), ['x'])).results.valid, true);
    const { results, actions } = await play((t) => t.partition([t.nodes[0]]), ['x']);
    assert.deepEqual([results.valid, actions], ['unknown', []]);
    assert.match(results.reasons[0], /cannot be injected/);
  });

  it('is unknown if the nodes got around its partition', async () => {
    const { judged } = await play((t) => t.partition([t.nodes[0]]).then(() => assert.fail('granted')));
    assert.deepEqual(
      [judged().valid, judged({ bypass: { from: 'n1', to: 'n2' } }).valid],
      [false, 'unknown'],
    );
  });

  it("has the test's sentence without what newer releases of Node add", () => {
    for (const added of ['\n\n200 !== 409\n', '\n+ actual - expected\n\n+ 1\n- 2\n'])
      assert.equal(failureOf({ message: `held${added}` }, '').message, 'held');
  });
});

describe('the calls of a test function', () => {
  it('make a last attempt after the deadline of eventually', async () => {
    let attempts = 0;
    const { results } = await play((t) =>
      t.eventually(() => t.sleep(900).then(() => assert.equal(++attempts, 2)), { withinMs: 500 }),
    );
    assert.equal(results.valid, true);
  });

  it('keep their order on one node, and do nothing twice', async () => {
    const { actions } = await play(({ nodes: [a] }) =>
      Promise.all([a.start(), a.pause(), a.pause(), a.kill(), a.kill(), a.resume(), a.start()]),
    );
    assert.deepEqual(
      actions.map(({ kind }) => kind),
      ['pause', 'kill', 'start'],
    );
  });

  it('keep their faults among the steps of a long test', async () => {
    const { steps } = await play(async (t) => {
      for (let ms = 0; ms < 60; ms++) await (ms === 30 ? t.nodes[0].kill() : t.sleep(ms));
    });
    assert.deepEqual(steps.slice(8, 11), ['22 more steps', 'kill n1', '13 more steps']);
  });

  it("are drawn from the end in a student's report, as far as they fit", async () => {
    const run = await play(async ({ nodes: [a] }) => {
      for (let key = 0; key < 12; key++) await a.request('GET', `/a/rather/long/path/${key}`);
      assert.fail();
    });
    const { view, found } = proofIn(run, 1, 'en')!;
    const window = violationWindowOf(view, found);
    const { shown } = fittingEnd({ view, found, window });
    assert.ok(shown.length > 1 && shown.length < window.shown.length);
    assert.equal(shown.at(-1), window.culprit);
  });

  it('leave a well-formed history, whose steps fold polling', async () => {
    const { history, steps } = await play(async ({ nodes: [a, b] }) => {
      for (let poll = 0; poll < 3; poll++)
        await Promise.all([a.request('GET', '/late'), b.request('PUT', '/', [1])]);
    });
    assert.equal(operationsOf(history).length, 6);
    assert.deepEqual(steps, [
      'n1 ← GET /late → no response (timeout) (overlaps the next step)',
      'n2 ← PUT / [1] → 200 hi (the last 2 steps, 3 times)',
    ]);
  });
});

describe('the writes and reads of a test function', () => {
  const store = { model: 'raft' };

  it('go on to the next node, unless a write may have taken effect', async () => {
    const { ending, steps } = await play(
      async (t) => {
        assert.equal((await t.write('k', 6)).outcome, 'info');
        assert.deepEqual(await t.write('k', 7), { outcome: 'ok' });
        assert.deepEqual(await t.read('k'), { outcome: 'ok', value: 7 });
        assert.equal((await t.nodes[0].read('k')).value, undefined);
      },
      undefined,
      store,
    );
    assert.deepEqual(ending, { outcome: 'passed' });
    assert.deepEqual(
      steps.map((step) => step.replace(/ \(.*/, '')),
      [
        'n1 ← write("k", 6) → fail',
        'n2 ← write("k", 6) → info',
        'n3 ← write("k", 7) → ok',
        'n1 ← read("k") → fail',
        'n2 ← read("k") → fail',
        'n3 ← read("k") → 7',
        'n1 ← read("k") → fail',
      ],
    );
  });

  const mistakes: [TestFunction, Partial<Manifest>, RegExp][] = [
    [(t) => t.read('k'), {}, /needs a "model", an "api" or an adapter/],
    [(t) => t.write('k', 0), store, /the value must be/],
    [(t) => t.read('a b'), store, /the key must be/],
    [(t) => t.nodes[0].read('k'), { ...store, proxy: { run: ['x'] } }, /not to n1/],
    [(t) => assert.equal(Reflect.get(t.read('k'), 'value'), 7), store, /await/],
  ];
  for (const [test, fields, reason] of mistakes)
    it(`give no verdict for ${reason.source}`, async () => {
      const { results } = await play(test, undefined, fields);
      assert.equal(results.valid, 'unknown');
      assert.match(results.reasons.join(), reason);
    });
});
