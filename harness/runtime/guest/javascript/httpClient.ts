/** The client side of `node:http`. Every request has its own connection. */
import { EventEmitter } from 'node:events';
import {
  ClientRequest as RealRequest,
  STATUS_CODES,
  validateHeaderName,
  validateHeaderValue,
  type RequestOptions,
} from 'node:http';
import { urlToHttpOptions } from 'node:url';
import type { HttpMessage, HttpResult, Machine } from '../machine.ts';
import { abortError, type Clocks } from './clocks.ts';
import {
  errorWith,
  IncomingMessage,
  OutgoingMessage,
  Socket,
  type Callback,
  type HeaderValue,
} from './httpMessages.ts';
import { rejectMissing } from './unsupported.ts';

export function connectionError(code: Extract<HttpResult, string>, host: string, port: number): Error {
  const messages = {
    ECONNREFUSED: `connect ECONNREFUSED ${host}:${port}`,
    ECONNRESET: 'socket hang up',
    ENOTFOUND: `getaddrinfo ENOTFOUND ${host}`,
  };
  return errorWith(code, messages[code]);
}

class ClientRequest extends OutgoingMessage {
  readonly method: string;
  readonly path: string;
  readonly host: string;
  readonly socket: Socket;
  readonly #port: number;
  readonly #machine: Machine;
  readonly #clocks: Clocks;
  readonly #agent: Agent;
  #timer: unknown;
  /** Frees its connection, if it has one. */
  #disconnect: (() => void) | undefined;
  /** Removes the abort listener; null once the response has arrived or the request has failed. */
  #release: (() => void) | null;

  constructor(machine: Machine, clocks: Clocks, options: RequestOptions) {
    super();
    if (options.socketPath !== undefined || options.createConnection !== undefined)
      machine.unsupported('an HTTP request over a custom socket');
    this.#machine = machine;
    this.#clocks = clocks;
    this.#agent = options.agent instanceof Agent ? options.agent : new Agent();
    this.method = (options.method ?? 'GET').toUpperCase();
    this.path = options.path ?? '/';
    this.host = options.hostname ?? options.host ?? 'localhost';
    this.#port = Number(options.port || 80);
    this.socket = new Socket(machine, this.destroy.bind(this), this.setTimeout.bind(this));
    this.setHeader('host', `${this.host}:${this.#port}`);
    if (options.auth)
      this.setHeader('authorization', `Basic ${Buffer.from(options.auth).toString('base64')}`);
    for (const [name, value] of Object.entries(options.headers ?? {}))
      this.setHeader(name, value as HeaderValue);
    const { signal, timeout = this.#agent.options.timeout } = options;
    const abort = (): void => void this.destroy(abortError(signal));
    signal?.addEventListener('abort', abort);
    this.#release = () => signal?.removeEventListener('abort', abort);
    if (timeout !== undefined) this.setTimeout(timeout);
    process.nextTick(() => (signal?.aborted === true ? abort() : this.emit('socket', this.socket)));
  }

  setTimeout(ms: number, callback?: Callback): this {
    if (callback !== undefined) this.once('timeout', callback);
    this.#clocks.clear(this.#timer);
    const expire = (): void => void [this.socket, this].map((emitter) => emitter.emit('timeout'));
    if (ms > 0 && this.#release !== null) this.#timer = this.#clocks.timers.setTimeout(expire, ms);
    return this;
  }

  setNoDelay(): void {
    // There are no packets to combine.
  }

  setSocketKeepAlive(): void {
    // A dead peer is noticed at once.
  }

  abort(): void {
    this.destroy();
  }

  destroy(error = connectionError('ECONNRESET', this.host, this.#port)): this {
    this.destroyed = true;
    if (this.#finish())
      process.nextTick(() => {
        this.emit('error', error);
        this.emit('close');
      });
    return this;
  }

  protected transmit(message: HttpMessage): void {
    this.#agent.connect(`${this.host}:${this.#port}`, (disconnect) => {
      if (this.destroyed) return disconnect();
      this.#disconnect = disconnect;
      this.#send(message);
    });
  }

  #send(message: HttpMessage): void {
    const { method, path, host } = this;
    this.#machine.request(host, this.#port, { method, path, ...message }, (result) => {
      if (typeof result === 'string') return void this.destroy(connectionError(result, host, this.#port));
      if (!this.#finish()) return;
      const response = Object.assign(new IncomingMessage(result, this.socket), { req: this });
      response.statusCode = result.status;
      response.statusMessage = STATUS_CODES[result.status];
      response.once('close', () => this.emit('close'));
      if (!this.emit('response', response)) response.resume();
    });
  }

  /** Returns whether the request was still waiting. */
  #finish(): boolean {
    const release = this.#release;
    this.#release = null;
    this.#clocks.clear(this.#timer);
    release?.();
    if (release !== null) this.#disconnect?.();
    return release !== null;
  }
}

rejectMissing(ClientRequest.prototype, RealRequest.prototype, (name, { socket }) =>
  socket.unsupported(`request.${name}`),
);

/** Connections are not reused, but they are limited: with `maxSockets: 1`, a program may rely on the order of its requests. */
class Agent extends EventEmitter {
  readonly options: { readonly timeout?: number; readonly maxSockets?: number };
  maxSockets: number;
  readonly #pools = new Map<string, { open: number; readonly waiting: (() => void)[] }>();

  constructor(options?: Agent['options']) {
    super();
    this.options = options ?? {};
    this.maxSockets = options?.maxSockets || Infinity;
  }

  connect(address: string, use: (disconnect: () => void) => void): void {
    const pool = this.#pools.get(address) ?? { open: 0, waiting: [] };
    this.#pools.set(address, pool);
    const disconnect = (): void => {
      const next = pool.waiting.shift();
      if (next === undefined) pool.open--;
      else process.nextTick(next);
    };
    if (pool.open >= this.maxSockets) return void pool.waiting.push(() => use(disconnect));
    pool.open++;
    use(disconnect);
  }

  destroy(): void {
    // It holds no connections.
  }
}

export function createHttpClient(machine: Machine, clocks: Clocks): Record<string, unknown> {
  const globalAgent = new Agent();
  function request(...args: unknown[]): ClientRequest {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as Callback) : undefined;
    const parts = args.map((one) =>
      typeof one === 'string' || one instanceof URL ? urlToHttpOptions(new URL(one)) : one,
    );
    const options = Object.assign({}, ...parts) as RequestOptions;
    const created = new ClientRequest(machine, clocks, {
      ...options,
      agent: options.agent ?? (globalAgent as never),
    });
    return callback === undefined ? created : created.once('response', callback);
  }
  const get = (...args: unknown[]): ClientRequest => request(...args).end();
  return {
    request,
    get,
    ClientRequest,
    Agent,
    globalAgent,
    validateHeaderName,
    validateHeaderValue,
  };
}
