import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { attemptOutcome } from '../../../../harness/client/outcome.ts';
import { toWire } from '../../../../harness/client/profile.ts';
import { crdtProfile } from '../../../../harness/client/profiles/crdt.ts';
import type { AdapterNode } from '../../../../harness/contract/adapter.ts';
import type { WireOutcome } from '../../../../harness/contract/runtime.ts';
import { awaitReady } from '../../../../harness/targets/deployment/clusterClient.ts';
import { openTarget } from '../../../../harness/targets/index.ts';
import { adapterProblems, adapterProfile } from '../../../../harness/targets/submission/adapter.ts';
import { adapterClient, adapterNodes } from '../../../../harness/targets/submission/adapterClient.ts';
import { readSubmission, withRules } from '../../../../harness/targets/submission/manifest.ts';
import { adapterFile } from '../../../../harness/targets/submission/trust.ts';
import { models } from '../../../../nodes/index.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { english } from '../../../english.ts';

/** A node whose gRPC method /Store/Get always has this outcome. */
function nodeWith(outcome: WireOutcome): AdapterNode {
  const place = { node: nodeId(1), number: 1, host: '127.0.0.1', port: 1, peers: [], dataDirectory: '/data' };
  const client = { send: () => Promise.resolve(outcome), close: () => undefined };
  const [node] = adapterNodes([[place, '/copy']], 1, { client, methods: ['/Store/Get'] });
  assert(node !== undefined);
  return node;
}

describe('a client adapter', () => {
  const folder = temporaryFolder();
  const writeManifest = (fields: object): void =>
    writeFileSync(
      join(folder(), 'submission.json'),
      JSON.stringify({ name: 'x', model: 'raft', run: ['x'], ...fields }),
    );

  it('is not loaded from a submission under --sandbox', async () => {
    const mark = join(folder(), 'loaded');
    writeFileSync(join(folder(), 'adapter.cjs'), `require('fs').writeFileSync(${JSON.stringify(mark)}, '');`);
    writeManifest({ client: 'adapter.cjs' });
    await assert.rejects(
      openTarget({ submission: folder(), network: 'netns', sandbox: true }),
      /--sandbox does not load an adapter.*--manifest FILE/,
    );
    assert.ok(!existsSync(mark));
  });

  it('is found beside the file that names it', () => {
    writeManifest({ client: 'adapter.ts' });
    const own = readSubmission(folder(), models);
    const withClient = withRules(own, '{"client": "teacher.ts"}', models);
    assert.equal(adapterFile(withClient), resolve('teacher.ts'));
    const supplied = readSubmission(folder(), models, 'test/submissions/shape-log/submission.json');
    assert.equal(adapterFile(supplied), resolve('test/submissions/shape-log/adapter.ts'));
  });

  it('gets its timeouts from the manifest', async () => {
    writeManifest({ timeoutMs: 4000 });
    const { timings } = (await openTarget({ submission: folder() })).runnerOptions?.({} as never) ?? {};
    assert.deepEqual([timings?.attemptTimeoutMs, timings?.operationTimeoutMs], [4000, 12_000]);
  });

  it('has its exception recorded as such', () => {
    const profile = adapterProfile({ operations: {} }, crdtProfile);
    const outcome = attemptOutcome(
      profile,
      { kind: 'count', key: 'k' },
      { kind: 'broken', why: 'x is not defined' },
    );
    assert.deepEqual(outcome, { kind: 'unclear', error: 'client error: x is not defined' });
  });

  it('has all its errors listed', () => {
    assert.deepEqual(english(adapterProblems({ setUp() {}, operations: { read: 1, wirte() {} } })), [
      'setUp is unknown; did you mean setup?',
      'operations.read must be a function',
      'operations.wirte is unknown; did you mean write?',
    ]);
    assert.match(english(adapterProblems(undefined)).join(), /default export must be an object/);
  });

  it('gets no key where the model has a single counter', () => {
    const done = (): Promise<void> => Promise.resolve();
    const profile = adapterProfile({ operations: { increment: done, add: done } }, crdtProfile);
    assert.deepEqual(toWire(profile, { kind: 'increment', key: 'c', amount: 2 }).body, { amount: 2 });
    assert.deepEqual(toWire(profile, { kind: 'add', key: 's', element: 2 }).body, { key: 's', element: 2 });
    assert.equal(adapterProfile({ setup() {} }, crdtProfile), crdtProfile);
  });

  it('returns siblings as a list, unless transactions append to its keys', () => {
    const done = (): Promise<never> => Promise.resolve(null as never);
    const readBy = (operations: object, result: number[]): unknown =>
      attemptOutcome(
        adapterProfile({ operations }, crdtProfile),
        { kind: 'read', key: 'k' },
        { kind: 'answer', status: 200, body: { result } },
      );
    assert.deepEqual(readBy({ read: done }, [1, 2]), { kind: 'ok', result: { values: [1, 2] } });
    for (const result of [[], [1], [1, 2]])
      assert.deepEqual(readBy({ read: done, txn: done }, result), { kind: 'ok', result });
  });

  it('gets a definite failure from a gRPC call only if the request was never sent', async () => {
    assert.deepEqual(await nodeWith({ kind: 'answer', status: 200, body: { a: 1 } }).call('/Store/Get'), {
      a: 1,
    });
    await assert.rejects(nodeWith({ kind: 'refused' }).call('/Store/Get'), { name: 'NotApplied' });
    await assert.rejects(
      nodeWith({ kind: 'timeout' }).call('/Store/Got'),
      /there is no method \/Store\/Got; available methods: \/Store\/Get/,
    );
    for (const outcome of [{ kind: 'timeout' }, { kind: 'answer', status: 503, body: {} }] as const)
      await assert.rejects(nodeWith(outcome).call('/Store/Get'), { name: 'Error' });
  });

  it('has its setup retried, and its errors reported if time runs out', async () => {
    const nodes = [nodeWith({ kind: 'timeout' })];
    const start = (setup: () => void, readySeconds: number): Promise<void> =>
      awaitReady(
        {
          definition: { name: 'x', readySeconds },
          nodes,
          client: adapterClient({ connect: () => null, setup }, nodes),
        },
        new AbortController().signal,
      );
    let attempts = 0;
    await start(() => assert.ok(++attempts === 3), 60);
    assert.equal(attempts, 3);
    await assert.rejects(
      start(() => assert.fail('no leader yet'), 0),
      /n1: setup threw: no leader yet/,
    );
  });
});
