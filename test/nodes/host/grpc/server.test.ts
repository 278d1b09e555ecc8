/** The gRPC API of a node, as clients see it. */
import assert from 'node:assert/strict';
import { Metadata } from '@grpc/grpc-js';
import { statuses } from '../../../../nodes/host/grpc/statuses.ts';
import { loadService, type Message } from '../../../../nodes/host/kvProto.ts';
import { models } from '../../../../nodes/index.ts';
import { rpcs, type Rpc } from '../../../../harness/contract/transport.ts';
import { call, calledNodes, named } from './calledNodes.ts';

describe('a node over gRPC', () => {
  const { start, startRaft, callerOf } = calledNodes();

  it('reads, writes, compares and deletes, with values as JSON texts', async () => {
    const caller = callerOf(await startRaft());
    const ok = async (rpc: Rpc, message: object): Promise<Message | null> => {
      const called = await call(caller, rpc, message);
      assert.equal(called.status, statuses.OK, called.why);
      return called.message;
    };
    await ok('Write', { key: 'k', value: '{"a": [1, "é"]}' });
    assert.equal((await ok('Read', { key: 'k' }))?.['value'], '{"a":[1,"é"]}');
    await ok('Cas', { key: 'k', from: '{"a":[1,"é"]}', to: '2' });
    const mismatch = await call(caller, 'Cas', { key: 'k', from: '1', to: '3' });
    assert.deepEqual([mismatch.status, mismatch.trailers['code']], [statuses.FAILED_PRECONDITION, '22']);
    const txn = [
      { kind: 'r', key: 'k' },
      { kind: 'append', key: 'l', arguments: ['"x"'] },
      { kind: 'r', key: 'l' },
    ];
    assert.deepEqual((await ok('Txn', { txn }))?.['txn'], [
      { kind: 'r', key: 'k', arguments: ['2'] },
      { kind: 'append', key: 'l', arguments: ['"x"'] },
      { kind: 'r', key: 'l', arguments: ['["x"]'] },
    ]);
    const aborted = await call(caller, 'Txn', { txn: [{ kind: 'cas', key: 'k', arguments: ['["no", 1]'] }] });
    assert.deepEqual([aborted.status, aborted.trailers['code']], [statuses.ABORTED, '30']);
    await ok('Delete', { key: 'k' });
    const gone = await call(caller, 'Read', { key: 'k' });
    assert.deepEqual(
      [gone.status, gone.trailers['code'], gone.why],
      [statuses.NOT_FOUND, '20', 'no such key'],
    );
  });

  it('applies an operation once, however often it is sent with the same request-id', async () => {
    const caller = callerOf(await startRaft());
    const metadata = new Metadata();
    metadata.set('request-id', '7/1');
    const append = { txn: [{ kind: 'append', key: 'l', arguments: ['1'] }] };
    const [first, second] = [
      await call(caller, 'Txn', append, metadata),
      await call(caller, 'Txn', append, metadata),
    ];
    assert.deepEqual(first, second);
    assert.equal((await call(caller, 'Read', { key: 'l' })).message?.['value'], '[1]');
    metadata.set('request-id', 'seven');
    const strange = await call(caller, 'Txn', append, metadata);
    assert.equal(strange.status, statuses.INVALID_ARGUMENT, strange.why);
  });

  it('rejects invalid calls with the reason, and changes nothing', async () => {
    const node = await startRaft();
    const caller = callerOf(node);
    await call(caller, 'Write', { key: 'k', value: '1' });
    const records = node.journal.counters.records;
    const deep = `${'['.repeat(200)}${']'.repeat(200)}`;
    const bad: readonly [Rpc, object, RegExp][] = [
      ['Read', {}, /is missing "key"/],
      ['Read', { key: 'k', level: 'ONE' }, /"level": this model does not support it/],
      ['Write', { key: 'k' }, /is missing "value"/],
      ['Write', { value: '1' }, /is missing "key"/],
      ['Write', { key: 'k', value: '{a:1}' }, /"value" is not JSON/],
      ['Write', { key: 'k', value: '1, "x": 2' }, /"value" is not JSON/],
      ['Write', { key: 'k', value: '1e999' }, /too large/],
      ['Write', { key: 'k', value: deep }, /nested more than/],
      ['Write', { key: 'k', value: '1', context: '{"1":1}' }, /unknown field/],
      ['Write', { key: 'k', value: '1', context: '{' }, /"context" must come from an earlier response/],
      ['Cas', { key: 'k', from: '1' }, /is missing "to"/],
      ['Cas', { key: 'k', from: '', to: '2' }, /is missing "from"/],
      ['Delete', {}, /is missing "key"/],
      ['Delete', { key: 'k', session: 'x' }, /unknown field/],
      ['Txn', { txn: [{ kind: 'steal', key: 'k' }] }, /txn/],
      ['Txn', { txn: [{ kind: 'w', key: 'k', arguments: ['x'] }] }, /"arguments" is not JSON/],
      ['Txn', { txn: [{ kind: 'add', key: 'k', arguments: ['"1"', '0'] }] }, /txn/],
    ];
    for (const [rpc, message, why] of bad) {
      const called = await call(caller, rpc, message);
      assert.equal(
        called.status,
        statuses.INVALID_ARGUMENT,
        `${rpc} ${JSON.stringify(message)}: ${called.why}`,
      );
      assert.equal(called.trailers['code'], '12');
      assert.match(called.why, why);
    }
    const large = await call(caller, 'Write', { key: 'k', value: JSON.stringify('x'.repeat(2 ** 20)) });
    assert.equal(large.status, statuses.RESOURCE_EXHAUSTED);
    assert.equal(node.journal.counters.records, records);
    assert.equal((await call(caller, 'Read', { key: 'k' })).message?.['value'], '1');
  });

  it('survives malformed messages and invalid Unicode', async () => {
    const caller = callerOf(await startRaft());
    const send = (rpc: Rpc, bytes: Buffer): Promise<number> =>
      new Promise((resolve) =>
        caller.makeUnaryRequest(
          loadService()[rpc].path,
          () => bytes,
          loadService()[rpc].responseDeserialize,
          {},
          new Metadata(),
          (error) => resolve(error?.code ?? statuses.OK),
        ),
      );
    // A key that is a lone surrogate, which only broken encoders write.
    const half = Buffer.from([0x0a, 3, 0xed, 0xa0, 0x80]);
    const value = Buffer.from([0x12, 1, 0x31]);
    const to = Buffer.from([0x1a, 1, 0x32]);
    const asked: readonly [Rpc, Buffer][] = [
      ['Read', Buffer.from([0x0a, 200])],
      ['Read', Buffer.from([0xff, 0xff, 0xff])],
      ['Read', half],
      ['Write', Buffer.concat([half, value])],
      ['Cas', Buffer.concat([half, value, to])],
      ['Delete', half],
      ['Txn', Buffer.from([0x0a, 8, 0x0a, 1, 0x72, 0x12, 3, 0xed, 0xa0, 0x80])],
      ['Txn', Buffer.from([0x0a, 8, 0x0a, 1, 0x7a, 0x12, 3, 0xed, 0xa0, 0x80])],
    ];
    for (const [rpc, bytes] of asked)
      assert.ok(Number.isInteger(await send(rpc, bytes)), `${rpc} ${bytes.toString('hex')}`);
    assert.equal((await call(caller, 'Write', { key: 'k', value: '1' })).status, statuses.OK);
    // The error message quotes the context's keys, which may be any string.
    const store = callerOf(await start(named('eventual')));
    const context = '{"\\ud800": "x"}';
    const { status, why } = await call(store, 'Write', { key: 'k', value: '1', context });
    assert.equal(status, statuses.INVALID_ARGUMENT, why);
    assert.equal((await call(store, 'Write', { key: 'k', value: '1' })).status, statuses.OK);
  });

  it('serves the RPCs that its model supports, and returns UNIMPLEMENTED for the others', async () => {
    const has: Readonly<Record<string, readonly Rpc[]>> = {
      raft: ['Read', 'Write', 'Cas', 'Delete', 'Txn', 'Leader'],
      'leader-follower': ['Read', 'Write', 'Cas', 'Delete', 'Txn', 'Leader'],
      quorum: ['Read', 'Write'],
      eventual: ['Read', 'Write', 'Delete'],
      crdt: ['Read', 'Write'],
      causal: ['Read', 'Write', 'Delete'],
    };
    for (const model of models) {
      const caller = callerOf(await start(model, { ...(model.name === 'crdt' && { type: 'lww-register' }) }));
      for (const rpc of rpcs) {
        const { status, trailers } = await call(caller, rpc, {});
        const isServed = status !== statuses.UNIMPLEMENTED;
        assert.equal(isServed, has[model.name]?.includes(rpc), `${model.name} ${rpc}: ${status}`);
        if (!isServed) assert.equal(trailers['code'], '10');
      }
    }
  });

  it('accepts a valid consistency level on quorum nodes, and rejects an unknown one', async () => {
    const caller = callerOf(await start(named('quorum'), { n: 1, r: 1, w: 1 }));
    assert.equal((await call(caller, 'Write', { key: 'k', value: '1', level: 'ALL' })).status, statuses.OK);
    assert.equal((await call(caller, 'Read', { key: 'k', level: 'ONE' })).message?.['value'], '1');
    const { status, why } = await call(caller, 'Read', { key: 'k', level: 'SOME' });
    assert.equal(status, statuses.INVALID_ARGUMENT, why);
  });

  it('returns siblings to a writer, because the returned context covers them', async () => {
    for (const [name, options] of [
      ['eventual', { resolve: 'siblings' }],
      ['crdt', { type: 'mv-register' }],
    ] as const) {
      const caller = callerOf(await start(named(name), options));
      const first = await call(caller, 'Write', { key: 'k', value: '1' });
      assert.deepEqual(first.message?.['values'], []);
      const second = await call(caller, 'Write', { key: 'k', value: '2' });
      assert.deepEqual(second.message?.['values'], ['1', '2']);
    }
    const caller = callerOf(await start(named('eventual'), { resolve: 'siblings' }));
    await call(caller, 'Write', { key: 'k', value: '1' });
    const deletion = await call(caller, 'Delete', { key: 'k' });
    assert.deepEqual(deletion.message?.['values'], ['1']);
  });

  it('returns and accepts contexts and session tokens, and returns the context of a deleted key', async () => {
    const stores = [
      { name: 'eventual', seen: 'context', options: {} },
      { name: 'causal', seen: 'session', options: { sessions: 'roaming' } },
      { name: 'crdt', seen: 'context', options: { type: 'mv-register' } },
    ];
    for (const { name, seen, options } of stores) {
      const caller = callerOf(await start(named(name), options));
      const first = await call(caller, 'Write', { key: 'k', value: '1' });
      const read = await call(caller, 'Read', { key: 'k' });
      const told = read.message?.[seen];
      assert.ok(typeof told === 'string' && told !== '', `${name}: ${JSON.stringify(first)}`);
      const next = await call(caller, 'Write', { key: 'k', value: '2', [seen]: told });
      assert.equal(next.status, statuses.OK, next.why);
      assert.equal((await call(caller, 'Read', { key: 'k' })).message?.['value'], '2');
    }
    const caller = callerOf(await start(named('eventual')));
    await call(caller, 'Write', { key: 'k', value: '1' });
    await call(caller, 'Delete', { key: 'k' });
    const deleted = await call(caller, 'Read', { key: 'k' });
    assert.deepEqual([deleted.status, deleted.trailers['context']], [statuses.NOT_FOUND, '{"1":2}']);
  });
});
