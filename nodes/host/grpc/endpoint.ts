/**
 * Serves HTTP and gRPC on one port. Every HTTP/2 connection starts with the same preface (RFC 9113, §3.4) and no
 * HTTP/1 request does, so the first bytes select the server. Peers and status requests keep using HTTP, and a node
 * still has a single address.
 */
import { createServer, type Socket } from 'node:net';
import type { Server as HttpServer } from 'node:http';
import type { Endpoint } from '../endpoint.ts';
import type { Handle } from '../http.ts';
import { createGrpcServer, credentials, type ServedModel } from './server.ts';

/** The start of "PRI * HTTP/2.0". No HTTP/1 method starts with these three bytes. */
const http2Preface = Buffer.from('PRI');
/** How long a graceful shutdown waits for pending responses. */
const shutdownTimeoutMs = 500;

export function grpcEndpoint(http: HttpServer, model: ServedModel, handle: Handle): Endpoint {
  const grpc = createGrpcServer(model, handle);
  const injector = grpc.createConnectionInjector(credentials);
  const sockets = new Set<Socket>();
  const grpcSockets = new WeakSet<Socket>();
  const listener = createServer({ allowHalfOpen: true, noDelay: true, pauseOnConnect: false }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    detectProtocol(socket, (isHttp2) => {
      if (!isHttp2) return void http.emit('connection', socket);
      grpcSockets.add(socket);
      injector.injectConnection(socket);
    });
  });
  const destroy = (): void => {
    listener.close();
    grpc.forceShutdown();
    for (const socket of sockets) socket.destroy();
  };
  const end = async (): Promise<void> => {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<void>((resolve) => (timer = setTimeout(resolve, shutdownTimeoutMs)));
    const closing = [...sockets].filter((socket) => grpcSockets.has(socket)).map(closed);
    // Its callback comes before the last responses are sent, since Node closes the sessions together with their server.
    grpc.tryShutdown(() => undefined);
    await Promise.race([timeout, Promise.all(closing)]);
    clearTimeout(timer);
    destroy();
  };
  return { listener, end, destroy };
}

function closed(socket: Socket): Promise<unknown> {
  return new Promise((resolve) => socket.once('close', resolve));
}

/** Peeks at the first bytes of a connection. */
function detectProtocol(socket: Socket, onDetected: (isHttp2: boolean) => void): void {
  const close = (): void => {
    socket.destroy();
  };
  const onReadable = (): void => {
    const first = socket.read(http2Preface.length) as Buffer | null;
    if (first === null) return;
    socket.off('readable', onReadable);
    socket.off('end', close);
    socket.unshift(first);
    onDetected(first.equals(http2Preface));
  };
  socket.on('readable', onReadable);
  // Close connections that end or fail before sending anything.
  socket.on('end', close);
  socket.on('error', close);
}
