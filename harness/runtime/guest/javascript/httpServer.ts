/** The server side of `node:http`. */
import { EventEmitter } from 'node:events';
import { ServerResponse as RealResponse } from 'node:http';
import type { HttpHandler, HttpMessage, HttpResult, Machine } from '../machine.ts';
import {
  errorWith,
  IncomingMessage,
  OutgoingMessage,
  Socket,
  type Callback,
  type HeaderValue,
} from './httpMessages.ts';
import { rejectMissing } from './unsupported.ts';

class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage: string | undefined;
  readonly req: IncomingMessage;
  readonly socket: Socket;
  readonly #respond: (result: HttpResult) => void;

  constructor(request: IncomingMessage, respond: (result: HttpResult) => void) {
    super();
    this.req = request;
    this.socket = request.socket;
    this.#respond = respond;
  }

  writeHead(status: number, ...rest: unknown[]): this {
    if (this.headersSent)
      throw errorWith('ERR_HTTP_HEADERS_SENT', 'Cannot write headers after they are sent to the client');
    if (!(Math.trunc(status) >= 100 && Math.trunc(status) <= 999))
      throw Object.assign(new RangeError(`Invalid status code: ${status}`), {
        code: 'ERR_HTTP_INVALID_STATUS_CODE',
      });
    this.statusCode = Math.trunc(status);
    const headers = (rest.find((one) => typeof one === 'object') ?? {}) as Record<string, HeaderValue>;
    const flat = (Array.isArray(headers) ? headers.flat() : Object.entries(headers).flat()) as HeaderValue[];
    for (let at = 0; at < flat.length; at += 2) this.setHeader(String(flat[at]), flat[at + 1] as HeaderValue);
    if (String(this.getHeader('content-type')).startsWith('text/event-stream'))
      this.socket.unsupported('server-sent events');
    this.headersSent = true;
    return this;
  }

  /** Middleware replaces `writeHead` to add headers at the last moment. */
  override _implicitHeader(): void {
    this.writeHead(this.statusCode);
  }

  setTimeout(): this {
    return this;
  }

  destroy(): this {
    this.destroyed = true;
    this.#respond('ECONNRESET');
    return this;
  }

  protected transmit({ headers, body }: HttpMessage): void {
    const hasBody = this.req.method !== 'HEAD' && this.statusCode !== 204 && this.statusCode !== 304;
    this.#respond({ status: this.statusCode, headers, body: hasBody ? body : Buffer.alloc(0) });
    process.nextTick(() => {
      this.destroyed = true;
      this.emit('close');
    });
  }
}

rejectMissing(ServerResponse.prototype, RealResponse.prototype, (name, { socket }) =>
  socket.unsupported(`response.${name}`),
);

export function createHttpServer(machine: Machine): Record<string, unknown> {
  class Server extends EventEmitter {
    listening = false;
    #port = 0;

    constructor(...args: unknown[]) {
      super();
      for (const listener of args)
        if (typeof listener === 'function') this.on('request', listener as Callback);
    }

    listen(...args: unknown[]): this {
      const [first] = args;
      this.#port = Number(
        typeof first === 'object' && first !== null && 'port' in first ? first.port : first,
      );
      if (!(this.#port > 0)) machine.unsupported('listening without a port number');
      for (const listener of args)
        if (typeof listener === 'function') this.once('listening', listener as Callback);
      this.listening = true;
      machine.listen(this.#port, this.#serve);
      process.nextTick(() => this.emit('listening'));
      return this;
    }

    address(): object | null {
      return this.listening ? { address: '127.0.0.1', family: 'IPv4', port: this.#port } : null;
    }

    close(callback?: Callback): this {
      this.listening = false;
      machine.listen(this.#port, null);
      if (callback !== undefined) this.once('close', callback);
      process.nextTick(() => this.emit('close'));
      return this;
    }

    readonly #serve: HttpHandler = (request, respond) => {
      const incoming = new IncomingMessage(request, new Socket(machine, () => respond('ECONNRESET')));
      incoming.method = request.method;
      incoming.url = request.path;
      this.emit('request', incoming, new ServerResponse(incoming, respond));
    };
  }

  // There are no connections to time out, close or keep the process alive.
  for (const method of ['setTimeout', 'ref', 'unref', 'closeAllConnections', 'closeIdleConnections'])
    Object.defineProperty(Server.prototype, method, {
      value(this: Server): Server {
        return this;
      },
    });

  const createServer = (...args: unknown[]): Server => new Server(...args);
  return { Server, createServer, IncomingMessage, OutgoingMessage, ServerResponse };
}
