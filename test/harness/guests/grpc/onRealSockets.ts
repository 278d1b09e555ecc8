/** The simulator's gRPC client on real sockets and timers, so that it can be tested against real servers. */
import assert from 'node:assert/strict';
import { connect, type Socket } from 'node:net';
import { VirtualGrpcClient } from '../../../../harness/guests/grpc/grpcClient.ts';
import type { Sockets } from '../../../../harness/guests/sockets/sockets.ts';
import type { GrpcMethods } from '../../../../harness/wire/grpcCall.ts';
import type { NodeClient } from '../../../../harness/runtime/process/nodeClient.ts';

export function onRealSockets(methods: GrpcMethods): NodeClient {
  const open: Socket[] = [];
  const sockets: Sockets = {
    address: '127.0.0.1',
    lookUp: () => assert.fail('a client looks nothing up'),
    listen: () => assert.fail('a client does not listen'),
    bind: () => assert.fail('a client has no datagrams'),
    connect(remote, events) {
      const socket = connect({ ...remote, noDelay: true });
      open.push(socket);
      socket.on('data', (bytes) => events.data(bytes));
      socket.on('end', () => events.end());
      socket.on('error', ({ code }: NodeJS.ErrnoException) =>
        events.error(code === 'ECONNREFUSED' ? code : 'ECONNRESET'),
      );
      const close = (): void => void socket.end();
      const write = (bytes: Buffer): void => void socket.write(bytes);
      return { local: remote, remote, write, end: close, close, reset: close };
    },
  };
  const after = (delayUs: number, run: (subject?: unknown) => void): void =>
    void setTimeout(run, delayUs / 1000).unref();
  const client = new VirtualGrpcClient(sockets, { after }, methods);
  return {
    send: ({ host, port }, request, timeoutMs) =>
      new Promise((resolve) => client.send({ host, address: host, port }, request, timeoutMs, resolve)),
    close() {
      for (const socket of open) socket.destroy(new Error('closed'));
    },
  };
}
