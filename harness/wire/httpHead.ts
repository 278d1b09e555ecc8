/**
 * Parses as much of an HTTP/1.1 header as framing needs (RFC 9112 §6): where the body ends and whether the
 * connection stays open. Shared by the links and the client.
 */

/**
 * How the body is delimited. `opaque`: the headers contradict each other or use an unknown encoding, or the
 * body waits for 100 Continue (RFC 9110 §10.1.1).
 */
export type BodyLength = number | 'chunked' | 'opaque' | null;

export interface HttpHead {
  readonly startLine: string;
  /** Null if the headers specify no length. */
  readonly body: BodyLength;
  readonly next: KeepAlive;
}

/** The sender's stated intent for the connection. Some servers close it without notice. */
export type KeepAlive = 'keep' | 'close' | 'unsaid';

/** The separator between the head and the body. */
export const headEnd = '\r\n\r\n';

const contentLengthHeader = /\r\ncontent-length:[ \t]*([^\r\n]*)/gi;
const transferEncodingHeader = /\r\ntransfer-encoding:[ \t]*([^\r\n]*)/i;
const expectHeader = /\r\nexpect:[ \t]*100-continue/i;
const connectionHeader = /\r\nconnection:[ \t]*([^\r\n]*)/i;

/** Parses a head, given without its final empty line. Linear in its length. */
export function parseHead(head: string): HttpHead {
  const lineEnd = head.indexOf('\r\n');
  const startLine = lineEnd < 0 ? head : head.slice(0, lineEnd);
  const connection = connectionHeader.exec(head)?.[1]?.toLowerCase() ?? '';
  const isKeepAlive = connection.includes('keep-alive');
  const isHttp10 = startLine.startsWith('HTTP/1.0') || startLine.endsWith('HTTP/1.0');
  return {
    startLine,
    body: bodyLength(head),
    next: connection.includes('close') ? 'close' : isKeepAlive ? 'keep' : isHttp10 ? 'close' : 'unsaid',
  };
}

/**
 * Conflicting lengths, or a length combined with a transfer encoding, make the body opaque. Guessing would enable
 * request smuggling (§6.3).
 */
function bodyLength(head: string): BodyLength {
  const encoding = transferEncodingHeader.exec(head)?.[1];
  const lengths = [...head.matchAll(contentLengthHeader)].map((found) => (found[1] ?? '').trim());
  const length = lengths[0];
  if (encoding !== undefined)
    return length === undefined && encoding.trim().toLowerCase() === 'chunked' ? 'chunked' : 'opaque';
  if (expectHeader.test(head)) return 'opaque';
  if (length === undefined) return null;
  if (lengths.some((other) => other !== length) || !/^\d{1,15}$/.test(length)) return 'opaque';
  return Number(length);
}

/** The status code in a status line; NaN if it is not one. */
export function statusOf(startLine: string): number {
  return Number(/^HTTP\/1\.[01] (\d{3})(?: |$)/.exec(startLine)?.[1] ?? Number.NaN);
}

/** Responses that never have a body (§6.3): 1xx, 204, 304 and responses to HEAD. */
export function isBodyless(status: number, method: string): boolean {
  return status < 200 || status === 204 || status === 304 || method === 'HEAD';
}
