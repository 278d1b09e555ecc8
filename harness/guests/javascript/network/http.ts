/** Node's own `http` on simulated sockets. This file replaces only where it would use a real socket, timer or clock. */
import http from 'node:http';
import { requireType } from '../arguments.ts';
import { construct, guestClass, symbolOf } from '../guestClass.ts';
import { hostKey, type NetworkHost } from './host.ts';
import { connect, listen } from './net.ts';
import { linkKey, type Socket } from './socket.ts';

type Options = Readonly<Record<string, unknown>>;

interface Parser {
  readonly socket: Socket;
  readonly incoming: unknown;
  /** Called when a message begins. */
  0: (() => void) | null;
}

/** Node's native list of a server's connections. It orders and expires them by the real clock. */
interface Connections {
  all(): Parser[];
  idle(): Parser[];
  active(): Parser[];
  expired(headersMs: number, requestMs: number): Parser[];
}

/** When a socket's current request began, and which request preceded it. */
const begun = new WeakMap<object, { readonly atUs: number; readonly previous: unknown }>();
/** The headers that Node puts after `Date`. */
const trailingHeaders =
  /(?<=\r\n)(Connection: .*\r\n)?(Keep-Alive: .*\r\n)?((Content-Length|Transfer-Encoding): .*\r\n)?\r\n$/;

type StoreHeader = (this: http.ServerResponse, firstLine: string, headers: unknown) => void;
const storeHeader = Reflect.get(http.ServerResponse.prototype, '_storeHeader') as StoreHeader;

/** Node caches the real date, and sets a real timer to clear it. */
function storeHeaderWithDate(
  this: http.ServerResponse & { _header: string },
  ...args: [string, unknown]
): void {
  const { sendDate } = this;
  const host = (this.req.socket as unknown as Partial<Socket> | undefined)?.[hostKey];
  this.sendDate = false;
  try {
    storeHeader.apply(this, args);
  } finally {
    this.sendDate = sendDate;
  }
  if (sendDate && host !== undefined && !/\r\ndate:/i.test(this._header))
    this._header = this._header.replace(trailingHeaders, `Date: ${host.date()}\r\n$&`);
}

export class ServerResponse extends http.ServerResponse {}
Object.assign(ServerResponse.prototype, { _storeHeader: storeHeaderWithDate });

export class Server extends http.Server {
  declare [hostKey]: NetworkHost;
}
Server.prototype.listen = listen;

export class Agent extends http.Agent {
  declare [hostKey]: NetworkHost;
}
Object.assign(Agent.prototype, {
  createConnection(this: Agent, ...args: unknown[]): Socket {
    return connect(this[hostKey], ...args);
  },
});

export class ClientRequest extends http.ClientRequest {}

const OwnResponse = guestClass(ServerResponse, (self, ...args: unknown[]) =>
  construct(http.ServerResponse, self, ...args),
);

function initializeServer(server: Server, host: NetworkHost, args: readonly unknown[]): void {
  const [options, onRequest] = typeof args[0] === 'function' ? [{}, args[0]] : (args as [Options?, unknown?]);
  requireType('options', options ?? {}, 'object');
  const ServerResponse = options?.['ServerResponse'] ?? OwnResponse;
  construct(http.Server, server, { ...options, ServerResponse }, onRequest);
  server[hostKey] = host;
  server.on('listening', () => checkInVirtualTime(server));
  server.on('connection', (socket) => {
    const parser = Reflect.get(socket, 'parser') as Parser;
    const begin = (): void =>
      void begun.set(socket, { atUs: host.machine.monotonicUs(), previous: parser.incoming });
    begin();
    parser[0] = begin;
  });
}

/** Takes over the interval that Node has just started, which enforces `headersTimeout` and `requestTimeout`. */
function checkInVirtualTime(server: Server): void {
  const { machine, clocks } = server[hostKey];
  const field = (name: string): unknown =>
    Reflect.get(
      server,
      symbolOf(server, name) ?? machine.unsupported(`node:http of Node ${process.version}`),
    );
  const interval = field('http.server.connectionsCheckingInterval') as NodeJS.Timeout & {
    _onTimeout(): void;
  };
  const check = interval._onTimeout.bind(interval);
  clearInterval(interval);
  const timer = clocks.timers.setInterval(
    check,
    Reflect.get(server, 'connectionsCheckingInterval') as number,
  );
  server.once('close', () => timer.close());

  const connections = field('http.server.connections') as Connections;
  const native = Object.getPrototypeOf(connections) as Connections;
  const serialOf = ({ socket }: Parser): number => (socket as Partial<Socket>)[linkKey]?.serial ?? 0;
  for (const name of ['all', 'idle', 'active'] as const)
    connections[name] = () => native[name].call(connections).sort((a, b) => serialOf(a) - serialOf(b));
  connections.expired = (headersMs, requestMs) =>
    connections.active().filter(({ socket, incoming }) => {
      const { atUs = Infinity, previous } = begun.get(socket) ?? {};
      const ms = (machine.monotonicUs() - atUs) / 1000;
      const hasHeaders = Boolean(incoming) && incoming !== previous;
      const isExpired = (!hasHeaders && headersMs > 0 && ms > headersMs) || (requestMs > 0 && ms > requestMs);
      return isExpired && begun.delete(socket);
    });
}

/** Parses `url, options, callback`, each of which may be missing. */
function requestArguments(args: readonly unknown[], _defaultAgent: unknown): unknown[] {
  const [first] = args;
  const hasUrl = typeof first === 'string' || first instanceof URL;
  const rest = args.slice(hasUrl ? 1 : 0);
  const options = Object.assign(
    { _defaultAgent },
    ...rest.filter((one) => typeof one === 'object'),
  ) as object;
  const callback = rest.find((one) => typeof one === 'function');
  return hasUrl ? [first, options, callback] : [options, callback];
}

export interface Http extends Record<string, unknown> {
  readonly Agent: new (options?: http.AgentOptions) => Agent;
  readonly request: (...args: unknown[]) => ClientRequest;
}

export function createHttp(host: NetworkHost): Http {
  const OwnServer = guestClass(Server, (self, ...args: unknown[]) => initializeServer(self, host, args));
  const OwnAgent = guestClass(Agent, (self, options?: http.AgentOptions) => {
    construct(http.Agent, self, options);
    self[hostKey] = host;
    // For `agent: false`, Node calls the constructor of the global agent.
    if (self.constructor === Agent)
      Object.defineProperty(self, 'constructor', { value: OwnAgent, writable: true, configurable: true });
  });
  const OwnRequest = guestClass(ClientRequest, (self, ...args: unknown[]) => {
    host.tracer.pin(self, host.tracer.request());
    construct(http.ClientRequest, self, ...requestArguments(args, module['globalAgent']));
  });
  const { IncomingMessage, OutgoingMessage, validateHeaderName, validateHeaderValue } = http;
  const module: Http = {
    ...{ IncomingMessage, OutgoingMessage, validateHeaderName, validateHeaderValue },
    ...{ Server: OwnServer, ServerResponse: OwnResponse, Agent: OwnAgent, ClientRequest: OwnRequest },
    maxHeaderSize: http.maxHeaderSize,
    globalAgent: new OwnAgent({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
    createServer: (...args: unknown[]) => new OwnServer(...args),
    request: (...args) => new OwnRequest(...args),
    get: (...args: unknown[]) => new OwnRequest(...args).end(),
  };
  return module;
}

/** Clients create an agent for HTTPS whether or not they need it. Only a connection is rejected. */
export function createHttps(host: NetworkHost): Record<string, unknown> {
  class SecureAgent extends http.Agent {
    override createConnection(): never {
      return host.machine.unsupported('HTTPS');
    }
  }
  const OwnAgent = guestClass(SecureAgent, (self, options?: http.AgentOptions) => {
    construct(http.Agent, self, options);
    Object.assign(self, { defaultPort: 443, protocol: 'https:' });
  });
  return { Agent: OwnAgent, globalAgent: new OwnAgent() };
}
