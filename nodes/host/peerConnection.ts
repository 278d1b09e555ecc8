/**
 * A persistent connection to a peer, with one request at a time, sent in a single write. This minimal HTTP client
 * supports only the server in http.ts, whose responses always have a Content-Length. The overhead of `node:http`
 * would take a large share of a busy leader's CPU time.
 */
import { connect, type Socket } from 'node:net';

/** The maximum response size. Senders stay far below it (peer.ts). */
const responseBytesMax = 1024 * 1024;
const headEnd = '\r\n\r\n';

export class PeerConnection {
  readonly url: URL;
  private readonly socket: Socket;
  private readonly onClosed: () => void;
  private chunks: Buffer[] = [];
  private onResponse: ((body: string | null) => void) | null = null;
  private isClosed = false;

  constructor(url: URL, onClosed: () => void) {
    this.url = url;
    this.onClosed = onClosed;
    this.socket = connect({ host: url.hostname, port: Number(url.port || 80), noDelay: true });
    this.socket.on('data', (chunk: Buffer) => this.onData(chunk));
    this.socket.on('error', () => this.close());
    this.socket.on('close', () => this.close());
  }

  /** Sends a request; none may be in flight. Calls `onResponse` once, with the body of a 200 or null on failure. */
  request(path: string, body: string, onResponse: (body: string | null) => void): void {
    this.onResponse = onResponse;
    this.socket.write(
      `POST ${path} HTTP/1.1\r\nHost: ${this.url.host}\r\nContent-Type: application/json\r\n` +
        `Content-Length: ${Buffer.byteLength(body)}${headEnd}${body}`,
    );
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.socket.destroy();
    this.onClosed();
    this.finish(null);
  }

  private onData(chunk: Buffer): void {
    this.chunks.push(chunk);
    const bytes = this.chunks.length === 1 ? chunk : Buffer.concat(this.chunks);
    const response = this.onResponse === null ? 'malformed' : parseResponse(bytes);
    if (response === 'malformed') return this.close();
    if (response === 'incomplete') {
      this.chunks = [bytes];
      return;
    }
    this.chunks = [];
    this.finish(response.body);
  }

  private finish(body: string | null): void {
    const { onResponse } = this;
    this.onResponse = null;
    onResponse?.(body);
  }
}

/** Parses a response. Trailing bytes, and any status other than 200, count as malformed. */
function parseResponse(bytes: Buffer): { body: string } | 'incomplete' | 'malformed' {
  const headBytes = bytes.indexOf(headEnd, 0, 'latin1');
  if (headBytes < 0) return bytes.length > responseBytesMax ? 'malformed' : 'incomplete';
  const head = bytes.toString('latin1', 0, headBytes);
  const length = /\r\ncontent-length: *(\d{1,9})(?:\r\n|$)/i.exec(head)?.[1];
  if (!head.startsWith('HTTP/1.1 200 ') || length === undefined) return 'malformed';
  const bodyAt = headBytes + headEnd.length;
  const end = bodyAt + Number(length);
  if (Number(length) > responseBytesMax || bytes.length > end) return 'malformed';
  return bytes.length < end ? 'incomplete' : { body: bytes.toString('utf8', bodyAt) };
}
