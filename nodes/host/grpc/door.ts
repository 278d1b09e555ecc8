/**
 * Serves HTTP and gRPC on one port. Every HTTP/2 connection starts with the same preface (RFC 9113, §3.4) and no
 * HTTP/1 request does, so the first bytes select the server. Peers and status requests keep using HTTP, and a node
 * still has a single address.
 */
import { createServer, type Socket } from 'node:net';
import type { Server as HttpServer } from 'node:http';
import type { Door } from '../door.ts';
import type { Handle } from '../http.ts';
import { createGrpcServer, credentials, type Served } from './server.ts';

/** The start of "PRI * HTTP/2.0". No HTTP/1 method starts with these three bytes. */
const opening = Buffer.from('PRI');
/** How long a graceful shutdown waits for pending responses. */
const endMs = 500;

export function grpcDoor(http: HttpServer, model: Served, handle: Handle): Door {
  const grpc = createGrpcServer(model, handle);
  const injector = grpc.createConnectionInjector(credentials);
  const sockets = new Set<Socket>();
  const listener = createServer({ allowHalfOpen: true, noDelay: true, pauseOnConnect: false }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    whenOpened(socket, (isHttp2) => {
      if (isHttp2) injector.injectConnection(socket);
      else http.emit('connection', socket);
    });
  });
  const destroy = (): void => {
    listener.close();
    grpc.forceShutdown();
    for (const socket of sockets) socket.destroy();
  };
  const end = async (): Promise<void> => {
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<void>((resolve) => (timer = setTimeout(resolve, endMs)));
    await Promise.race([late, new Promise<void>((resolve) => grpc.tryShutdown(() => resolve()))]);
    clearTimeout(timer);
    destroy();
  };
  return { listener, end, destroy };
}

/** Peeks at the first bytes of a connection. */
function whenOpened(socket: Socket, decide: (isHttp2: boolean) => void): void {
  const give = (): void => {
    socket.destroy();
  };
  const onReadable = (): void => {
    const first = socket.read(opening.length) as Buffer | null;
    if (first === null) return;
    socket.off('readable', onReadable);
    socket.off('end', give);
    socket.unshift(first);
    decide(first.equals(opening));
  };
  socket.on('readable', onReadable);
  // Close connections that end or fail before sending anything.
  socket.on('end', give);
  socket.on('error', give);
}
