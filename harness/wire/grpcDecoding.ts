/** Turns the bursts of a gRPC connection into messages for traces and diagrams. Pure. */
import { isUtf8 } from 'node:buffer';
import protobuf from 'protobufjs';
import { statuses } from '../../nodes/host/grpc/statuses.ts';
import type { Json, JsonObject } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import { prefixBytes, statusText, type GrpcMethods } from './grpcCall.ts';
import { undecoded, type Protocol } from './decoding.ts';
import { FrameReader, preface, startsHttp2, type Frame } from './http2Frames.ts';

type Sender = 'client' | 'server';

interface Call {
  readonly path: string;
  /** The start of each side's next message. */
  readonly unread: Record<Sender, Buffer>;
}

const empty = Buffer.alloc(0);
const depthMax = 8;

/**
 * A request's `type` is its method, and a response's is the method and the status. A burst with several messages is
 * shown as its first, with the others under `also`. The fields of methods that are not in `methods` have numbers.
 */
export function grpcProtocol(methods: GrpcMethods = new Map()): Protocol {
  return (firstBytes) => {
    if (!startsHttp2(firstBytes)) return undefined;
    const conversation = new Conversation(methods);
    return (bytes, sender) => conversation.decode(bytes, sender);
  };
}

class Conversation {
  private readonly methods: GrpcMethods;
  private readonly readers = { client: new FrameReader(), server: new FrameReader() };
  private readonly calls = new Map<number, Call>();
  private prefaceBytes = preface.length;
  private isGarbled = false;

  constructor(methods: GrpcMethods) {
    this.methods = methods;
  }

  decode(bytes: Buffer, sender: Sender): JsonObject | null {
    const framed = sender === 'client' ? bytes.subarray(this.prefaceBytes) : bytes;
    if (sender === 'client') this.prefaceBytes = 0;
    const frames = this.isGarbled ? null : orElse(() => this.readers[sender].push(framed), null);
    this.isGarbled = frames === null;
    if (frames === null) return undecoded(bytes);
    const messages: JsonObject[] = [];
    // A response and its status are separate frames, and one message.
    const latest = new Map<number, number>();
    for (const frame of frames)
      for (const message of this.messagesOf(frame, sender)) {
        const at = 'status' in message ? latest.get(frame.stream) : undefined;
        if (at === undefined) latest.set(frame.stream, messages.push(message) - 1);
        else messages[at] = { ...messages[at], ...message };
      }
    const [first, ...also] = messages;
    return first === undefined ? null : { ...first, ...(also.length > 0 && { also }) };
  }

  private messagesOf(frame: Frame, sender: Sender): readonly JsonObject[] {
    const headers = new Map(frame.kind === 'headers' ? frame.headers : []);
    const path = headers.get(':path');
    if (path !== undefined) this.calls.set(frame.stream, { path, unread: { client: empty, server: empty } });
    const call = this.calls.get(frame.stream);
    if (call === undefined) return [];
    const method = call.path.slice(call.path.lastIndexOf('/') + 1);
    if (frame.kind === 'data') {
      const title = sender === 'client' ? { type: method } : { type: `${method} response`, request: method };
      return this.bodiesOf(call, frame.bytes, sender).map((body) => ({ ...title, body }));
    }
    // The call is kept, since its response may already be on the way.
    if (frame.kind === 'reset') return [{ type: `${method} cancelled`, request: method }];
    const code = headers.get('grpc-status');
    if (code === undefined) return [];
    this.calls.delete(frame.stream);
    const status = Object.entries(statuses).find(([, number]) => String(number) === code)?.[0] ?? code;
    const details = statusText(headers.get('grpc-message') ?? '');
    const hasDetails = details !== '' && status !== 'OK';
    return [{ type: `${method} ${status}`, request: method, status, ...(hasDetails && { details }) }];
  }

  private bodiesOf({ path, unread }: Call, bytes: Buffer, sender: Sender): readonly Json[] {
    const decode = this.methods.get(path)?.[sender === 'client' ? 'decodeRequest' : 'decodeResponse'];
    const bodies: Json[] = [];
    let rest = Buffer.concat([unread[sender], bytes]);
    while (rest.length >= prefixBytes && rest.length >= prefixBytes + rest.readUInt32BE(1)) {
      const message = rest.subarray(prefixBytes, prefixBytes + rest.readUInt32BE(1));
      bodies.push(orElse(() => decode?.(message) ?? numberedFields(message, 0), `${message.length} bytes`));
      rest = rest.subarray(prefixBytes + message.length);
    }
    unread[sender] = rest;
    return bodies;
  }
}

/** Decodes a message without its type, like `protoc --decode_raw`. Throws if it is malformed. */
function numberedFields(message: Uint8Array, depth: number): JsonObject {
  const reader = protobuf.Reader.create(message);
  const fields = new Map<number, Json[]>();
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const values = fields.get(tag >>> 3) ?? [];
    values.push(rawValue(reader, tag & 7, depth));
    fields.set(tag >>> 3, values);
  }
  return Object.fromEntries(
    [...fields].map(([number, values]) => [number, values.length > 1 ? values : (values[0] ?? null)]),
  );
}

function rawValue(reader: protobuf.Reader, wireType: number, depth: number): Json {
  if (wireType === 0) return protobuf.util.LongBits.from(reader.int64()).toNumber();
  if (wireType === 1) return reader.double();
  if (wireType === 5) return reader.float();
  if (wireType !== 2) throw new RangeError(`there is no wire type ${wireType}`);
  const bytes = Buffer.from(reader.bytes());
  if (isUtf8(bytes) && !/\p{Cc}/u.test(bytes.toString())) return bytes.toString();
  const opaque = `${bytes.length} bytes`;
  return depth < depthMax ? orElse(() => numberedFields(bytes, depth + 1), opaque) : opaque;
}
