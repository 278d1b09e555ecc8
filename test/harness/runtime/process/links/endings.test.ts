/** Each way to end a connection looks the same on a direct socket, through a link proxy, and in the simulator. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { openLink } from '../../../../../harness/contract/runtime.ts';
import type { Stream } from '../../../../../harness/guests/sockets/sockets.ts';
import { listenOnFreePort } from '../../../../../harness/runtime/process/freePort.ts';
import { reset } from '../../../../../harness/runtime/process/links/linkConnection.ts';
import { Mesh } from '../../../../../harness/runtime/process/links/mesh.ts';
import { eventually } from '../../../../eventually.ts';
import { world } from '../../../guests/sockets/world.ts';
import { a, b } from './linkBench.ts';

interface End {
  readonly stream: Pick<Stream, 'write' | 'end' | 'close' | 'reset'>;
  readonly heard: string[];
}

interface Connection {
  readonly ends: readonly [dialler: End, listener: End];
  readonly settle?: () => void;
}

/** Not HTTP. */
const data = Buffer.from('{}\n');

/** One side acts. Its peer hears the `first` event, and then keeps sending. */
const endings = [
  { action: 'end', first: '<end>', isStillRead: true },
  { action: 'close', first: '<end>', isStillRead: false },
  { action: 'reset', first: '<ECONNRESET>', isStillRead: false },
] as const;

describe('the end of a connection', () => {
  const cleanups: (() => unknown)[] = [];
  afterEach(() => {
    for (const cleanUp of cleanups.splice(0)) cleanUp();
  });

  function endOf(socket: Socket): End {
    const heard: string[] = [];
    cleanups.push(() => socket.destroy());
    socket.on('data', (bytes) => heard.push(bytes.toString()));
    socket.on('end', () => heard.push('<end>'));
    // After an orderly end, the kernel reports a reset as EPIPE.
    socket.on('error', ({ code }: NodeJS.ErrnoException) =>
      heard.push(code === 'EPIPE' ? '<ECONNRESET>' : `<${code}>`),
    );
    const stream = {
      write: (bytes: Buffer) => socket.write(bytes),
      end: () => socket.end(),
      close: () => socket.destroy(),
      reset: () => socket.resetAndDestroy(),
    };
    return { stream, heard };
  }

  async function linkTo(port: number, mesh: Mesh): Promise<number> {
    cleanups.push(() => mesh.close());
    const links = await mesh.add([a, b]);
    mesh.setPort(b, port);
    for (const node of [a, b]) await mesh.setState(node, 'listening');
    return links.find(({ from }) => from === a)!.port;
  }

  async function real(mesh?: Mesh): Promise<Connection> {
    const server = createServer({ allowHalfOpen: true });
    cleanups.push(() => server.close());
    const own = await listenOnFreePort(server);
    const port = mesh ? await linkTo(own, mesh) : own;
    const dialler = endOf(connect({ port, host: '127.0.0.1', allowHalfOpen: true }));
    dialler.stream.write(data);
    const [socket] = (await once(server, 'connection')) as [Socket];
    const listener = endOf(socket);
    await eventually('the greeting arrives', () => listener.heard.splice(0).length > 0);
    return { ends: [dialler, listener] };
  }

  function simulated(): Promise<Connection> {
    const { connect: dial, heard, accepted, settle } = world();
    const dialler = { stream: dial(), heard: heard.client };
    settle();
    return Promise.resolve({ ends: [dialler, { stream: accepted[0]!, heard: heard.server }], settle });
  }

  const networks = { direct: () => real(), proxied: () => real(new Mesh('endings')), simulated };

  for (const [network, open] of Object.entries(networks))
    for (const [side, name] of ['dialler', 'listener'].entries())
      for (const { action, first, isStillRead } of endings)
        it(`${network}: after the ${name}'s ${action}, sending ${isStillRead ? 'works' : 'fails'}`, async () => {
          const { ends, settle } = await open();
          const [actor, peer] = [ends[side]!, ends[1 - side]!];
          actor.stream[action]();
          settle?.();
          await eventually('the peer notices', () => peer.heard.length > 0);
          assert.deepEqual(peer.heard, [first]);
          await eventually('the data arrives, or sending fails', () => {
            peer.stream.write(data);
            settle?.();
            return actor.heard.length >= 3 || peer.heard.includes('<ECONNRESET>');
          });
          assert.equal(actor.heard.length > 0, isStillRead);
          assert.equal(peer.heard.includes('<ECONNRESET>'), !isStillRead);
        });

  it('reaches a sender once a link that held both the end and the reset heals', async () => {
    const mesh = new Mesh('held');
    const [dialler, listener] = (await real(mesh)).ends;
    await mesh.set([{ from: b, to: a, rule: { ...openLink, mode: 'hold' } }]);
    listener.stream.close();
    await eventually('several messages were sent in vain', () => {
      dialler.stream.write(data);
      return mesh.traffic().some(({ passed }) => passed > 4);
    });
    assert.equal(dialler.heard.length, 0);
    await mesh.set([{ from: b, to: a, rule: openLink }]);
    await eventually('sending fails', () => {
      dialler.stream.write(data);
      return dialler.heard.includes('<ECONNRESET>');
    });
  });

  it('is a reset, if a link breaks it while its last bytes wait for a slow reader', async () => {
    const server = createServer();
    cleanups.push(() => server.close());
    const reader = connect({ port: await listenOnFreePort(server), host: '127.0.0.1' }).pause();
    endOf(reader);
    const [sender] = (await once(server, 'connection')) as [Socket];
    // More than the kernel buffers.
    sender.end(Buffer.alloc(32 * 1024 * 1024));
    reset(sender);
    await once(sender, 'close');
    // Node may take a reset behind unread data for an end, but only a reset fails the very next write.
    const error = await new Promise((resolve) => reader.write(data, resolve));
    assert.match(String(reader.errored ?? error), /ECONNRESET|EPIPE/);
  });
});
