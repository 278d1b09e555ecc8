import assert from 'node:assert/strict';
import type { Json } from '../../../harness/base/json.ts';
import { clientProfileOf } from '../../../harness/client/profiles/index.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { faultWarnings } from '../../../harness/faults/faultReports.ts';
import { modelNamed } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { register } from '../../../workloads/register.ts';
import { english } from '../../english.ts';
import { alteredRun, limitMs, type Alter, type AlteredRun, type Exchange } from './alteredRun.ts';

const model = modelNamed('leader-follower') as NodeModel;
const all = ['n1', 'n2', 'n3'];

const response = (status: number, body: Json): WireOutcome => ({
  kind: 'answer',
  status,
  body,
  raw: { text: JSON.stringify(body) },
});
const notFound = response(404, { error: 'not found' });

/** Changes what these nodes answer when they are read directly. The proxies do not notice. */
const at =
  (nodes: readonly string[], alter: (exchange: Exchange) => WireOutcome | undefined): Alter =>
  (exchange) =>
    nodes.includes(exchange.node) && exchange.request.path !== '/leader' ? alter(exchange) : undefined;

function run(alter?: Alter, reads = 'any', leader: boolean = false): AlteredRun {
  const options = { proxy: 'on', reads };
  const manifest = { leader: { run: [] } };
  return alteredRun(
    model,
    register,
    { options, ...(leader && { submission: { manifest } as never }) },
    alter,
  );
}

const replicasIn = ({ history }: AlteredRun): Json | undefined =>
  history.find(({ f }) => f === 'replicas')?.value;

describe('the replicas behind a proxy', () => {
  it('are compared if they serve the read', () => {
    const done = run();
    assert.deepEqual(replicasIn(done), { compared: all, hidden: [] });
    assert.equal(done.results.valid, true);
    assert.deepEqual(english(faultWarnings(done.history, {})), []);
  });

  for (const [name, outcome] of Object.entries({
    null: response(200, { value: null }),
    'a 404': notFound,
    'a 404 without JSON': {
      kind: 'answer',
      status: 404,
      body: undefined,
      raw: { text: 'no' },
    } as WireOutcome,
    'another value': response(200, { value: 1 }),
  }))
    it(`have diverged if one returns ${name} for every key`, () => {
      assert.equal(run(at(['n3'], () => outcome)).results.checkers['convergence']?.valid, false);
    });

  it('are not compared through an adapter if one has only some keys, as a shard does', () => {
    const options = { ...defaultOptions(model), proxy: 'on', reads: 'any' };
    const profile = { ...clientProfileOf(model, options), isTranslated: true };
    const shard = at(['n3'], ({ request }) => (request.path.endsWith('/k0') ? notFound : undefined));
    const done = alteredRun(model, register, { options }, shard, { profile });
    assert.deepEqual([replicasIn(done), done.results.valid], [{ compared: [], hidden: all }, true]);
  });

  for (const [name, outcome] of Object.entries({ null: response(200, { value: null }), 'a 404': notFound }))
    it(`may be shards if one returns ${name} for some keys, unless the model says who holds a key`, () => {
      const shard = at(['n3'], ({ request }) => (request.path.endsWith('/k0') ? outcome : undefined));
      const validUnder = (named: string): unknown => {
        const manifest = { model: named, api: { operations: { read: { path: '/get/{key}' } } } };
        const changes = { options: { proxy: 'on', reads: 'any' }, submission: { manifest } as never };
        return alteredRun(model, register, changes, shard).results.valid;
      };
      assert.deepEqual([validUnder('eventual'), validUnder('leader-follower')], [true, false]);
    });

  it('may be shards with the built-in routes, and if all keys are on the other nodes', () => {
    const changes = {
      options: { proxy: 'on', reads: 'any' },
      submission: { manifest: { model: 'eventual' } } as never,
    };
    const done = alteredRun(
      model,
      register,
      changes,
      at(['n3'], () => notFound),
    );
    assert.deepEqual([replicasIn(done), done.results.valid], [{ compared: [], hidden: all }, true]);
  });

  it('have diverged if one is empty and a rubric demands the model', () => {
    const submission = { manifest: { model: 'eventual' }, rules: { model: 'eventual' } } as never;
    const empty = at(['n3'], () => notFound);
    const done = alteredRun(model, register, { options: { proxy: 'on', reads: 'any' }, submission }, empty);
    assert.equal(done.results.checkers['convergence']?.valid, false);
  });

  it('may still catch up', () => {
    const lagging = at(['n3'], ({ nowMs }) => (nowMs < limitMs + 2000 ? notFound : undefined));
    assert.equal(run(lagging).results.valid, true);
  });

  for (const [name, outcome] of Object.entries({
    'lack the route': notFound,
    'return something else': response(200, { value: [1, 'n1'] }),
    'never respond': { kind: 'timeout' } as const,
    'speak another protocol': { kind: 'broken', why: 'reset' } as const,
  }))
    it(`pass with a warning if they ${name}`, () => {
      const done = run(at(all, () => outcome));
      assert.equal(done.results.valid, true);
      assert.match(english(faultWarnings(done.history, {})).join(), /^convergence was not tested/);
    });

  it('exclude a leader that lacks the route of its followers', () => {
    const done = run(
      at(['n1'], () => notFound),
      'any',
      true,
    );
    assert.equal(done.results.valid, true);
    assert.match(english(faultWarnings(done.history, {})).join(), /^some replicas were not compared.*: n1$/);
  });

  it('include empty followers whose 404 differs from that of an unknown path', () => {
    const empty = at(['n2', 'n3'], ({ request }) =>
      request.path.startsWith('/get/') ? response(404, { error: 'no such key' }) : notFound,
    );
    assert.equal(run(empty, 'any', true).results.checkers['convergence']?.valid, false);
  });

  it('are not blamed for crashing on the read, and are restarted', () => {
    let hasExited = false;
    const done = run(
      at(['n2'], ({ node, report }) => {
        if (!hasExited) report({ kind: 'exited', node, why: 'exit code 1' });
        hasExited = true;
        return { kind: 'broken', why: 'reset' };
      }),
    );
    assert.equal(done.results.valid, true);
    assert.deepEqual(replicasIn(done), { compared: [], hidden: all });
    const actions = done.commands.flatMap((command) => (command.kind === 'perform' ? command.actions : []));
    assert.deepEqual(actions, [{ kind: 'start', node: 'n2' }]);
  });

  it('are left alone if the claim does not cover them', () => {
    assert.equal(replicasIn(run(undefined, 'leader')), undefined);
  });
});
