import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { createPrng } from '../../../../../harness/base/prng.ts';
import type { Boundary, ObservedMessage } from '../../../../../harness/contract/breakpoint.ts';
import { MessageGate } from '../../../../../harness/simulator/messageGate.ts';
import { DirectedLink } from '../../../../../harness/runtime/process/links/link.ts';
import { MessageStream } from '../../../../../harness/runtime/process/links/messageStream.ts';
import { RealTime } from '../../../../../harness/runtime/process/links/realTime.ts';
import { eventually } from '../../../../eventually.ts';
import { a, b, LinkBench, pause } from './linkBench.ts';

describe('a breakpoint on the links', () => {
  let bench: LinkBench;
  let seen: ObservedMessage[];

  function breakAfter(after: Boundary | null): void {
    seen = [];
    bench.mesh.setGate(new MessageGate({ node: a, after }, (message) => seen.push(message)));
  }

  beforeEach(async () => {
    bench = await new LinkBench().open();
  });
  afterEach(() => bench.close());

  it('names requests and responses by method and path', async () => {
    breakAfter(null);
    const client = bench.client();
    client.post('one', '/store?key=x');
    await eventually('the response', () => client.answers().length === 1);
    assert.deepEqual(seen, [
      { node: a, peer: b, direction: 'sent', count: 1, name: 'POST /store' },
      { node: a, peer: b, direction: 'received', count: 1, name: 'POST /store', isResponse: true },
    ]);
  });

  it('holds both directions after the boundary, until it is removed', async () => {
    breakAfter({ direction: 'sent', count: 1 });
    const client = bench.client();
    client.post('one');
    client.post('two');
    await eventually('the first request', () => bench.server.requests.length > 0);
    await pause();
    assert.deepEqual([bench.server.requests, client.answers()], [['one'], []]);
    bench.mesh.setGate(null);
    await eventually('both responses', () => client.answers().length === 2);
    assert.equal(seen.length, 1);
  });

  it('loses the held messages to a partition', async () => {
    breakAfter({ direction: 'sent', count: 1 });
    const client = bench.client();
    client.post('one');
    client.post('two');
    await eventually('the first request', () => bench.server.requests.length > 0);
    await bench.rule(a, { mode: 'reset' });
    bench.mesh.setGate(null);
    await bench.rule(a, { mode: 'pass' });
    await eventually('the reset', () => client.state !== 'open');
    assert.deepEqual(bench.server.requests, ['one']);
  });

  it('splits unframed bytes into messages wherever the other side replies', async () => {
    bench.server.server.removeAllListeners('connection');
    bench.server.server.on('connection', (socket) => socket.on('error', () => undefined).pipe(socket));
    breakAfter({ direction: 'received', count: 2 });
    const client = bench.client();
    for (const text of ['\0first', '\0second']) {
      client.socket.write(text);
      await eventually('the echo', () => client.received.endsWith(text));
    }
    client.socket.write('\0third');
    await pause();
    assert.equal(client.received, '\0first\0second');
    assert.deepEqual(
      seen.map(({ direction, name }) => `${direction} ${name}`),
      ['sent 6 bytes', 'received 6 bytes', 'sent 7 bytes', 'received 7 bytes'],
    );
  });
});

describe('a breakpoint on an unframed stream', () => {
  afterEach(() => mock.restoreAll());

  it('lets a whole burst through, and holds the next one', () => {
    let nowMs = 0;
    mock.method(performance, 'now', () => nowMs);
    const link = new DirectedLink({
      from: a,
      to: b,
      prng: createPrng(1),
      time: new RealTime(false),
      legs: null,
    });
    link.setGate(new MessageGate({ node: a, after: { direction: 'sent', count: 1 } }, () => undefined));
    const delivered: string[] = [];
    const stream = new MessageStream(link, 'requests', {
      deliver: (item) => item.kind !== 'frame' || delivered.push(item.frame.bytes.toString()) > 0,
      label: () => ({ name: 'bytes' }),
      reset: () => assert.fail('nothing is dropped'),
      backPressure: () => undefined,
    });
    for (nowMs of [0, 4, 8, 100])
      stream.push({ kind: 'frame', frame: { bytes: Buffer.from(`at ${nowMs}`), opaque: true, method: '' } });
    assert.deepEqual(delivered, ['at 0', 'at 4', 'at 8']);
    link.setGate(null);
    assert.equal(delivered.at(-1), 'at 100');
  });
});
