/** The message classes of `node:http`, shared by its server and its client. A message is sent whole, when it ends. */
import { EventEmitter } from 'node:events';
import { validateHeaderName, validateHeaderValue } from 'node:http';
import { Socket as RealSocket } from 'node:net';
import { Readable, Stream } from 'node:stream';
import type { HttpMessage, Machine } from '../machine.ts';
import { rejectMissing } from './unsupported.ts';

export type Callback = (...args: unknown[]) => void;
export type HeaderValue = string | number | readonly string[];
type Chunk = string | Uint8Array;

export function errorWith(code: string, message: string): Error {
  return Object.assign(new Error(message), { code });
}

/** Frameworks inspect and configure the socket of a message. No data passes through it. */
export class Socket extends EventEmitter {
  readable = true;
  writable = true;
  readonly remoteAddress = '127.0.0.1';
  readonly localAddress = '127.0.0.1';
  readonly unsupported: Machine['unsupported'];
  readonly destroy: (error?: Error) => void;
  readonly setTimeout: (ms: number, callback?: Callback) => void;

  constructor(
    machine: Machine,
    destroy: Socket['destroy'],
    setTimeout: Socket['setTimeout'] = () => undefined,
  ) {
    super();
    this.unsupported = (feature) => machine.unsupported(feature);
    this.destroy = destroy;
    this.setTimeout = setTimeout;
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }
}

rejectMissing(Socket.prototype, RealSocket.prototype, (name, socket) => socket.unsupported(`socket.${name}`));

export class IncomingMessage extends Readable {
  readonly httpVersion = '1.1';
  readonly httpVersionMajor = 1;
  readonly httpVersionMinor = 1;
  readonly complete = true;
  readonly trailers = {};
  readonly headers: Record<string, string>;
  readonly socket: Socket;
  readonly connection: Socket;
  method: string | undefined;
  url = '';
  statusCode: number | undefined;
  statusMessage: string | undefined;

  constructor({ headers, body }: HttpMessage, socket: Socket) {
    super();
    this.headers = { ...headers };
    this.socket = this.connection = socket;
    // A copy, because the program may change it.
    if (body.length > 0) this.push(Buffer.from(body));
    this.push(null);
  }

  get rawHeaders(): string[] {
    return Object.entries(this.headers).flat();
  }

  setTimeout(): this {
    return this;
  }

  override _read(): void {
    // The whole body is already buffered.
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    if (!this.readableEnded) this.socket.destroy();
    done(this.listenerCount('error') > 0 ? error : null);
  }
}

export abstract class OutgoingMessage extends Stream {
  writable = true;
  writableEnded = false;
  headersSent = false;
  destroyed = false;
  abstract readonly socket: Socket;
  readonly #headers = new Map<string, HeaderValue>();
  readonly #chunks: Uint8Array[] = [];

  get finished(): boolean {
    return this.writableEnded;
  }

  get writableFinished(): boolean {
    return this.writableEnded;
  }

  setHeader(name: string, value: HeaderValue): this {
    if (this.headersSent)
      throw errorWith('ERR_HTTP_HEADERS_SENT', 'Cannot set headers after they are sent to the client');
    validateHeaderName(name);
    validateHeaderValue(name, value as string);
    this.#headers.set(name.toLowerCase(), value);
    return this;
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase());
  }

  getHeaders(): Record<string, HeaderValue> {
    return Object.fromEntries(this.#headers);
  }

  getHeaderNames(): string[] {
    return [...this.#headers.keys()];
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    this.#headers.delete(name.toLowerCase());
  }

  flushHeaders(): void {
    if (!this.headersSent) this._implicitHeader();
  }

  /** Middleware calls this internal Node method by name. */
  _implicitHeader(): void {
    this.headersSent = true;
  }

  write(chunk: Chunk, ...rest: unknown[]): boolean {
    if (this.writableEnded) {
      // Once the message is closed, Node ignores the write. A response that comes after its own timeout relies on that.
      const error = errorWith('ERR_STREAM_WRITE_AFTER_END', 'write after end');
      if (!this.destroyed) process.nextTick(() => this.emit('error', error));
      return false;
    }
    this.flushHeaders();
    const encoding = rest.find((one): one is BufferEncoding => typeof one === 'string');
    if (typeof chunk !== 'string' && !ArrayBuffer.isView(chunk))
      throw errorWith(
        'ERR_INVALID_ARG_TYPE',
        'The "chunk" argument must be of type string or an instance of Buffer or Uint8Array',
      );
    this.#chunks.push(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk);
    for (const callback of rest) if (typeof callback === 'function') process.nextTick(callback);
    return true;
  }

  end(...args: unknown[]): this {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as Callback) : undefined;
    if (args[0]) this.write(args[0] as Chunk, args[1]);
    if (this.writableEnded) return this;
    this.flushHeaders();
    this.writableEnded = true;
    const body = Buffer.concat(this.#chunks);
    const headers: Record<string, string> = { 'content-length': String(body.length) };
    for (const [name, value] of this.#headers) headers[name] = [value].flat().join(', ');
    if (callback !== undefined) this.once('finish', callback);
    process.nextTick(() => this.emit('finish'));
    // A receiver reads no more than the declared length.
    if (!this.destroyed)
      this.transmit({ headers, body: body.subarray(0, Number(headers['content-length'])) });
    return this;
  }

  protected abstract transmit(message: HttpMessage): void;
}
