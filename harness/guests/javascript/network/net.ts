/** `node:net`. A server is Node's own, except for `listen`, so the servers of `http` and `http2` can be made the same way. */
import net from 'node:net';
import { message } from '../../../contract/messages/index.ts';
import type { Stream, StreamEvents } from '../../sockets/sockets.ts';
import { allowType, codedError, invalidValue } from '../arguments.ts';
import { construct, guestClass, type GuestClass } from '../guestClass.ts';
import { refuseOptions } from '../unsupported.ts';
import { familyOf, hostKey, portOf, systemError, unmapped, type NetworkHost } from './host.ts';
import {
  addressArguments,
  attach,
  eventsOf,
  initializeSocket,
  Socket,
  type SocketOptions,
} from './socket.ts';

/** Node's `close`, `address` and `listening` need only these fields. */
interface ServerInternals {
  [hostKey]: NetworkHost;
  _handle: object | null;
  _connections: number;
  /** Node counts it up to cancel a `listen` that is waiting for a look-up. */
  _listeningId?: number;
  readonly allowHalfOpen: boolean;
  readonly pauseOnConnect: boolean;
  readonly highWaterMark: number;
}

type AnyServer = net.Server & ServerInternals;

const Accepted = guestClass(Socket, initializeSocket);

export function connect(host: NetworkHost, ...args: unknown[]): Socket {
  const [options] = addressArguments(args);
  const socket = new Accepted(host, options);
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket.connect(...args);
}

export function listen<Self extends net.Server>(this: Self, ...args: unknown[]): Self {
  const server = this as unknown as AnyServer;
  const host = server[hostKey];
  const [options, onListening] = addressArguments(args);
  if (server._handle)
    throw codedError(
      'ERR_SERVER_ALREADY_LISTEN',
      'Listen method has been called more than once without closing.',
    );
  if (options['fd'] !== undefined || options['_handle'] || options['handle'])
    host.machine.unsupported(message('listen-handle').text);
  if (options.path && options.port === undefined) host.machine.unsupported(message('unix-sockets').text);
  refuseOptions(host.machine, 'net.Server', server, ['blockList']);
  if (!['number', 'string'].includes(typeof (options.port ?? 0))) throw invalidValue('options', options);
  const port = portOf(options.port ?? 0);
  allowType('options.signal', options.signal, 'AbortSignal');
  if (onListening !== undefined) server.once('listening', onListening);
  options.signal?.addEventListener('abort', () => server.close(), { once: true });
  const id = server._listeningId;
  if (!options.host) bind(server, '::', port, options);
  else
    host.resolve(options.host, (error, address) => {
      if (error !== null) server.emit('error', error);
      else if (id === server._listeningId) bind(server, address, port, options);
    });
  return this;
}

function bind(server: AnyServer, address: string, port: number, options: SocketOptions): void {
  const prefix = address === '::' ? '::ffff:' : '';
  const bound = server[hostKey].machine.sockets().listen(port, (stream) => accept(server, stream, prefix));
  if (bound === 'EADDRINUSE') {
    refuseOptions(server[hostKey].machine, 'listen', options, ['reusePort', 'ipv6Only']);
    const error = systemError('listen', bound, { address, port }, ': address already in use');
    return process.nextTick(() => server.emit('error', error));
  }
  bound.receiveAt([unmapped(address)]);
  server._handle = {
    close: () => bound.close(),
    getsockname: (out: object) => (
      Object.assign(out, { address, family: familyOf(address), port: bound.port }),
      0
    ),
    ref: () => undefined,
    unref: () => undefined,
  };
  process.nextTick(() => server._handle && server.emit('listening'));
}

function accept(server: AnyServer, stream: Stream, prefix: string): StreamEvents {
  const { allowHalfOpen, highWaterMark } = server;
  const socket = new Accepted(server[hostKey], { allowHalfOpen, highWaterMark });
  attach(socket, stream, prefix);
  if (server._connections >= (server.maxConnections ?? Infinity)) {
    const { localAddress, localPort, localFamily, remoteAddress, remotePort, remoteFamily } = socket;
    socket.destroy();
    server.emit('drop', { localAddress, localPort, localFamily, remoteAddress, remotePort, remoteFamily });
    return eventsOf(socket);
  }
  server._connections++;
  Object.assign(socket, { server, _server: server });
  if (server.pauseOnConnect) socket.pause();
  // The stream gets its events first, so that it has them even if a listener throws.
  process.nextTick(() => server.emit('connection', socket));
  return eventsOf(socket);
}

export class Server extends net.Server {
  declare [hostKey]: NetworkHost;
}
Server.prototype.listen = listen;

export function createNet(host: NetworkHost): Record<string, unknown> {
  const OwnSocket: GuestClass<Socket, [SocketOptions?]> = guestClass(
    Socket,
    (self, options?: SocketOptions) => initializeSocket(self, host, options),
  );
  const OwnServer = guestClass(Server, (self, ...args: unknown[]) => {
    construct(net.Server, self, ...args);
    self[hostKey] = host;
  });
  // The servers of `http` and `http2` count too.
  Object.defineProperty(OwnServer, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      return Function.prototype[Symbol.hasInstance].call(this === OwnServer ? net.Server : this, value);
    },
  });
  const { isIP, isIPv4, isIPv6, BlockList, SocketAddress } = net;
  const createConnection = (...args: unknown[]): Socket => connect(host, ...args);
  return {
    ...{ isIP, isIPv4, isIPv6, BlockList, SocketAddress, createConnection, connect: createConnection },
    ...{ Socket: OwnSocket, Stream: OwnSocket, Server: OwnServer },
    createServer: (...args: unknown[]) => new OwnServer(...args),
    // A name has only one address, so there is no family to select.
    ...{ getDefaultAutoSelectFamily: () => true, setDefaultAutoSelectFamily: () => undefined },
    getDefaultAutoSelectFamilyAttemptTimeout: net.getDefaultAutoSelectFamilyAttemptTimeout,
    setDefaultAutoSelectFamilyAttemptTimeout: () => undefined,
  };
}
