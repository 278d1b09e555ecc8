/** The TCP proxy for one ordered pair of nodes. Node i reaches node j only through this port. */
import { connect, createServer, type Server, type Socket } from 'node:net';
import { listenOnFreePort, listenOnPort, releasePort } from '../freePort.ts';
import { closesConnections, type DirectedLink, type RuleWatcher } from './link.ts';
import type { Frame } from './frameParser.ts';
import { LinkConnection, type ConnectionContext } from './linkConnection.ts';

/** The timeout of a request that is sent on a separate connection. */
const apartMs = 5_000;

export type ProxyParts = Pick<ConnectionContext, 'there' | 'back' | 'targetPort' | 'takeApart'>;

export class LinkProxy implements RuleWatcher {
  private readonly there: DirectedLink;
  private readonly back: DirectedLink;
  private readonly targetPort: () => number;
  private readonly takeApart: (request: Frame) => string | null;
  private readonly connections = new Set<LinkConnection>();
  private readonly apart = new Set<Socket>();
  private server: Server;
  private listenPort = 0;
  /** The most recent opening or closing of the listener. These changes are serialized. */
  private settling: Promise<void> = Promise.resolve();

  constructor({ there, back, targetPort, takeApart }: ProxyParts) {
    this.there = there;
    this.back = back;
    this.targetPort = targetPort;
    this.takeApart = takeApart;
    this.server = this.createServer();
    there.watch(this);
  }

  get port(): number {
    return this.listenPort;
  }

  async open(): Promise<void> {
    this.listenPort = await listenOnFreePort(this.server);
  }

  /** `refuse` closes the port, so that the kernel refuses connections. Every other mode keeps it open. */
  onRule(): void {
    const wanted = this.there.rule.mode !== 'refuse';
    this.settling = this.settling.then(() => this.settle(wanted));
  }

  /** Resolves once the port has been opened or closed to match the rule. */
  settled(): Promise<void> {
    return this.settling;
  }

  close(): void {
    this.there.unwatch(this);
    this.server.close();
    releasePort(this.listenPort);
    for (const connection of [...this.connections]) connection.close(true);
    for (const socket of this.apart) socket.destroy();
  }

  private async settle(wanted: boolean): Promise<void> {
    if (wanted === this.server.listening) return;
    if (!wanted) {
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
    if (closesConnections(this.there.rule)) {
      this.there.traffic.reset += 1;
      socket.on('error', () => socket.destroy());
      socket.resetAndDestroy();
      return;
    }
    this.connections.add(
      new LinkConnection(socket, {
        there: this.there,
        back: this.back,
        targetPort: this.targetPort,
        takeApart: this.takeApart,
        sendApart: (request) => this.sendApart(request),
        onClosed: (connection) => this.connections.delete(connection),
      }),
    );
  }

  private sendApart(request: Buffer): void {
    const socket = connect({ port: this.targetPort(), host: '127.0.0.1' });
    this.apart.add(socket);
    const deadline = setTimeout(() => socket.destroy(), apartMs);
    socket.on('data', () => socket.end());
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      clearTimeout(deadline);
      this.apart.delete(socket);
    });
    socket.write(request);
  }
}
