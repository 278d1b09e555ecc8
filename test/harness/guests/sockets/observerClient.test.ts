import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { SocketTransport } from '../../../../harness/guests/sockets/socketTransport.ts';
import type { Stream } from '../../../../harness/guests/sockets/sockets.ts';
import type { TransportParts } from '../../../../harness/guests/transport.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import { TraceHash } from '../../../../harness/simulator/traceHash.ts';

const node = nodeId(1);
const response = Buffer.from('HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}');

/** Each of its threads serves one connection until that closes. It has been sampled ten times. */
function sampledServer(threads: number) {
  const scheduler = new Scheduler();
  const parts = {
    simulation: { scheduler, hash: new TraceHash() },
    personality: quietPersonality,
    prng: createPrng(1),
  };
  const transport = new SocketTransport(
    parts as TransportParts,
    new Map([[node, { host: 'n1', address: '10.0.0.1', port: 80 }]]),
  );
  const server = { threads, accepted: 0, open: new Set<Stream>() };
  const asking = new Set<Stream>();
  const serve = (): void => {
    for (const stream of [...server.open].slice(0, server.threads))
      if (asking.delete(stream)) stream.write(response);
  };
  transport
    .sockets(node, (run) => scheduler.after(0, run))
    .listen(80, (stream) => {
      server.accepted++;
      server.open.add(stream);
      const data = (): void => {
        asking.add(stream);
        serve();
      };
      const end = (): void => {
        server.open.delete(stream);
        serve();
      };
      return { data, end, error: end };
    });
  const answers = (by: 'ask' | 'inspect'): boolean => {
    let isAnswered = false;
    transport[by](node, { method: 'GET', path: '/' }, 5, ({ kind }) => (isAnswered = kind === 'answer'));
    scheduler.runUntil(scheduler.nowUs + 10_000);
    return isAnswered;
  };
  for (let count = 0; count < 10; count++) assert(answers('inspect'));
  return { server, answers };
}

describe('the connection that samples a node', () => {
  it('is reused for a second', () => {
    const { server, answers } = sampledServer(Infinity);
    assert(answers('ask'));
    assert.deepEqual([server.accepted, server.open.size], [3, 1]);
    for (let count = 0; count < 100; count++) assert(answers('inspect'));
    assert.deepEqual([server.accepted, server.open.size], [4, 1]);
  });

  it('is not held on a server with one thread', () => {
    assert.equal(sampledServer(1).server.open.size, 0);
  });

  it('gives way if the other threads are taken', () => {
    const { server, answers } = sampledServer(2);
    server.threads = 1;
    assert(answers('ask'));
    assert(answers('inspect'));
  });
});
