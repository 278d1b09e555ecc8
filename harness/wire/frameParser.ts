/**
 * Splits one direction of an HTTP/1.1 connection into messages, so that a link can delay or drop each as a
 * whole. Anything without a usable Content-Length (chunked bodies, upgrades, huge or malformed messages)
 * makes the parser opaque: from then on it passes chunks through.
 */
import { headEnd, isBodyless, parseHead, statusOf, type HttpHead } from './httpHead.ts';

/** A whole message or, if opaque, a chunk of an unframed stream. */
export interface Frame {
  readonly bytes: Buffer;
  readonly opaque: boolean;
  /** The method of a request; empty for responses and opaque chunks. */
  readonly method: string;
}

/** A larger message makes the parser opaque. */
export const frameBytesMax = 16 * 1024 * 1024;
const headBytesMax = 64 * 1024;
/** Enough bytes to recognize an HTTP method or version. */
const startBytes = 24;

/** The length of the body that follows a header, or `opaque`. */
type BodyRule = (head: HttpHead) => number | 'opaque';

interface Grammar {
  /**
   * Whether a message can start with these bytes, so that other protocols are not kept waiting for a header.
   * `start` is the first line with its terminator, or a prefix of it.
   */
  mayStart(start: string): boolean;
  readonly bodyRule: BodyRule;
}

export class FrameParser {
  private readonly grammar: Grammar;
  private pending: Buffer[] = [];
  private pendingBytes = 0;
  /** Size of the message being read, known once its head is complete. */
  private expectedBytes: number | null = null;
  private method = '';
  private isOpaque = false;

  constructor(grammar: Grammar) {
    this.grammar = grammar;
  }

  get opaque(): boolean {
    return this.isOpaque;
  }

  /** Whether the parser is buffering what may be an incomplete header. */
  get waitsForHead(): boolean {
    return !this.isOpaque && this.pendingBytes > 0 && this.expectedBytes === null;
  }

  /** Consumes a chunk and returns the completed frames in order. No byte is lost or changed. */
  push(chunk: Buffer): Frame[] {
    const frames: Frame[] = [];
    this.pending.push(chunk);
    this.pendingBytes += chunk.length;
    while (this.pendingBytes > 0) {
      const frame = this.take();
      if (frame === null) break;
      frames.push(frame);
    }
    return frames;
  }

  /** Stops framing and returns the buffered bytes. Also used at the end of a stream. */
  becomeOpaque(): Frame[] {
    this.isOpaque = true;
    const rest = this.take();
    return rest === null ? [] : [rest];
  }

  private take(): Frame | null {
    if (!this.isOpaque && this.expectedBytes === null) this.readHead();
    if (this.isOpaque) {
      const bytes = this.joined();
      this.pending = [];
      this.pendingBytes = 0;
      return bytes.length === 0 ? null : { bytes, opaque: true, method: '' };
    }
    const size = this.expectedBytes;
    if (size === null || this.pendingBytes < size) return null;
    const bytes = this.joined();
    this.pending = bytes.length === size ? [] : [bytes.subarray(size)];
    this.pendingBytes -= size;
    this.expectedBytes = null;
    return {
      bytes: bytes.length === size ? bytes : bytes.subarray(0, size),
      opaque: false,
      method: this.method,
    };
  }

  private readHead(): void {
    const bytes = this.joined();
    const end = bytes.indexOf(headEnd, 0, 'latin1');
    if (end < 0) {
      const line = bytes.indexOf('\n', 0, 'latin1') + 1;
      const start = bytes.toString('latin1', 0, line > 0 ? line : startBytes);
      this.isOpaque = bytes.length > headBytesMax || !this.grammar.mayStart(start);
      return;
    }
    const head = parseHead(bytes.toString('latin1', 0, end));
    const body = this.grammar.bodyRule(head);
    const size = body === 'opaque' ? Infinity : end + headEnd.length + body;
    if (size > frameBytesMax) {
      this.isOpaque = true;
      return;
    }
    this.expectedBytes = size;
    this.method = head.startLine.slice(0, Math.max(0, head.startLine.indexOf(' ')));
  }

  private joined(): Buffer {
    const [only] = this.pending;
    if (only !== undefined && this.pending.length === 1) return only;
    const bytes = Buffer.concat(this.pending);
    this.pending = [bytes];
    return bytes;
  }
}

/** Many text protocols start with an upper-case word, so only the end of the line identifies HTTP (RFC 9112 §3). */
const requestLine = /^[A-Z]+ \S+ HTTP\/1\.[01]\r\n$/;
const statusLine = /^HTTP\/1\.[01] \d{3}(?: .*)?\r\n$/;
const methods = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'PATCH', 'OPTIONS'];

/**
 * Frames requests. A request without a length has no body (RFC 9112 §6.3). An upgrade offer is framed normally, since
 * only a 101 response switches protocols.
 */
export function requestParser(): FrameParser {
  return new FrameParser({
    mayStart: (start) =>
      start.endsWith('\n')
        ? requestLine.test(start)
        : /^[A-Z]+ [/*h]/.test(start) || methods.some((method) => `${method} `.startsWith(start)),
    bodyRule: ({ startLine, body }) => {
      if (!/ HTTP\/1\.[01]$/.test(startLine) || startLine.startsWith('CONNECT ')) return 'opaque';
      return typeof body === 'number' ? body : body === null ? 0 : 'opaque';
    },
  });
}

/**
 * Frames responses. `nextMethod` gives the method of the request that the next final response belongs to. A
 * response without a length lasts until the connection closes.
 */
export function responseParser(nextMethod: () => string | undefined): FrameParser {
  return new FrameParser({
    mayStart: (start) =>
      start.endsWith('\n')
        ? statusLine.test(start)
        : start.startsWith('HTTP/1.') || 'HTTP/1.'.startsWith(start),
    bodyRule: ({ startLine, body }) => {
      const status = statusOf(startLine);
      if (Number.isNaN(status) || status === 101) return 'opaque';
      if (status < 200) return 0;
      const method = nextMethod();
      if (method === undefined) return 'opaque';
      if (isBodyless(status, method)) return 0;
      return typeof body === 'number' ? body : 'opaque';
    },
  });
}
