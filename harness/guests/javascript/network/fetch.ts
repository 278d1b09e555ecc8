/**
 * `fetch` on the guest's `http`. Node's own `fetch` sets real timers, and its `Response` takes longer to read than the
 * rest of a simulated request.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { message } from '../../../contract/messages/index.ts';
import { codedError } from '../arguments.ts';
import { refuseArguments, refuseOptions } from '../unsupported.ts';
import { FetchResponse, ResponseBody } from './fetchResponse.ts';
import type { NetworkHost } from './host.ts';
import type { Http } from './http.ts';

interface Outgoing {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | AsyncIterable<unknown> | null;
}

const redirectsMax = 20;
/** How long Node's `fetch` keeps an idle connection. */
const idleMs = 4000;
const defaultHeaders = {
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'cors',
  'user-agent': 'node',
};

export function createFetch(
  host: NetworkHost,
  http: Http,
): (input: unknown, init?: RequestInit) => Promise<FetchResponse> {
  FetchResponse.guardMembers();
  const agent = new http.Agent({ keepAlive: true, timeout: idleMs });
  const { request } = http;

  function send(
    url: URL,
    { method, headers, body }: Outgoing,
    signal: RequestInit['signal'],
  ): Promise<ResponseBody> {
    if (url.protocol === 'https:') host.machine.unsupported('HTTPS');
    if (/^(data|blob):/.test(url.protocol)) host.machine.unsupported(`fetch of a ${url.protocol} URL`);
    if (url.protocol !== 'http:') throw failure(new Error('unknown scheme'));
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const hostname = url.hostname.replace(/^\[|\]$/g, '');
      const path = url.pathname + url.search;
      const sent = request({ hostname, port: url.port || 80, path, method, headers, agent });
      let received: ResponseBody | undefined;
      const abort = (): void => {
        reject(signal?.reason as Error);
        received?.fail(signal?.reason as Error);
        sent.destroy();
      };
      signal?.addEventListener('abort', abort);
      if (signal) sent.on('close', () => signal.removeEventListener('abort', abort));
      sent.on('error', (error) => reject(failure(error)));
      sent.on('response', (message: IncomingMessage) => resolve((received = new ResponseBody(message))));
      writeBody(sent, body);
    });
  }

  return async (input, given) => {
    const isRequest = typeof input === 'object' && input !== null && 'url' in input && 'method' in input;
    const init = isRequest ? { ...(await initOf(input as Request)), ...given } : (given ?? {});
    if ('dispatcher' in init && init.dispatcher) host.machine.unsupported(message('fetch-dispatcher').text);
    refuseOptions(host.machine, 'fetch', init, ['integrity']);
    let url = urlOf(`${(isRequest ? input.url : input) as string}`);
    let outgoing = outgoingOf(host, isOrdinary(init) ? init : normalized(url, init));
    for (let redirects = 0; ; redirects++) {
      const body = await send(url, outgoing, init.signal);
      const { statusCode: status = 0, headers } = body.message;
      const location = [301, 302, 303, 307, 308].includes(status) ? headers.location : undefined;
      if (location === undefined || init.redirect === 'manual')
        return new FetchResponse(body, url.href, redirects > 0, host);
      if (init.redirect === 'error') throw failure(new Error('unexpected redirect'));
      if (redirects === redirectsMax) throw failure(new Error('redirect count exceeded'));
      url = new URL(location, url);
      if (status === 303 || (status < 303 && outgoing.method === 'POST')) {
        const kept = Object.entries(outgoing.headers).filter(([name]) => !name.startsWith('content-'));
        outgoing = { method: 'GET', headers: Object.fromEntries(kept), body: null };
      } else if (outgoing.body !== null && !Buffer.isBuffer(outgoing.body))
        throw failure(new Error('a streamed body cannot be sent again'));
    }
  };
}

/** Node's own `Request` is slow, so it checks only the other options. */
function isOrdinary({ method = 'GET', redirect = 'follow', headers = {} }: RequestInit): boolean {
  return (
    ['GET', 'HEAD', 'PUT', 'POST', 'PATCH', 'DELETE'].includes(method) &&
    ['follow', 'manual', 'error'].includes(redirect) &&
    ['[object Object]', '[object Headers]'].includes(Object.prototype.toString.call(headers)) &&
    Object.values(headers).every((value) => typeof value === 'string' || typeof value === 'number')
  );
}

function normalized(url: URL, init: RequestInit): RequestInit {
  const { method, headers } = new Request(url, { ...init, body: null, signal: null });
  return { ...init, method, headers };
}

function failure(error: Error): TypeError {
  const cause =
    error.message === 'socket hang up' ? codedError('UND_ERR_SOCKET', 'other side closed') : error;
  return new TypeError('fetch failed', { cause });
}

function urlOf(text: string): URL {
  try {
    return new URL(text);
  } catch (cause) {
    throw new TypeError(`Failed to parse URL from ${text}`, { cause });
  }
}

async function initOf(request: Request): Promise<RequestInit> {
  const { method, headers, signal, redirect } = request;
  return { method, headers, signal, redirect, body: request.body && (await request.arrayBuffer()) };
}

function writeBody(sent: ClientRequest, body: Outgoing['body']): void {
  if (body === null || Buffer.isBuffer(body)) return void sent.end(body);
  Readable.from(body)
    .on('error', (error) => sent.destroy(error))
    .pipe(sent);
}

function outgoingOf(host: NetworkHost, init: RequestInit): Outgoing {
  const { method = 'GET', body: given = null } = init;
  // `http` would change it to upper case.
  if (method !== method.toUpperCase()) refuseArguments(host.machine, 'fetch');
  if (given !== null && /^(GET|HEAD)$/i.test(method))
    throw new TypeError('Request with GET/HEAD method cannot have body.');
  const body = given === null ? null : bodyOf(host, given);
  const headers: Record<string, string> = {};
  const source = init.headers ?? {};
  const entries = Symbol.iterator in source ? (source as Iterable<string[]>) : Object.entries(source);
  for (const [name = '', value] of entries) {
    const key = name.toLowerCase();
    headers[key] = Object.hasOwn(headers, key) ? `${headers[key]}, ${String(value)}` : String(value);
  }
  if (typeof body === 'string') {
    const type = given instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain';
    headers['content-type'] ??= `${type};charset=UTF-8`;
  }
  const bytes = typeof body === 'string' ? Buffer.from(body) : body;
  if (Buffer.isBuffer(bytes)) headers['content-length'] = String(bytes.length);
  else if (bytes !== null && Reflect.get(init, 'duplex') !== 'half')
    throw new TypeError('RequestInit: duplex option is required when sending a body.');
  else if (bytes !== null && !('content-length' in headers)) headers['transfer-encoding'] = 'chunked';
  return { method, headers: { ...defaultHeaders, ...headers }, body: bytes };
}

function bodyOf(host: NetworkHost, body: unknown): string | Buffer | AsyncIterable<unknown> {
  if (typeof body === 'string') return body;
  if (ArrayBuffer.isView(body))
    return Buffer.from(new Uint8Array(body.buffer, body.byteOffset, body.byteLength));
  const tag = Object.prototype.toString.call(body).slice('[object '.length, -1);
  if (tag === 'ArrayBuffer') return Buffer.from(new Uint8Array(body as ArrayBuffer));
  if (['FormData', 'Blob', 'File'].includes(tag))
    host.machine.unsupported(message('fetch-body', { tag }).text);
  return Symbol.asyncIterator in Object(body) ? (body as AsyncIterable<unknown>) : `${body as string}`;
}
