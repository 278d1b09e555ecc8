/** Reads and writes the frames of cleartext HTTP/2 (RFC 9113 §4 and §6). Pure. */
import { encodeHeaders, HeaderDecoder, type Header } from './hpack.ts';

/** What a client sends before its first frame. */
export const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
/** The largest payload that every peer accepts. */
export const payloadBytesMax = 16_384;
export const initialWindow = 65_535;
export const windowMax = 2 ** 31 - 1;
export const settingIds = { enablePush: 2, streamsMax: 3, initialWindow: 4 } as const;

const types = {
  data: 0,
  headers: 1,
  reset: 3,
  settings: 4,
  ping: 6,
  goAway: 7,
  window: 8,
  continuation: 9,
} as const;
const flags = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 } as const;
const headBytes = 9;

/** Stream 0 is the connection. A header block counts as one frame. */
export type Frame = { readonly stream: number } & (
  | { readonly kind: 'data'; readonly bytes: Buffer; readonly isLast: boolean }
  | { readonly kind: 'headers'; readonly headers: readonly Header[]; readonly isLast: boolean }
  | { readonly kind: 'reset'; readonly code: number }
  | { readonly kind: 'settings'; readonly values: ReadonlyMap<number, number>; readonly isAck: boolean }
  | { readonly kind: 'ping'; readonly bytes: Buffer; readonly isAck: boolean }
  | { readonly kind: 'goAway'; readonly lastStream: number; readonly code: number }
  | { readonly kind: 'window'; readonly increment: number }
);

/** The payload of a data frame must fit `payloadBytesMax`. */
export function encodeFrame(frame: Frame): Buffer {
  const encode = (bits: number, payload: Buffer): Buffer =>
    rawFrame(types[frame.kind], bits, frame.stream, payload);
  switch (frame.kind) {
    case 'data':
      return encode(frame.isLast ? flags.endStream : 0, frame.bytes);
    case 'headers':
      return headerFrames(frame.stream, encodeHeaders(frame.headers), frame.isLast);
    case 'reset':
      return encode(0, words(frame.code));
    case 'settings': {
      // An id has only 16 bits.
      const pairs = [...frame.values].map(([id, value]) => words(id, value).subarray(2));
      return encode(frame.isAck ? flags.ack : 0, Buffer.concat(pairs));
    }
    case 'ping':
      return encode(frame.isAck ? flags.ack : 0, frame.bytes);
    case 'goAway':
      return encode(0, words(frame.lastStream, frame.code));
    case 'window':
      return encode(0, words(frame.increment));
  }
}

function headerFrames(stream: number, block: Buffer, isLast: boolean): Buffer {
  const frames: Buffer[] = [];
  for (let at = 0; at === 0 || at < block.length; at += payloadBytesMax) {
    const end = at + payloadBytesMax;
    const bits = (at === 0 && isLast ? flags.endStream : 0) | (end >= block.length ? flags.endHeaders : 0);
    frames.push(
      rawFrame(at === 0 ? types.headers : types.continuation, bits, stream, block.subarray(at, end)),
    );
  }
  return Buffer.concat(frames);
}

function rawFrame(type: number, bits: number, stream: number, payload: Buffer): Buffer {
  const frame = Buffer.allocUnsafe(headBytes + payload.length);
  frame.writeUIntBE(payload.length, 0, 3);
  frame.writeUInt8(type, 3);
  frame.writeUInt8(bits, 4);
  frame.writeUInt32BE(stream, 5);
  payload.copy(frame, headBytes);
  return frame;
}

function words(...values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(4 * values.length);
  for (const [at, value] of values.entries()) bytes.writeUInt32BE(value, 4 * at);
  return bytes;
}

/** Either side may be first: the client with its preface, or the server with its settings. */
export function startsHttp2(bytes: Buffer): boolean {
  if (bytes.subarray(0, preface.length).equals(preface)) return true;
  if (bytes.length < headBytes) return false;
  return bytes.readUIntBE(0, 3) % 6 === 0 && bytes[3] === types.settings && bytes.readUIntBE(4, 5) === 0;
}

/** Reads one direction of a connection, after any preface. */
export class FrameReader {
  private unread: Buffer = Buffer.alloc(0);
  private hasStarted = false;
  private readonly decoder = new HeaderDecoder();
  /** The header block that is being continued. */
  private block: { readonly parts: Buffer[]; readonly isLast: boolean } | null = null;

  /** The frames that these bytes complete. Throws RangeError if they are not HTTP/2. */
  push(bytes: Buffer): Frame[] {
    let rest = this.unread.length === 0 ? bytes : Buffer.concat([this.unread, bytes]);
    const frames: Frame[] = [];
    // Another protocol's text would otherwise be taken for the length of a huge frame.
    if (!this.hasStarted && rest.length > 3 && rest[3] !== types.settings)
      throw new RangeError('the first frame is not SETTINGS');
    while (rest.length >= headBytes) {
      const end = headBytes + rest.readUIntBE(0, 3);
      if (rest.length < end) break;
      const stream = rest.readUInt32BE(5) & windowMax;
      const frame = this.read(rest.readUInt8(3), rest.readUInt8(4), stream, rest.subarray(headBytes, end));
      if (frame !== null) frames.push(frame);
      this.hasStarted = true;
      rest = rest.subarray(end);
    }
    this.unread = rest;
    return frames;
  }

  private read(type: number, bits: number, stream: number, payload: Buffer): Frame | null {
    const has = (flag: number): boolean => (bits & flag) !== 0;
    const content = (): Buffer =>
      has(flags.padded) ? payload.subarray(1, payload.length - payload.readUInt8(0)) : payload;
    if ((type === types.continuation) !== (this.block !== null))
      throw new RangeError('a header block is interrupted');
    switch (type) {
      case types.data:
        return { kind: 'data', stream, bytes: content(), isLast: has(flags.endStream) };
      case types.headers:
      case types.continuation: {
        const { parts, isLast } = (this.block ??= { parts: [], isLast: has(flags.endStream) });
        parts.push(type === types.headers ? content().subarray(has(flags.priority) ? 5 : 0) : payload);
        if (!has(flags.endHeaders)) return null;
        this.block = null;
        return { kind: 'headers', stream, headers: this.decoder.decode(Buffer.concat(parts)), isLast };
      }
      case types.reset:
        return { kind: 'reset', stream, code: payload.readUInt32BE(0) };
      case types.settings: {
        const values = new Map<number, number>();
        for (let at = 0; at < payload.length; at += 6)
          values.set(payload.readUInt16BE(at), payload.readUInt32BE(at + 2));
        return { kind: 'settings', stream, values, isAck: has(flags.ack) };
      }
      case types.ping:
        return { kind: 'ping', stream, bytes: payload, isAck: has(flags.ack) };
      case types.goAway:
        return {
          kind: 'goAway',
          stream,
          lastStream: payload.readUInt32BE(0) & windowMax,
          code: payload.readUInt32BE(4),
        };
      case types.window:
        return { kind: 'window', stream, increment: payload.readUInt32BE(0) & windowMax };
      default:
        // Priorities are advice, and unknown types must be ignored (§5.5).
        return null;
    }
  }
}
