/**
 * One connection through a link proxy: the socket from the dialling node, the socket to its peer, and a
 * message stream in each direction.
 *
 *   node i ──requests──▶ [stream under link i→j] ──▶ node j
 *   node i ◀────────── [stream under link j→i] ◀──responses── node j
 */
import { connect, type Socket, type TcpNetConnectOpts } from 'node:net';
import type { MessageLabel } from '../../../contract/breakpoint.ts';
import type { Fate, Sender } from '../capture/captureFile.ts';
import { responseParser, requestParser, type Frame, type FrameParser } from '../../../wire/frameParser.ts';
import type { DirectedLink } from './link.ts';
import { MessageStream, type FrameItem, type Item } from './messageStream.ts';

/**
 * HTTP clients send the whole header soon after connecting. A header that stays incomplete is another
 * protocol, and a silent client may be waiting for the server to speak first.
 */
export const headerTimeoutMs = 300;
const nameLengthMax = 60;
const noBytes = Buffer.alloc(0);

export interface ConnectionContext {
  /** Carries the requests. */
  readonly outbound: DirectedLink;
  /** Carries the responses. */
  readonly back: DirectedLink;
  /** The peer's current address. */
  readonly target: () => TcpNetConnectOpts;
  /** Set for servers that may speak first, and that do not mind a connection without a request. */
  readonly connectsAtOnce: boolean;
  /** Delivers a request on a new connection and discards the response. */
  readonly sendDetached: (request: FrameItem) => void;
  /** Consumes a batch of datagrams and returns the immediate response; null for other requests. */
  readonly intercept: (request: Frame) => string | null;
  readonly onClosed: (connection: LinkConnection) => void;
}

export class LinkConnection {
  private readonly context: ConnectionContext;
  private readonly client: Socket;
  /** Opened by the first delivery, so that a cut link does not reveal whether the peer is alive. */
  private upstream: Socket | undefined;
  private readonly requests: MessageStream;
  private readonly responses: MessageStream;
  private readonly requestFrames = requestParser();
  private readonly responseFrames: FrameParser;
  /** Methods of delivered requests that have no final response yet. */
  private readonly methods: string[] = [];
  /** The connection's number in the capture. */
  private readonly captured: number;
  /** Requests that wait for `upstream` to connect. They are lost if the peer is down. */
  private readonly unsent: FrameItem[] = [];
  private lastRequest: Frame | undefined;
  private isClosed = false;
  private silenceTimer: NodeJS.Timeout | undefined;

  constructor(client: Socket, context: ConnectionContext) {
    this.client = client;
    this.context = context;
    const { capture, from, to } = context.outbound;
    this.captured = capture?.opened(from, to) ?? 0;
    this.responseFrames = responseParser(() => this.methods.shift());
    this.requests = new MessageStream(context.outbound, 'requests', {
      deliver: (item) => this.deliverRequest(item),
      label: (frame) => labelOf(frame, frame),
      reset: () => this.close(true),
      backPressure: (on) => throttle(client, on),
    });
    this.responses = new MessageStream(context.back, 'answers', {
      deliver: (item) => this.deliverResponse(item),
      label: (frame) => labelOf(frame, this.lastRequest),
      reset: () => this.close(true),
      backPressure: (on) => this.upstream && throttle(this.upstream, on),
    });
    this.attach(client, this.requestFrames, this.requests, this.responses, (frame) => {
      const receipt = context.intercept(frame);
      if (receipt !== null) client.write(receipt);
      return receipt !== null;
    });
    if (context.connectsAtOnce && context.outbound.rule.mode === 'pass') this.upstream = this.openUpstream();
    else this.connectAfterSilence();
    client.once('data', () => clearTimeout(this.silenceTimer));
  }

  /** Closes both sides. With `byReset`, both nodes see a reset, so that neither takes half a message for a whole one. */
  close(byReset: boolean): void {
    if (this.isClosed) return;
    this.isClosed = true;
    clearTimeout(this.silenceTimer);
    this.requests.close();
    this.responses.close();
    const { client, upstream } = this;
    if (byReset) reset(client);
    else client.destroy();
    // Flush the data that was delivered before the connection broke.
    if (byReset && upstream?.writable) upstream.write(noBytes, () => reset(upstream));
    else upstream?.destroySoon();
    this.context.outbound.capture?.closed(this.captured);
    this.context.onClosed(this);
  }

  /** Connects so that the peer can speak first, but not while the link is cut. */
  private connectAfterSilence(): void {
    this.silenceTimer = setTimeout(() => {
      if (this.context.outbound.rule.mode === 'pass') this.upstream ??= this.openUpstream();
      else this.connectAfterSilence();
    }, headerTimeoutMs);
  }

  /** Feeds the socket's frames into `incoming` unless `isIntercepted` consumes them. `outgoing` writes to this socket. */
  private attach(
    socket: Socket,
    frames: FrameParser,
    incoming: MessageStream,
    outgoing: MessageStream,
    isIntercepted: (frame: Frame) => boolean = () => false,
  ): void {
    let hasEnded = false;
    let headerTimer: NodeJS.Timeout | undefined;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      const complete = frames.push(chunk);
      if (frames.opaque) this.becomeOpaque();
      for (const frame of complete) if (!isIntercepted(frame)) this.push(incoming, frame);
      clearTimeout(headerTimer);
      if (frames.waitsForHead) headerTimer = setTimeout(() => this.becomeOpaque(), headerTimeoutMs);
    });
    socket.on('end', () => {
      hasEnded = true;
      for (const frame of frames.becomeOpaque()) this.push(incoming, frame);
      incoming.push({ kind: 'end' });
    });
    socket.on('drain', () => outgoing.resume());
    // A broken connection is queued behind earlier messages and delayed like them.
    socket.on('error', () => incoming.push({ kind: 'break' }));
    socket.on('close', () => {
      clearTimeout(headerTimer);
      if (!hasEnded) incoming.push({ kind: 'break' });
      if (this.client.closed && this.upstream?.closed !== false) this.close(false);
    });
  }

  private push(stream: MessageStream, frame: Frame): void {
    if (this.isClosed) return;
    const sender: Sender = stream === this.requests ? 'client' : 'server';
    const form = frame.opaque ? 'chunk' : 'http';
    const captured = this.context.outbound.capture?.sent(this.captured, sender, form, frame.bytes);
    stream.push({ kind: 'frame', frame, captured });
  }

  /** Both directions lose framing together, because responses can no longer be matched to requests. */
  private becomeOpaque(): void {
    for (const frame of this.requestFrames.opaque ? [] : this.requestFrames.becomeOpaque())
      this.push(this.requests, frame);
    for (const frame of this.responseFrames.opaque ? [] : this.responseFrames.becomeOpaque())
      this.push(this.responses, frame);
  }

  private deliverRequest(item: Item): boolean {
    switch (item.kind) {
      case 'frame':
        return this.forward(item);
      case 'end':
        if (this.upstream === undefined) this.close(false);
        else this.upstream.end();
        return true;
      case 'break':
        this.close(true);
        return true;
    }
  }

  private forward(item: FrameItem): boolean {
    const { frame } = item;
    const { outbound } = this.context;
    if (!frame.opaque && outbound.duplicates(item)) this.context.sendDetached(item);
    const upstream = (this.upstream ??= this.openUpstream());
    if (upstream.readableEnded || upstream.destroyed) {
      if (frame.opaque) return writeAfterEnd(upstream, item, outbound);
      // The peer closed the connection while the request was held. `hold` guarantees delivery, so use a new
      // connection.
      this.context.sendDetached(item);
      return true;
    }
    if (upstream.connecting) this.unsent.push(item);
    else outbound.note('arrived', item);
    this.lastRequest = frame;
    if (!frame.opaque) this.methods.push(frame.method);
    return upstream.write(frame.bytes);
  }

  private deliverResponse(item: Item): boolean {
    switch (item.kind) {
      case 'frame': {
        // An HTTP client that ends its side has given up. In other protocols, that may only end the request.
        const isGone = this.client.destroyed || this.client.readableEnded;
        if (isGone && item.frame.opaque) return writeAfterEnd(this.client, item, this.context.back);
        this.context.back.note(isGone ? 'dropped' : 'arrived', item);
        return this.client.write(item.frame.bytes);
      }
      case 'end':
        this.client.end();
        return true;
      case 'break':
        this.close(true);
        return true;
    }
  }

  private openUpstream(): Socket {
    const upstream = connect({ ...this.context.target(), allowHalfOpen: true });
    this.attach(upstream, this.responseFrames, this.responses, this.requests);
    const settle = (fate: Fate) => (): void => {
      for (const item of this.unsent.splice(0)) this.context.outbound.note(fate, item);
    };
    return upstream.once('connect', settle('arrived')).once('close', settle('dropped'));
  }
}

/**
 * Writes to a node that has ended its side, and may or may not still read. If it has closed its socket, the kernel answers with a
 * reset, which only a further write reveals. The socket's error then breaks the connection for the sender too.
 */
function writeAfterEnd(socket: Socket, item: FrameItem, link: DirectedLink): boolean {
  const hasRoom = socket.write(item.frame.bytes);
  socket.write(noBytes, (error) => link.note(error ? 'dropped' : 'arrived', item));
  return hasRoom || !socket.writable;
}

/** libuv refuses to reset a socket during its shutdown, and would leave it open. Once closed, it resets whatever arrives. */
export function reset(socket: Socket): void {
  if (socket.writableEnded && socket.writableLength === 0 && !socket.writableFinished) socket.destroy();
  else if (!socket.destroyed) socket.resetAndDestroy();
}

/** Names an HTTP request, or the response to one, by method and path. Anything else is named by its size. */
function labelOf(frame: Frame, request: Frame | undefined): MessageLabel {
  const start = request?.bytes.toString('latin1', 0, nameLengthMax) ?? '';
  const [name] = /^[A-Z]+ \/[\w./%:-]*/.exec(start) ?? [];
  if (name === undefined) return { name: `${frame.bytes.length} bytes` };
  return frame === request ? { name } : { name, isResponse: true };
}

function throttle(socket: Socket, on: boolean): void {
  if (on) socket.pause();
  else if (socket.isPaused()) socket.resume();
}
