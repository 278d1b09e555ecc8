/** The connections of a gRPC node: HTTP on the same port, cancelled calls, and shutdown. */
import assert from 'node:assert/strict';
import { Metadata } from '@grpc/grpc-js';
import { connect } from 'node:net';
import { statuses } from '../../../../nodes/host/grpc/statuses.ts';
import { loadService } from '../../../../nodes/host/kvProto.ts';
import { type RunningNode } from '../../../../nodes/host/node.ts';
import type { Route } from '../../../../nodes/kernel/model.ts';
import { eventually } from '../../../eventually.ts';
import { createLawProbe, type LawProtocol } from '../lawModel.ts';
import { call, calledNodes } from './calledNodes.ts';

describe('the connections of a gRPC node', () => {
  const { start, startRaft, callerOf } = calledNodes();

  it('serves HTTP on the same port, even if a connection starts idle or sends one byte at a time', async () => {
    const node = await startRaft();
    const status = (await (await fetch(`http://127.0.0.1:${node.port}/status`)).json()) as { node: string };
    assert.equal(status.node, 'n1');
    const put = await fetch(`http://127.0.0.1:${node.port}/put`, {
      method: 'POST',
      body: JSON.stringify({ key: 'k', value: 1 }),
    });
    assert.equal(put.status, 200);
    const quiet = connect(node.port, '127.0.0.1');
    await new Promise((resolve) => quiet.once('connect', resolve));
    let heard = '';
    quiet.on('data', (chunk: Buffer) => (heard += chunk.toString()));
    assert.equal((await call(callerOf(node), 'Read', { key: 'k' })).message?.['value'], '1');
    // "P" may be the first letter of PRI, POST or PUT.
    for (const piece of [
      'P',
      'O',
      'ST /put HTTP/1.1\r\nHost: n\r\nContent-Length: 21\r\n\r\n',
      '{"key":"k","value":2}',
    ]) {
      quiet.write(piece);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    await eventually('a response', () => heard.includes('200 OK'));
    quiet.destroy();
    assert.equal((await call(callerOf(node), 'Read', { key: 'k' })).message?.['value'], '2');
  });

  describe('with a scripted core', () => {
    const reading: Route<LawProtocol> = {
      method: 'GET',
      path: '/get/:key',
      meaning: 'never answers, if the key says so',
      example: { path: '/get/k' },
      toRequest: ({ params }) => (params['key'] === 'never' ? { do: 'ignore' } : { do: 'read' }),
    };
    const startTold = async (): Promise<RunningNode<LawProtocol>> => {
      const { model } = createLawProbe();
      return start({ ...model, api: 'key-value', routes: [reading] });
    };

    it('abandons a call that the client cancels', async () => {
      const node = await startTold();
      const { host } = node;
      let abandoned = 0;
      const abandon = host.abandon.bind(host);
      host.abandon = (id) => {
        abandoned++;
        abandon(id);
      };
      const caller = callerOf(node);
      const gave = caller.makeUnaryRequest(
        loadService().Read.path,
        loadService().Read.requestSerialize,
        loadService().Read.responseDeserialize,
        { key: 'never' },
        new Metadata(),
        () => undefined,
      );
      await eventually('the request', () => node.host.counters.requests === 1);
      gave.cancel();
      await eventually('the call was abandoned', () => abandoned === 1);
    });

    it('fails pending and new calls once the node is dropped', async () => {
      const node = await startTold();
      const caller = callerOf(node);
      const open = call(caller, 'Read', { key: 'never' });
      await eventually('the request', () => node.host.counters.requests === 1);
      node.drop();
      assert.equal((await open).status, statuses.UNAVAILABLE);
      assert.equal((await call(caller, 'Read', { key: 'k' })).status, statuses.UNAVAILABLE);
    });
  });

  it('completes accepted calls during a graceful shutdown', async () => {
    const node = await startRaft();
    const caller = callerOf(node);
    const before = node.host.counters.requests;
    const writes = Array.from({ length: 20 }, (_, at) =>
      call(caller, 'Write', { key: `k${at}`, value: '1' }),
    );
    await eventually('all requests', () => node.host.counters.requests === before + writes.length);
    await node.stop();
    for (const { status, why } of await Promise.all(writes)) assert.equal(status, statuses.OK, why);
  });
});
