/** Reads a capture back as the fates of messages. A message is decoded only if someone asks for its content. */
import { fieldsOf, type Json } from '../../../base/json.ts';
import { orElse } from '../../../base/orElse.ts';
import {
  decoderOf,
  http,
  startLineBytesMax,
  undecoded,
  type Decoder,
  type Protocol,
} from '../../../wire/decoding.ts';
import { headEnd } from '../../../wire/httpHead.ts';
import { Reassembly } from '../../../wire/reassembly.ts';
import { contentAt, entriesOf, type CaptureFile, type Entry, type Extent, type Fate } from './captureFile.ts';

export interface CapturedMessage {
  readonly from: string;
  readonly to: string;
  readonly sentNs: number;
  readonly bytes: number;
  /** Whether it is part of a stream that is not plain HTTP. */
  readonly isChunk: boolean;
  /** Several for a batch of a reference node; none for a protocol's own bookkeeping. */
  readonly decode: () => readonly Json[];
}

export type CapturedEvent =
  | { readonly fate: Fate; readonly timeNs: number; readonly message: CapturedMessage }
  | { readonly fate: 'end'; readonly timeNs: number };

export interface Decoding {
  /** Tried before HTTP. */
  readonly protocols: readonly Protocol[];
  /** Whether the nodes are reference nodes, whose requests and responses are batches of messages. */
  readonly hasBatches: boolean;
}

interface Connection {
  readonly client: string;
  readonly server: string;
  /** The latest whole HTTP request, which responses refer to. */
  request?: Extent | undefined;
  decodeChunk?: Decoder;
}

/** Times are on the capture's clock. Without `decoding`, which is faster, chunks have no content. */
export function* replay(file: CaptureFile, decoding?: Decoding): Generator<CapturedEvent> {
  const connections = new Map<number, Connection>();
  const inTransit = new Map<number, { readonly message: CapturedMessage; copies: number }>();
  let count = 0;
  for (const entry of entriesOf(file)) {
    const { kind, subject, timeNs } = entry;
    if (kind === 'opened') {
      const [client = '', server = ''] = contentAt(file, entry).toString().split(' ');
      connections.set(subject, { client, server });
    } else if (kind === 'closed') connections.delete(subject);
    else if (kind === 'end') yield { fate: kind, timeNs };
    else if (kind === 'sent') {
      const connection = connections.get(subject);
      count += 1;
      if (connection)
        inTransit.set(count, { message: messageOf(file, entry, connection, decoding), copies: 1 });
    } else {
      const transit = inTransit.get(subject);
      if (transit === undefined) continue;
      if (kind === 'copied') transit.copies += 1;
      else yield { fate: kind, timeNs, message: transit.message };
      if ((kind === 'arrived' || kind === 'dropped') && --transit.copies === 0) inTransit.delete(subject);
    }
  }
}

function messageOf(
  file: CaptureFile,
  entry: Entry,
  connection: Connection,
  decoding: Decoding | undefined,
): CapturedMessage {
  const { sender, form, timeNs: sentNs, length: bytes } = entry;
  const { client, server, request } = connection;
  const [from, to] = sender === 'client' ? [client, server] : [server, client];
  if (sender === 'client' && form !== 'chunk') connection.request = form === 'http' ? entry : undefined;
  if (form === 'chunk') {
    // HTTP/2 compresses headers against earlier ones, so no chunk can be skipped.
    const decoded = decoding === undefined ? [] : decodeChunk(file, entry, connection, decoding);
    return { from, to, sentNs, bytes, isChunk: true, decode: () => decoded };
  }
  const decode = (): readonly Json[] => {
    const content = contentAt(file, entry);
    if (form === 'json') return [JSON.parse(content.toString()) as Json];
    const message = decoderAfter(file, sender === 'server' ? request : undefined, [])(content, sender);
    return (decoding?.hasBatches === true && batchIn(message)) || [message];
  };
  return { from, to, sentNs, bytes, isChunk: false, decode };
}

function decodeChunk(
  file: CaptureFile,
  entry: Entry,
  connection: Connection,
  { protocols }: Decoding,
): readonly Json[] {
  const decode = (connection.decodeChunk ??= decoderAfter(file, connection.request, protocols));
  const content = contentAt(file, entry);
  const message = orElse(() => decode(content, entry.sender), undefined);
  return message === null ? [] : [message ?? undecoded(content)];
}

/** A decoder for a connection on which `request` was the last thing sent. */
function decoderAfter(
  file: CaptureFile,
  request: Extent | undefined,
  protocols: readonly Protocol[],
): Decoder {
  const decodeBurst = decoderOf([...protocols, http]);
  const reassembly = new Reassembly();
  const decode: Decoder = (bytes, sender) => reassembly.refine(bytes, sender, decodeBurst(bytes, sender));
  if (request === undefined) return decode;
  // The decoder needs only the request line, and parsing the body again would double the work.
  const start = contentAt(file, { ...request, length: Math.min(request.length, startLineBytesMax) });
  decode(Buffer.from(`${start.toString('latin1').split('\r\n', 1).join('')}${headEnd}`, 'latin1'), 'client');
  return decode;
}

/** The messages in a `/peer` request or response (nodes/host/hostApi.ts). */
function batchIn(message: Json): readonly Json[] | false {
  const { type, request = type, body } = fieldsOf(message);
  const { messages } = fieldsOf(body);
  return request === 'POST /peer' && Array.isArray(messages) && (messages as readonly Json[]);
}
