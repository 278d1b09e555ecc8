/** The result of `fetch`. Its body arrives piece by piece, and becomes a web stream only if the program asks for one. */
import type { IncomingMessage } from 'node:http';
import { message } from '../../../contract/messages/index.ts';
import { codedError } from '../arguments.ts';
import { guard } from '../unsupported.ts';
import type { NetworkHost } from './host.ts';

/** Keeps what has arrived, so that a response and its clones can each read all of it. */
export class ResponseBody {
  readonly message: IncomingMessage;
  private readonly chunks: Buffer[] = [];
  private outcome: 'open' | 'complete' | { readonly error: unknown } = 'open';
  private waiting: (() => void)[] = [];

  constructor(message: IncomingMessage) {
    this.message = message;
    message.on('data', (chunk: Buffer) => {
      this.chunks.push(chunk);
      this.wake();
    });
    message.on('end', () => this.finish('complete'));
    message.on('error', () =>
      this.fail(new TypeError('terminated', { cause: codedError('UND_ERR_SOCKET', 'other side closed') })),
    );
  }

  fail(error: unknown): void {
    this.finish({ error });
  }

  async whole(): Promise<Buffer> {
    while (this.isOpen()) await this.change();
    return Buffer.concat(this.chunks);
  }

  stream(onRead: () => void): ReadableStream<Uint8Array> {
    let next = 0;
    const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
      onRead();
      while (next === this.chunks.length && this.isOpen()) await this.change();
      const chunk = this.chunks[next++];
      if (chunk === undefined) controller.close();
      else controller.enqueue(new Uint8Array(chunk));
    };
    return new ReadableStream({ pull, cancel: () => void this.message.destroy() }, { highWaterMark: 0 });
  }

  /** Throws if the body has failed. */
  private isOpen(): boolean {
    if (typeof this.outcome === 'object') throw this.outcome.error;
    return this.outcome === 'open';
  }

  private change(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  private finish(outcome: ResponseBody['outcome']): void {
    if (this.outcome === 'open') this.outcome = outcome;
    this.wake();
  }

  private wake(): void {
    for (const resolve of this.waiting.splice(0)) resolve();
  }
}

export class FetchResponse {
  readonly status: number;
  readonly statusText: string;
  readonly ok: boolean;
  readonly url: string;
  readonly redirected: boolean;
  readonly type = 'basic';
  bodyUsed = false;
  readonly #body: ResponseBody;
  readonly #host: NetworkHost;
  #headers: Headers | undefined;
  #stream: ReadableStream<Uint8Array> | undefined;

  /** Not done while this file loads, because Node takes milliseconds to load its `Response`. */
  static guardMembers(): void {
    guard(this.prototype, Response.prototype, (name, response) =>
      response.#host.machine.unsupported(`Response.${name}`),
    );
  }

  constructor(body: ResponseBody, url: string, redirected: boolean, host: NetworkHost) {
    const { statusCode = 0, statusMessage = '', headers } = body.message;
    if (/gzip|deflate|br|zstd/.test(headers['content-encoding'] ?? ''))
      host.machine.unsupported(message('fetch-compressed').text);
    this.status = statusCode;
    this.statusText = statusMessage;
    this.ok = statusCode >= 200 && statusCode < 300;
    this.url = url;
    this.redirected = redirected;
    this.#body = body;
    this.#host = host;
  }

  get [Symbol.toStringTag](): string {
    return 'Response';
  }

  get headers(): Headers {
    const raw = this.#body.message.rawHeaders;
    return (this.#headers ??= new Headers(
      raw.flatMap((name, at) => (at % 2 === 0 ? [[name, raw[at + 1] ?? ''] as [string, string]] : [])),
    ));
  }

  get body(): ReadableStream<Uint8Array> | null {
    if ([204, 205, 304].includes(this.status)) return null;
    return (this.#stream ??= this.#body.stream(() => (this.bodyUsed = true)));
  }

  text(): Promise<string> {
    return this.#read((body) => body.toString());
  }

  json(): Promise<unknown> {
    return this.#read((body): unknown => this.#host.realm.global.JSON.parse(body.toString()));
  }

  arrayBuffer(): Promise<ArrayBuffer> {
    return this.#read((body) => new this.#host.realm.global.Uint8Array(body).buffer);
  }

  bytes(): Promise<Uint8Array> {
    return this.#read((body) => new this.#host.realm.global.Uint8Array(body));
  }

  clone(): FetchResponse {
    if (this.bodyUsed) throw new TypeError('Response.clone: Body has already been consumed.');
    return new FetchResponse(this.#body, this.url, this.redirected, this.#host);
  }

  #read<Value>(convert: (body: Buffer) => Value): Promise<Value> {
    if (this.bodyUsed) return Promise.reject(new TypeError('Body is unusable: Body has already been read'));
    this.bodyUsed = true;
    return this.#body.whole().then(convert);
  }
}
