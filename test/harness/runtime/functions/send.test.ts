/** A test function's requests to a program with a `proto`. */
import assert from 'node:assert/strict';
import { planDirected } from '../../../../harness/engine/directedPlan.ts';
import { requestOf } from '../../../../harness/runtime/functions/arguments.ts';
import { send, type Means } from '../../../../harness/runtime/functions/send.ts';
import { protoProblems } from '../../../../harness/targets/submission/protoProblems.ts';
import { submissionTarget } from '../../../../harness/targets/submission/target.ts';

describe("a test function's gRPC call", () => {
  const means: Means = {
    net: { connect: () => assert.fail('sent as HTTP') },
    timers: globalThis,
    grpc: {
      methods: ['/lock.Lock/Acquire'],
      client: { send: (_, { body = null }) => Promise.resolve({ kind: 'answer', status: 200, body }) },
    },
  };
  const call = (path: string, headers = {}) =>
    send({ host: 'n1', port: 1 }, requestOf(['POST', path, { owner: 'x' }, { headers }], 10), means);

  it('needs no api if the manifest names no model', () => {
    const manifest = { name: 'x', model: 'none', run: ['x'], proto: 'kv.proto' };
    const folder = 'test/submissions/eventual-grpc';
    assert.deepEqual(protoProblems(folder, manifest), []);
    const { config } = planDirected(submissionTarget({ folder, manifest }), 't.ts:calls');
    assert.deepEqual(config.options, { transport: 'grpc' });
  });

  it('is chosen by its path', async () => {
    assert.deepEqual(await call('/lock.Lock/Acquire'), { status: 200, text: '{"owner":"x"}', headers: {} });
    await assert.rejects(call('/health'), /sent as HTTP/);
  });

  it('is refused if its service or method is misspelt', async () => {
    for (const path of ['/lock.Lock/Aquire', '/Lock/Acquire'])
      await assert.rejects(call(path), /must be one of \/lock\.Lock\/Acquire/);
  });

  it('is refused if a header would be lost', () =>
    assert.rejects(call('/lock.Lock/Acquire', { token: 'a' }), /not 'token'/));
});
