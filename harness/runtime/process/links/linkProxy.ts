/** The TCP proxy for one ordered pair of nodes. Node i reaches node j only through this port. */
import { connect, createServer, type Server, type Socket } from 'node:net';
import { listenOnFreePort, listenOnPort, releasePort } from '../freePort.ts';
import { closesConnections, type DirectedLink, type RuleWatcher } from './link.ts';
import type { Frame } from './frameParser.ts';
import { LinkConnection, type ConnectionContext } from './linkConnection.ts';
import type { FrameItem } from './messageStream.ts';

/** The timeout of a request that is sent on a separate connection. */
const detachedTimeoutMs = 5_000;

export type ProxyParts = Pick<ConnectionContext, 'outbound' | 'back' | 'targetPort' | 'intercept'>;

export class LinkProxy implements RuleWatcher {
  private readonly outbound: DirectedLink;
  private readonly back: DirectedLink;
  private readonly targetPort: () => number;
  private readonly intercept: (request: Frame) => string | null;
  private readonly connections = new Set<LinkConnection>();
  private readonly detached = new Set<Socket>();
  private server: Server;
  private listenPort = 0;
  /** The most recent opening or closing of the listener. These changes are serialized. */
  private settling: Promise<void> = Promise.resolve();

  constructor({ outbound, back, targetPort, intercept }: ProxyParts) {
    this.outbound = outbound;
    this.back = back;
    this.targetPort = targetPort;
    this.intercept = intercept;
    this.server = this.createServer();
    outbound.watch(this);
  }

  get port(): number {
    return this.listenPort;
  }

  async open(): Promise<void> {
    this.listenPort = await listenOnFreePort(this.server);
  }

  /** `refuse` closes the port, so that the kernel refuses connections. Every other mode keeps it open. */
  onRule(): void {
    const shouldListen = this.outbound.rule.mode !== 'refuse';
    this.settling = this.settling.then(() => this.settle(shouldListen));
  }

  /** Resolves once the port has been opened or closed to match the rule. */
  settled(): Promise<void> {
    return this.settling;
  }

  close(): void {
    this.outbound.unwatch(this);
    this.server.close();
    releasePort(this.listenPort);
    for (const connection of [...this.connections]) connection.close(true);
    for (const socket of this.detached) socket.destroy();
  }

  private async settle(shouldListen: boolean): Promise<void> {
    if (shouldListen === this.server.listening) return;
    if (!shouldListen) {
      this.server.close();
      return;
    }
    this.server = this.createServer();
    await listenOnPort(this.server, this.listenPort);
  }

  private createServer(): Server {
    return createServer({ allowHalfOpen: true, noDelay: true }, (socket) => this.accept(socket));
  }

  private accept(socket: Socket): void {
    if (closesConnections(this.outbound.rule)) {
      const { traffic, capture, from, to } = this.outbound;
      traffic.reset += 1;
      // Nothing is sent on such a connection, so the log would not show that the node tried.
      capture?.note('dropped', capture.sentJson(from, to, { type: 'connection reset' }));
      socket.on('error', () => socket.destroy());
      socket.resetAndDestroy();
      return;
    }
    this.connections.add(
      new LinkConnection(socket, {
        outbound: this.outbound,
        back: this.back,
        targetPort: this.targetPort,
        intercept: this.intercept,
        sendDetached: (request) => this.sendDetached(request),
        onClosed: (connection) => this.connections.delete(connection),
      }),
    );
  }

  private sendDetached(request: FrameItem): void {
    const socket = connect({ port: this.targetPort(), host: '127.0.0.1' });
    this.detached.add(socket);
    const deadline = setTimeout(() => socket.destroy(), detachedTimeoutMs);
    let hasConnected = false;
    socket.on('connect', () => {
      hasConnected = true;
      this.outbound.note('arrived', request);
    });
    socket.on('data', () => socket.end());
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      if (!hasConnected) this.outbound.note('dropped', request);
      clearTimeout(deadline);
      this.detached.delete(socket);
    });
    socket.write(request.frame.bytes);
  }
}
