/** Links on a network with latencies. */
import assert from 'node:assert/strict';
import type { NetworkLatency } from '../../../../../harness/contract/latency.ts';
import { openLink } from '../../../../../harness/contract/runtime.ts';
import { listenOnFreePort } from '../../../../../harness/runtime/process/freePort.ts';
import { RealTime } from '../../../../../harness/runtime/process/links/realTime.ts';
import { eventually } from '../../../../eventually.ts';
import { a, b, httpResponse, LinkBench, RecordingServer } from './linkBench.ts';

/** Longer than a link waits for a client's first byte. */
const writeMs = 350;
const otherMs = 5;

const latency: NetworkLatency = {
  name: 'test',
  places: ['here'],
  between: {
    here: {
      here: { write: { kind: 'constant', ms: writeMs }, other: { kind: 'constant', ms: otherMs } },
    },
  },
};

const write = { type: 'write' };
const read = { type: 'read' };

/** A server that responds to each batch with fixed messages, and records the messages that it receives in order. */
class NodeServer extends RecordingServer {
  constructor(replies: readonly unknown[] = []) {
    super(() => httpResponse(JSON.stringify({ messages: replies })));
  }

  get messages(): readonly unknown[] {
    return this.requests.flatMap((body) => (JSON.parse(body) as { messages: unknown[] }).messages);
  }
}

describe('links on a network with latencies', () => {
  let server: NodeServer;
  let bench: LinkBench;

  const batch = (...messages: unknown[]): string => JSON.stringify({ from: a, messages });

  beforeEach(async () => {
    server = new NodeServer();
    bench = await new LinkBench(server, latency).open();
    for (const node of [a, b])
      bench.mesh.registerNode(node, (message) => (message as typeof write).type === 'write');
  });
  afterEach(() => bench.close());

  it('deliver each message of a reference model separately, so a slow one delays no other', async () => {
    const client = bench.client();
    client.post(batch(write, read), '/peer');
    client.post(batch(read), '/peer');
    await eventually('all messages', () => server.messages.length === 3);
    assert.deepEqual(server.messages, [read, read, write]);
    assert(server.requests.every((body) => body.startsWith('{"from":"n1",')));
    assert.equal(bench.traffic(a).passed, 3);
  });

  it('carry back the messages in a response', async () => {
    const sender = new NodeServer();
    const receiver = new NodeServer([{ type: 'version' }]);
    const port = await listenOnFreePort(sender.server);
    const other = await new LinkBench(receiver, latency).open();
    other.mesh.setPort(a, port);
    for (const node of [a, b]) other.mesh.registerNode(node, () => false);
    try {
      other.client().post(batch(read), '/peer');
      await eventually('the response', () => sender.messages.length === 1);
      assert.deepEqual(sender.messages, [{ type: 'version' }]);
      assert.match(sender.requests[0] ?? '', /^\{"from":"n2",/);
    } finally {
      other.close();
      sender.close();
    }
  });

  it('hold messages until the link heals and lose dropped ones, without notifying the sender', async () => {
    await bench.rule(a, { mode: 'hold' });
    const client = bench.client();
    client.post(batch(read), '/peer');
    await eventually('its receipt', () => client.received.endsWith('{"messages":[]}'));
    await eventually('held', () => bench.traffic(a).held === 1);
    assert.deepEqual(server.messages, []);
    await bench.rule(a, openLink);
    await eventually('the late message', () => server.messages.length === 1);
    client.post(batch(write), '/peer');
    await eventually('its receipt', () => client.received.split('{"messages":[]}').length === 3);
    await bench.rule(a, { mode: 'drop' });
    await eventually('a drop in flight', () => bench.traffic(a).dropped === 1);
    await bench.rule(a, openLink);
    bench.client().post(batch(read), '/peer');
    await eventually('the next one', () => server.messages.length === 2);
    assert.deepEqual(server.messages, [read, read]);
  });

  it('lose messages to a node that is down, and deliver again once it restarts on another port', async () => {
    const client = bench.client();
    client.post(batch(read), '/peer');
    await eventually('the first message', () => server.messages.length === 1);
    server.close();
    client.post(batch(write), '/peer');
    await eventually('the lost one', () => bench.traffic(a).passed === 2);
    const next = new NodeServer();
    bench.mesh.setPort(b, await listenOnFreePort(next.server));
    try {
      await eventually('a later message', () => {
        client.post(batch(read), '/peer');
        return next.messages.length > 0;
      });
      assert.deepEqual(next.messages[0], read);
    } finally {
      next.close();
    }
  });

  it('delay other requests as a whole, in connection order', async () => {
    const client = bench.client();
    const startedMs = performance.now();
    client.post('{"messages":[1]}');
    client.socket.write('GET /g HTTP/1.1\r\n\r\n');
    client.post('no messages', '/peer');
    await eventually('all responses', () => client.answers().length === 3);
    assert.deepEqual(server.requests, ['{"messages":[1]}', '', 'no messages']);
    assert(performance.now() - startedMs >= 2 * otherMs, 'a full round trip');
  });
});

describe('the real-time scheduler', () => {
  for (const isExact of [true, false])
    it(`runs events in order and never early, in ${isExact ? 'exact' : 'coarse'} mode`, async () => {
      const time = new RealTime(isExact);
      const done: string[] = [];
      const startedMs = performance.now();
      const plan = (name: string, afterMs: number): void =>
        time.at(startedMs + afterMs, () => {
          assert(performance.now() - startedMs >= afterMs, `${name} is early`);
          done.push(name);
        });
      plan('third', 20.5);
      plan('first', 0.3);
      plan('second', 5.7);
      await eventually('three events', () => done.length === 3);
      time.stop();
      assert.deepEqual(done, ['first', 'second', 'third']);
      plan('never', 0);
      await new Promise((resolve) => setTimeout(resolve, 20));
      assert.equal(done.length, 3);
    });
});
