/**
 * Parses HTTP/1.1 responses, one at a time since the client does not pipeline. Bodies are delimited by
 * Content-Length, chunked encoding or the end of the connection (RFC 9112 §6).
 */
import { headEnd, isBodyless, parseHead, statusOf, type KeepAlive } from './httpHead.ts';

export const responseBytesMax = 4 * 1024 * 1024;
const headBytesMax = 64 * 1024;

export interface ParsedResponse {
  readonly status: number;
  readonly body: string;
  readonly next: KeepAlive;
}

/** `null`: more bytes are needed. `malformed`: the response is not valid HTTP, or is too large. */
export type Parsed = ParsedResponse | { readonly malformed: string } | null;

interface ResponseHead {
  readonly status: number;
  readonly next: KeepAlive;
  /** The length of the head, including the terminating empty line. */
  readonly headBytes: number;
  readonly body: number | 'chunked' | 'until-close';
}

const needMore = null;
const carriageReturn = 0x0d;

export class ResponseParser {
  /** The status line and headers of the last response; without a `method`, empty for a 200 with a body. */
  head = '';
  private bytes: Buffer | null = null;
  private open: ResponseHead | null = null;
  private readonly method: string;

  /** Give the request's `method` if it may be HEAD, or if the headers of every response are needed. */
  constructor(method = '') {
    this.method = method;
  }

  /** Consumes bytes, copying `chunk` if it must be kept. After a response the parser is ready for the next. */
  push(chunk: Buffer): Parsed {
    let bytes = this.bytes === null ? chunk : Buffer.concat([this.bytes, chunk]);
    if (bytes.length > responseBytesMax + headBytesMax)
      return { malformed: `more than ${responseBytesMax} bytes` };
    while (this.open === null) {
      const head = readHead(bytes, this.method);
      if (head === null) return this.keep(bytes, chunk);
      if ('malformed' in head) return head;
      if (isInterim(head.status)) bytes = bytes.subarray(head.headBytes);
      else {
        this.open = head;
        const isOrdinary = head.status === 200 && head.body !== 0 && this.method === '';
        this.head = isOrdinary ? '' : bytes.toString('latin1', 0, head.headBytes);
      }
    }
    return this.parseBody(this.open, bytes) ?? this.keep(bytes, chunk);
  }

  /**
   * Called when the connection closes. This completes a response without a length and truncates any other response.
   */
  end(): Parsed {
    const { open, bytes } = this;
    if (open === null && bytes !== null) return { malformed: describeIncomplete(bytes) };
    if (open?.body !== 'until-close')
      return { malformed: 'the connection closed before a complete response' };
    return this.finish(open, bytes?.toString('utf8', open.headBytes) ?? '', 'close');
  }

  private keep(bytes: Buffer, chunk: Buffer): null {
    this.bytes = bytes.buffer === chunk.buffer ? Buffer.from(bytes) : bytes;
    return needMore;
  }

  private parseBody(open: ResponseHead, bytes: Buffer): Parsed {
    if (open.body === 'until-close') return needMore;
    if (open.body === 'chunked') {
      const chunks = readChunks(bytes, open.headBytes);
      if (chunks === null || 'malformed' in chunks) return chunks;
      return this.finish(open, chunks.body, chunks.end === bytes.length ? open.next : 'close');
    }
    const end = open.headBytes + open.body;
    if (bytes.length < end) return needMore;
    const body = bytes.toString('utf8', open.headBytes, end);
    return this.finish(open, body, bytes.length === end ? open.next : 'close');
  }

  /** Callers pass `close` when there are trailing bytes, which belong to no request. */
  private finish(open: ResponseHead, body: string, next: KeepAlive): ParsedResponse {
    this.bytes = null;
    this.open = null;
    return { status: open.status, body, next };
  }
}

/** Describes bytes that are not a complete header. An HTTP/2 server starts with SETTINGS (RFC 9113 §3.4). */
function describeIncomplete(bytes: Buffer): string {
  const settingsFrame = 4;
  if (bytes.length >= 9 && bytes[3] === settingsFrame && bytes.readUInt32BE(5) === 0)
    return 'an HTTP/2 response';
  return bytes.toString('latin1', 0, 5) === 'HTTP/'
    ? 'the connection closed before a complete response'
    : 'not an HTTP response';
}

/** Interim responses, such as 100 Continue, precede the final one. */
function isInterim(status: number): boolean {
  return status < 200 && status !== 101;
}

function readHead(bytes: Buffer, method: string): ResponseHead | { malformed: string } | null {
  // Hand-written servers may end lines with a bare LF, which clients may accept (RFC 9112 §2.2).
  const isBare = bytes[bytes.indexOf('\n', 0, 'latin1') - 1] !== carriageReturn;
  const mark = isBare ? '\n\n' : headEnd;
  const end = bytes.indexOf(mark, 0, 'latin1');
  if (end < 0) return bytes.length > headBytesMax ? { malformed: 'response headers too long' } : needMore;
  const text = bytes.toString('latin1', 0, end);
  const head = parseHead(isBare ? text.replaceAll('\n', '\r\n') : text);
  const status = statusOf(head.startLine);
  if (Number.isNaN(status)) return { malformed: 'not an HTTP response' };
  if (head.body === 'opaque') return { malformed: 'invalid or conflicting length headers' };
  if (typeof head.body === 'number' && head.body > responseBytesMax)
    return { malformed: `more than ${responseBytesMax} bytes` };
  const body = isBodyless(status, method) ? 0 : (head.body ?? 'until-close');
  const next = body === 'until-close' ? 'close' : head.next;
  return { status, next, headBytes: end + mark.length, body };
}

/** Reads all chunks from `start`, including the trailer (RFC 9112 §7.1). O(bytes). */
export function readChunks(
  bytes: Buffer,
  start: number,
): { body: string; end: number } | { malformed: string } | null {
  const pieces: Buffer[] = [];
  let at = start;
  for (;;) {
    const lineEnd = bytes.indexOf('\r\n', at, 'latin1');
    if (lineEnd < 0) return needMore;
    const size = /^([0-9a-fA-F]{1,8})[ \t]*(?:;.*)?$/.exec(bytes.toString('latin1', at, lineEnd))?.[1];
    if (size === undefined) return { malformed: 'a chunk without a size' };
    const length = Number.parseInt(size, 16);
    at = lineEnd + 2;
    if (length === 0) return readTrailer(bytes, at, pieces);
    if (bytes.length < at + length + 2) return needMore;
    pieces.push(bytes.subarray(at, at + length));
    if (bytes.toString('latin1', at + length, at + length + 2) !== '\r\n')
      return { malformed: 'a chunk longer than its size' };
    at += length + 2;
  }
}

function readTrailer(bytes: Buffer, start: number, pieces: Buffer[]): { body: string; end: number } | null {
  let at = start;
  for (;;) {
    const lineEnd = bytes.indexOf('\r\n', at, 'latin1');
    if (lineEnd < 0) return needMore;
    const isLast = lineEnd === at;
    at = lineEnd + 2;
    if (isLast) return { body: Buffer.concat(pieces).toString('utf8'), end: at };
  }
}
