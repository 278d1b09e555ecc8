/**
 * `fetch` over the simulated network. Avoids Node's own `Response`, which takes longer to read than the rest of a
 * simulated request.
 */
import { STATUS_CODES } from 'node:http';
import type { HttpRequest, HttpResponse, Machine } from '../machine.ts';
import { connectionError } from './httpClient.ts';
import type { Global } from './realm.ts';

const redirectsMax = 20;

class FetchResponse {
  readonly status: number;
  readonly ok: boolean;
  readonly url: string;
  readonly redirected: boolean;
  bodyUsed = false;
  readonly #response: HttpResponse;
  readonly #global: Global;
  readonly #machine: Machine;

  constructor(response: HttpResponse, url: string, redirected: boolean, global: Global, machine: Machine) {
    this.status = response.status;
    this.ok = response.status >= 200 && response.status < 300;
    this.url = url;
    this.redirected = redirected;
    this.#response = response;
    this.#global = global;
    this.#machine = machine;
  }

  get statusText(): string {
    return STATUS_CODES[this.status] ?? '';
  }

  get headers(): Headers {
    return new Headers(this.#response.headers);
  }

  get body(): ReadableStream | null {
    return new Response(new Uint8Array(this.#response.body)).body;
  }

  text(): Promise<string> {
    return this.#read((body) => body.toString());
  }

  json(): Promise<unknown> {
    return this.#read((body): unknown => this.#global.JSON.parse(body.toString()));
  }

  arrayBuffer(): Promise<ArrayBuffer> {
    return this.#read((body) => new Uint8Array(body).buffer);
  }

  bytes(): Promise<Uint8Array> {
    return this.#read((body) => new Uint8Array(body));
  }

  blob(): never {
    return this.#machine.unsupported('Response.blob');
  }

  formData(): never {
    return this.#machine.unsupported('Response.formData');
  }

  clone(): FetchResponse {
    return new FetchResponse(this.#response, this.url, this.redirected, this.#global, this.#machine);
  }

  #read<Value>(convert: (body: Buffer) => Value): Promise<Value> {
    if (this.bodyUsed) return Promise.reject(new TypeError('Body is unusable: Body has already been read'));
    this.bodyUsed = true;
    return Promise.resolve(this.#response.body).then(convert);
  }
}

export function createFetch(
  machine: Machine,
  global: Global,
): (input: unknown, init?: RequestInit) => Promise<FetchResponse> {
  function send(
    url: URL,
    request: Omit<HttpRequest, 'path'>,
    signal: RequestInit['signal'],
  ): Promise<HttpResponse> {
    if (url.protocol === 'https:') machine.unsupported('HTTPS');
    const port = Number(url.port || 80);
    const headers = { ...request.headers, host: url.host, 'content-length': String(request.body.length) };
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const abort = (): void => reject(signal?.reason as Error);
      signal?.addEventListener('abort', abort);
      machine.request(
        url.hostname,
        port,
        { ...request, headers, path: url.pathname + url.search },
        (result) => {
          signal?.removeEventListener('abort', abort);
          if (typeof result !== 'string') resolve(result);
          else reject(new TypeError('fetch failed', { cause: connectionError(result, url.hostname, port) }));
        },
      );
    });
  }

  return async (input, init = {}) => {
    if (typeof input !== 'string' && !(input instanceof URL))
      machine.unsupported('fetch with a Request object');
    let url = new URL(input);
    let request = requestOf(machine, init);
    for (let redirects = 0; ; redirects++) {
      const response = await send(url, request, init.signal);
      const { status, headers } = response;
      const location = [301, 302, 303, 307, 308].includes(status) ? headers['location'] : undefined;
      if (location === undefined || init.redirect === 'manual')
        return new FetchResponse(response, url.href, redirects > 0, global, machine);
      if (redirects === redirectsMax || init.redirect === 'error') throw new TypeError('fetch failed');
      url = new URL(location, url);
      const becomesGet = status === 303 || (status < 303 && request.method === 'POST');
      if (becomesGet) request = { method: 'GET', headers: {}, body: Buffer.alloc(0) };
    }
  };
}

function requestOf(
  machine: Machine,
  { method = 'GET', headers = {}, body = null }: RequestInit,
): Omit<HttpRequest, 'path'> {
  if (body !== null && /^(GET|HEAD)$/i.test(method))
    throw new TypeError('Request with GET/HEAD method cannot have body.');
  const isForm = body instanceof URLSearchParams;
  const defaultType = isForm ? 'application/x-www-form-urlencoded' : 'text/plain';
  const given = Symbol.iterator in headers ? [...(headers as Iterable<string[]>)] : Object.entries(headers);
  return {
    method: method.toUpperCase(),
    headers: {
      ...((isForm || typeof body === 'string') && { 'content-type': `${defaultType};charset=UTF-8` }),
      ...Object.fromEntries(given.map(([name = '', value]) => [name.toLowerCase(), String(value)])),
    },
    body:
      body === null || isForm || typeof body === 'string'
        ? Buffer.from(body?.toString() ?? '')
        : ArrayBuffer.isView(body)
          ? Buffer.copyBytesFrom(body as Uint8Array)
          : machine.unsupported('a fetch body that is not a string or a buffer'),
  };
}
