/** Sends a test function's requests, over real or simulated sockets. */
import type * as net from 'node:net';
import type { Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { ResponseParser, type Parsed } from '../../wire/responseParser.ts';
import type { Endpoint, GrpcService } from '../process/nodeClient.ts';
import { wrongArgument } from './arguments.ts';
import type { Outcome, Request } from './world.ts';

export interface Means {
  readonly net: Pick<typeof net, 'connect'>;
  readonly timers: Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'>;
  /** Set if the program has a `proto`. */
  readonly grpc: GrpcService | undefined;
}

/** A path that names a gRPC method is a call of that method. Rejects if the call does not fit the `proto`. */
export async function send(to: Endpoint, request: Request, means: Means): Promise<Outcome> {
  const { grpc } = means;
  const { path, headers, timeoutMs } = request;
  if (grpc === undefined || !grpc.methods.some((method) => resembles(path, method)))
    return sendHttp(to, request, means);
  if (!grpc.methods.includes(path))
    throw wrongArgument('the gRPC method', `one of ${grpc.methods.join(', ')}`, path);
  const unsent = Object.keys(headers).find((name) => name.toLowerCase() !== 'request-id');
  if (unsent !== undefined) throw wrongArgument('a header of a gRPC call', 'request-id', unsent);
  return outcomeOfWire(await grpc.client.send(to, wireRequestOf(request), timeoutMs));
}

/** Whether a path has the service or the name of `/package.Service/Name`. As HTTP, a misspelt method would look like a silent node. */
function resembles(path: string, method: string): boolean {
  const [, service, name] = method.split('/');
  return path.startsWith(`/${service}/`) || path.endsWith(`/${name}`);
}

export function wireRequestOf({ method, path, headers, body }: Request): WireRequest {
  const text = body?.bytes.toString();
  const [, requestId] = Object.entries(headers).find(([name]) => name.toLowerCase() === 'request-id') ?? [];
  return {
    method: method as WireRequest['method'],
    path,
    ...(requestId !== undefined && { requestId }),
    ...(text !== undefined && { body: orElse(() => JSON.parse(text) as Json, text) }),
  };
}

export function outcomeOfWire(outcome: WireOutcome): Outcome {
  if (outcome.kind !== 'answer') return outcome;
  const { status, body } = outcome;
  return { status, text: body === undefined ? '' : JSON.stringify(body), headers: {} };
}

/** Each request has a connection of its own. A reused one could be closed by a correct server just as the request leaves. */
function sendHttp(to: Endpoint, request: Request, { net, timers }: Means): Promise<Outcome> {
  return new Promise((resolve) => {
    const parser = new ResponseParser(request.method);
    const socket = net.connect({ ...to, noDelay: true });
    const timer = timers.setTimeout(() => finish({ kind: 'timeout' }), request.timeoutMs);
    let isConnected = false;

    function finish(outcome: Outcome): void {
      timers.clearTimeout(timer);
      socket.destroy();
      resolve(outcome);
    }

    function onParsed(parsed: Parsed): void {
      if (parsed === null) return;
      if ('malformed' in parsed) finish({ kind: 'broken', why: parsed.malformed });
      else finish({ status: parsed.status, text: parsed.body, headers: headersIn(parser.head) });
    }

    socket.on('connect', () => (isConnected = true));
    socket.on('data', (chunk: Buffer) => onParsed(parser.push(chunk)));
    socket.on('end', () => onParsed(parser.end()));
    socket.on('error', ({ code, message }: NodeJS.ErrnoException) =>
      finish(isConnected ? { kind: 'broken', why: code ?? message } : { kind: 'refused' }),
    );
    socket.write(bytesOf(to, request));
  });
}

function bytesOf({ host, port }: Endpoint, { method, path, headers, body }: Request): Buffer {
  const content = body?.bytes ?? Buffer.alloc(0);
  const hasLength = body !== undefined || !['GET', 'HEAD'].includes(method);
  const usual = {
    Host: `${host}:${port}`,
    ...(body && { 'Content-Type': body.type }),
    ...(hasLength && { 'Content-Length': content.length }),
  };
  const replaced = Object.keys(headers).map((name) => name.toLowerCase());
  const kept = Object.entries(usual).filter(([name]) => !replaced.includes(name.toLowerCase()));
  const lines = [...kept, ...Object.entries(headers)].map(([name, value]) => `${name}: ${value}\r\n`);
  return Buffer.concat([
    Buffer.from(`${method} ${path} HTTP/1.1\r\n${lines.join('')}\r\n`, 'latin1'),
    content,
  ]);
}

/** Repeated fields are joined with commas (RFC 9110 §5.3). */
function headersIn(head: string): Readonly<Record<string, string>> {
  const headers = new Map<string, string>();
  for (const [, field = '', value = ''] of head.matchAll(/\n([^:\r\n]+):(.*)/g)) {
    const name = field.toLowerCase();
    const earlier = headers.get(name);
    headers.set(name, earlier === undefined ? value.trim() : `${earlier}, ${value.trim()}`);
  }
  return Object.fromEntries(headers);
}
