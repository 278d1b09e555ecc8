/** The client side of `node:http`. Every request has its own connection. */
import { EventEmitter } from 'node:events';
import { STATUS_CODES, validateHeaderName, validateHeaderValue, type RequestOptions } from 'node:http';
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
  #timer: unknown;
  /** Releases what waits for the response; null once there is one, or the request has failed. */
  #release: (() => void) | null;

  constructor(machine: Machine, clocks: Clocks, options: RequestOptions) {
    super();
    if (options.socketPath !== undefined || options.createConnection !== undefined)
      machine.unsupported('an HTTP request over a custom socket');
    this.#machine = machine;
    this.#clocks = clocks;
    this.method = (options.method ?? 'GET').toUpperCase();
    this.path = options.path ?? '/';
    this.host = options.hostname ?? options.host ?? 'localhost';
    this.#port = Number(options.port ?? 80);
    this.socket = new Socket(this.destroy.bind(this), this.setTimeout.bind(this));
    this.setHeader('host', `${this.host}:${this.#port}`);
    for (const [name, value] of Object.entries(options.headers ?? {}))
      this.setHeader(name, value as HeaderValue);
    const { signal, timeout = (options.agent as Agent | undefined)?.options?.timeout } = options;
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
    const { method, path, host } = this;
    this.#machine.request(host, this.#port, { method, path, ...message }, (result) => {
      if (typeof result === 'string') return void this.destroy(connectionError(result, host, this.#port));
      if (!this.#finish()) return;
      const response = new IncomingMessage(result, this.socket);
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
    return release !== null;
  }
}

/** Only its timeout matters: connections are not pooled or limited. */
class Agent extends EventEmitter {
  readonly options: { readonly timeout?: number } | undefined;

  constructor(options?: Agent['options']) {
    super();
    this.options = options;
  }

  destroy(): void {
    // It holds no connections.
  }
}

export function createHttpClient(machine: Machine, clocks: Clocks): Record<string, unknown> {
  function request(...args: unknown[]): ClientRequest {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as Callback) : undefined;
    const parts = args.map((one) =>
      typeof one === 'string' || one instanceof URL ? urlToHttpOptions(new URL(one)) : one,
    );
    const created = new ClientRequest(machine, clocks, Object.assign({}, ...parts) as RequestOptions);
    return callback === undefined ? created : created.once('response', callback);
  }
  const get = (...args: unknown[]): ClientRequest => request(...args).end();
  return {
    request,
    get,
    ClientRequest,
    Agent,
    globalAgent: new Agent(),
    validateHeaderName,
    validateHeaderValue,
  };
}
