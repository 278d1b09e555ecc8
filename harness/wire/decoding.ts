/** Turns the bytes that cross a link into messages for traces and diagrams. Stored traps select messages by this form. */
import { isUtf8 } from 'node:buffer';
import { fieldsOf, type Json, type JsonObject } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import { headEnd, parseHead, statusOf } from './httpHead.ts';
import { readChunks } from './responseParser.ts';

/**
 * Decodes one connection. It gets every burst of bytes, in the order of sending. Null means that the burst carries only the
 * protocol's own bookkeeping, which diagrams leave out.
 */
export type Decoder = (bytes: Buffer, sender: 'client' | 'server') => JsonObject | null;

/** Returns a decoder if a connection that starts with these bytes speaks its protocol. */
export type Protocol = (firstBytes: Buffer) => Decoder | undefined;

const requestLine = /^([A-Z]{3,7} \S+) HTTP\/1\.[01]\r?\n/;
export const startLineBytesMax = 2048;
const textLengthMax = 2000;
const size = /^\d+ bytes$/;
const userInfo = /:\/\/[^\s"/?#\\]{1,512}@/g;
/** Headers are never decoded, but those of pipelined or unusual messages can end up in a text. */
const credentialHeader = /^([\w-]{0,40}(?:auth|cookie|token|secret|password|api-?key)[\w-]{0,40}:).*/gim;

/** A short name for a burst, which needs no knowledge of earlier ones. */
export function nameOf(bytes: Buffer): string {
  const start = bytes.toString('latin1', 0, startLineBytesMax);
  const status = statusOf(start.slice(0, 13).trimEnd());
  const request = requestLine.exec(start)?.[1];
  if (request !== undefined) return withoutUserInfo(request);
  return Number.isNaN(status) ? `${bytes.length} bytes` : `HTTP ${status}`;
}

/** What follows the head of an HTTP message, or the whole burst if it starts with none. */
export function withoutHttpHead(bytes: Buffer): Buffer {
  const headBytes = size.test(nameOf(bytes)) ? -1 : bytes.indexOf(headEnd);
  return headBytes < 0 ? bytes : bytes.subarray(headBytes + headEnd.length);
}

/** Removes `user:password@` from every URL in a text. */
export function withoutUserInfo(text: string): string {
  return text.replaceAll(userInfo, '://');
}

/** Whether a decoded message has all of its content, with no part replaced by a size. */
export function isWhole(message: Json): boolean {
  const { type, body, also, omittedBytes } = fieldsOf(message);
  const isOnlySize = body === undefined && typeof type === 'string' && size.test(type);
  return !isOnlySize && omittedBytes === undefined && !/"\d+ bytes"/.test(JSON.stringify([body, also]));
}

/** Whether decoding has found out nothing but a size. */
export function isBinary({ type, ...rest }: JsonObject): boolean {
  return typeof type === 'string' && size.test(type) && Object.keys(rest).length === 0;
}

/** A burst on one line, as far as it can be decoded alone. */
export function lineOf(bytes: Buffer): string {
  return JSON.stringify(decoderOf([http])(bytes, 'client'));
}

export const http: Protocol = (firstBytes) => {
  if (!requestLine.test(firstBytes.toString('latin1', 0, startLineBytesMax))) return undefined;
  let request = '';
  /** For a sender that is in the middle of a head, its last bytes. */
  const heads = new Map<string, Buffer>();
  return (bytes, sender) => {
    const type = nameOf(bytes);
    const context = sender === 'server' && { request };
    const before = heads.get(sender);
    // The rest of a streamed body, or whatever follows an upgrade.
    if (size.test(type) && before === undefined) return { ...undecoded(bytes), ...context };
    if (sender === 'client' && before === undefined) request = type;
    const text = before === undefined ? bytes : Buffer.concat([before, bytes]);
    const headBytes = text.indexOf(headEnd);
    if (headBytes < 0) {
      heads.set(sender, text.subarray(-headEnd.length));
      return { type, ...context };
    }
    heads.delete(sender);
    const rest = text.subarray(headBytes + headEnd.length);
    const chunks = parseHead(text.toString('latin1', 0, headBytes)).body === 'chunked' && readChunks(rest, 0);
    const body = chunks && 'body' in chunks ? Buffer.from(chunks.body) : rest;
    return { type, ...context, ...(bodyOf(body) ?? { omittedBytes: body.length }) };
  };
};

/** A datagram, or a burst of an unknown protocol. Hand-written protocols are mostly JSON with a `type`, or text. */
export function undecoded(bytes: Buffer): JsonObject {
  const content = bodyOf(bytes) ?? {};
  const { type } = fieldsOf(content.body);
  return { type: typeof type === 'string' ? type : `${bytes.length} bytes`, ...content };
}

export interface Content {
  readonly body?: Json;
  readonly omittedBytes?: number;
}

/** Undefined if the bytes are binary. */
export function bodyOf(bytes: Buffer): Content | undefined {
  if (bytes.length === 0) return {};
  if (!isUtf8(bytes)) return undefined;
  const text = bytes.toString();
  const json = orElse(() => JSON.parse(withoutUserInfo(text)) as Json, undefined);
  if (json !== undefined) return { body: json };
  // Small numbers in a binary encoding are valid UTF-8 too.
  if (/[^\P{Cc}\s]/u.test(text)) return undefined;
  const body = withoutUserInfo(text).replaceAll(credentialHeader, '$1 …');
  if (body.length <= textLengthMax) return { body };
  return { body: body.slice(0, textLengthMax), omittedBytes: Buffer.byteLength(body.slice(textLengthMax)) };
}

/** Picks the first protocol that recognises the connection's first bytes. */
export function decoderOf(protocols: readonly Protocol[]): Decoder {
  let chosen: Decoder | undefined;
  return (bytes, sender) => {
    chosen ??= protocols.map((recognise) => recognise(bytes)).find(Boolean) ?? undecoded;
    return chosen(bytes, sender);
  };
}
