/**
 * Completes the decoding of an HTTP connection for the message log: chunked and compressed bodies, and WebSockets.
 * It is apart from decoding.ts because the traps in stored scenarios select bursts by what that makes of them.
 */
import type { JsonObject } from '../base/json.ts';
import { nameOf, undecoded } from './decoding.ts';
import { headEnd, isBodyless, parseHead, statusOf } from './httpHead.ts';
import { StreamedBody } from './streamedBody.ts';
import { WebSocketReader } from './webSocketFrames.ts';

type Sender = 'client' | 'server';

const compressionHeader = /\r\ncontent-encoding:[ \t]*(?:gzip|deflate)/i;
const webSocketHeader = /\r\nupgrade:[ \t]*websocket/i;

interface OpenMessage {
  /** Its `type`, and the `request` of a response. */
  readonly names: JsonObject;
  readonly body: StreamedBody;
}

export class Reassembly {
  private readonly open = new Map<Sender, OpenMessage>();
  private webSocket: Readonly<Record<Sender, WebSocketReader>> | undefined;

  /** Takes every burst of one connection, in order, with its decoded form. Null means that it has only framing. */
  refine(bytes: Buffer, sender: Sender, decoded: JsonObject | null): JsonObject | null {
    if (this.webSocket !== undefined) return asOne(this.webSocket[sender].read(bytes));
    const open = this.open.get(sender);
    if (open !== undefined) return this.readBody(bytes, sender, open);
    return decoded && (this.readHead(bytes, sender, decoded) ?? decoded);
  }

  /** Null if the burst starts nothing that needs reassembly. */
  private readHead(bytes: Buffer, sender: Sender, { request }: JsonObject): JsonObject | null {
    const type = nameOf(bytes);
    const headBytes = /^\d+ bytes$/.test(type) ? -1 : bytes.indexOf(headEnd);
    if (headBytes < 0) return null;
    const head = bytes.toString('latin1', 0, headBytes);
    const rest = bytes.subarray(headBytes + headEnd.length);
    const { startLine, body: length } = parseHead(head);
    const status = statusOf(startLine);
    const names = { type, ...(request !== undefined && { request }) };
    if (status === 101 && webSocketHeader.test(head)) {
      this.webSocket = { client: new WebSocketReader(), server: new WebSocketReader() };
      return asOne([names, ...this.webSocket.server.read(rest)]);
    }
    const method = typeof request === 'string' ? request.split(' ', 1).join('') : '';
    if (length === null || length === 'opaque' || isBodyless(status, method)) return null;
    const isCompressed = compressionHeader.test(head);
    if (length !== 'chunked' && !isCompressed) return null;
    const open = { names, body: new StreamedBody(length, isCompressed) };
    this.open.set(sender, open);
    return this.readBody(rest, sender, open) ?? names;
  }

  private readBody(bytes: Buffer, sender: Sender, { names, body }: OpenMessage): JsonObject | null {
    const content = body.read(bytes);
    const { rest } = body;
    if (rest !== undefined) this.open.delete(sender);
    if (rest !== undefined && rest.length > 0) return asOne([{ ...names, ...content }, undecoded(rest)]);
    return Object.keys(content).length === 0 ? null : { ...names, ...content };
  }
}

/** A burst with several messages is shown as its first, with the others under `also`. */
function asOne([first, ...also]: readonly JsonObject[]): JsonObject | null {
  return first === undefined ? null : { ...first, ...(also.length > 0 && { also }) };
}
