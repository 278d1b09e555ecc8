/** Turns the bytes that cross a link into messages for traces and diagrams. Decoding never affects a run. */
import { isUtf8 } from 'node:buffer';
import { fieldsOf, type Json, type JsonObject } from '../../../base/json.ts';
import { orElse } from '../../../base/orElse.ts';
import { headEnd, parseHead, statusOf } from '../../process/links/httpHead.ts';
import { readChunks } from '../../process/responseParser.ts';

/**
 * Decodes one connection. It gets every burst of bytes, in the order of sending. Null means that the burst carries only the
 * protocol's own bookkeeping, which diagrams leave out.
 */
export type Decoder = (bytes: Buffer, sender: 'client' | 'server') => JsonObject | null;

/** Returns a decoder if a connection that starts with these bytes speaks its protocol. */
export type Protocol = (firstBytes: Buffer) => Decoder | undefined;

const requestLine = /^([A-Z]{3,7} \S+) HTTP\/1\.[01]\r?\n/;
const startLineBytesMax = 2048;
const textLengthMax = 2000;

/** A short name for a burst, which needs no knowledge of earlier ones. */
export function nameOf(bytes: Buffer): string {
  const start = bytes.toString('latin1', 0, startLineBytesMax);
  const status = statusOf(start.slice(0, 13).trimEnd());
  return requestLine.exec(start)?.[1] ?? (Number.isNaN(status) ? `${bytes.length} bytes` : `HTTP ${status}`);
}

/** A burst on one line, as far as it can be decoded alone. */
export function lineOf(bytes: Buffer): string {
  return JSON.stringify(decoderOf([http])(bytes, 'client'));
}

export const http: Protocol = (firstBytes) => {
  if (!requestLine.test(firstBytes.toString('latin1', 0, startLineBytesMax))) return undefined;
  let request = '';
  return (bytes, sender) => {
    const type = nameOf(bytes);
    const headBytes = bytes.indexOf(headEnd);
    const context = sender === 'server' && { request };
    // The rest of a streamed body, or whatever follows an upgrade.
    if (type.endsWith(' bytes') || headBytes < 0) return { ...undecoded(bytes), ...context };
    if (sender === 'client') request = type;
    const rest = bytes.subarray(headBytes + headEnd.length);
    const chunks =
      parseHead(bytes.toString('latin1', 0, headBytes)).body === 'chunked' && readChunks(rest, 0);
    const body = chunks && 'body' in chunks ? Buffer.from(chunks.body) : rest;
    return { type, ...context, ...bodyOf(body) };
  };
};

/** A datagram, or a burst of an unknown protocol. Hand-written protocols are mostly JSON with a `type`, or text. */
export function undecoded(bytes: Buffer): JsonObject {
  const content = bodyOf(bytes);
  const { type } = fieldsOf(content.body);
  return { type: typeof type === 'string' ? type : `${bytes.length} bytes`, ...content };
}

function bodyOf(bytes: Buffer): { readonly body?: Json } {
  if (bytes.length === 0 || !isUtf8(bytes)) return {};
  const text = bytes.toString();
  return { body: orElse(() => JSON.parse(text) as Json, text.slice(0, textLengthMax)) };
}

/** Picks the first protocol that recognises the connection's first bytes. */
export function decoderOf(protocols: readonly Protocol[]): Decoder {
  let chosen: Decoder | undefined;
  return (bytes, sender) => {
    chosen ??= protocols.map((recognise) => recognise(bytes)).find(Boolean) ?? undecoded;
    return chosen(bytes, sender);
  };
}
