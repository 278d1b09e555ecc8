/**
 * A node's HTTP server. It is on the path of every operation, so each request costs one read, one JSON parse and one
 * write: responses are sent whole, with a Content-Length, over persistent connections.
 */
import { isUtf8 } from 'node:buffer';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { malformed, type Incoming, type HttpReply } from './clientApi.ts';

/** A response, or the already serialized JSON body of a 200 response. */
export type Outgoing = HttpReply | string;

/** Handles one request. `respond` is called at most once. `onGone` registers a callback for an early disconnect. */
export type Handle = (
  incoming: Incoming,
  respond: (outgoing: Outgoing) => void,
  onGone: (gone: () => void) => void,
) => void;

/** Body size limits. Peers send whole batches, and clients single requests. */
export const bodyBytesMax = { client: 1024 * 1024, peer: 256 * 1024 * 1024 } as const;

/** Creates a server that is not listening yet. `isForPeers` selects the paths that have the peers' size limit. */
export function createHttpServer(handle: Handle, isForPeers: (path: string) => boolean): Server {
  const server = createServer({ noDelay: true, keepAlive: true }, (request, response) =>
    onRequest(request, response, handle, bodyBytesMax[isForPeers(request.url ?? '') ? 'peer' : 'client']),
  );
  // Disable all timeouts. Closing an idle connection could race with a request and make its outcome unknown, and a
  // node must not time out its clients because it was itself paused.
  server.keepAliveTimeout = 0;
  server.headersTimeout = 0;
  server.requestTimeout = 0;
  return server;
}

function onRequest(
  request: IncomingMessage,
  response: ServerResponse,
  handle: Handle,
  bytesMax: number,
): void {
  const { method = '', url: path = '', headers } = request;
  const requestId = headers['request-id'] as string | undefined;
  const gone: (() => void)[] = [];
  response.on('close', () => {
    if (!response.writableFinished) for (const callback of gone) callback();
  });
  const proceed = (body: string): void =>
    handle(
      { method, path, requestId, body },
      (outgoing) => respond(response, outgoing),
      (callback) => gone.push(callback),
    );
  if (method === 'GET') proceed('');
  else readBody(request, bytesMax, proceed, response);
}

/** Collects the body. An oversized body is still drained, so that the client can read the rejection. */
function readBody(
  request: IncomingMessage,
  bytesMax: number,
  proceed: (body: string) => void,
  response: ServerResponse,
): void {
  let chunks: Buffer[] = [];
  let bytes = 0;
  request.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes <= bytesMax) chunks.push(chunk);
    else chunks = [];
  });
  request.on('end', () => {
    if (bytes > bytesMax) {
      respond(response, malformed([`the body has ${bytes} bytes; the limit is ${bytesMax}`], 413));
      return;
    }
    const [first] = chunks;
    const whole = chunks.length === 1 && first !== undefined ? first : Buffer.concat(chunks);
    // Decoding would replace all invalid bytes with the same character, so distinct keys could collide.
    if (isUtf8(whole)) proceed(whole.toString());
    else respond(response, malformed(['the body is not UTF-8']));
  });
}

function respond(response: ServerResponse, outgoing: Outgoing): void {
  if (response.destroyed) return;
  const isText = typeof outgoing === 'string';
  const text = isText ? outgoing : JSON.stringify(outgoing.response.body);
  const headers = ['Content-Type', 'application/json', 'Content-Length', String(Buffer.byteLength(text))];
  if (!isText && outgoing.allow !== undefined) headers.push('Allow', outgoing.allow.join(', '));
  response.sendDate = false;
  response.writeHead(isText ? 200 : outgoing.response.status, headers);
  response.end(text);
}
