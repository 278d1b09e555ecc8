/** The TCP proxy for one ordered pair of nodes. Node i reaches node j only through this port. */
import { connect, createServer, type Server, type Socket, type TcpNetConnectOpts } from 'node:net';
import { refusesConnections } from '../../../contract/runtime.ts';
import { listenOnFreePort, listenOnPort, releasePort } from '../freePort.ts';
import { hidesPeer, type DirectedLink, type RuleWatcher } from './link.ts';
import { LinkConnection, type ConnectionContext } from './linkConnection.ts';
import type { FrameItem } from './messageStream.ts';
import type { Route } from './route.ts';

/** The timeout of a request that is sent on a separate connection. */
const detachedTimeoutMs = 5_000;

export interface ProxyParts extends Pick<ConnectionContext, 'outbound' | 'back' | 'intercept'> {
  readonly route: Route;
  /** Whether the target may be listening. Call `update` when that changes. */
  readonly isTargetUp: () => boolean;
  /** Called for each connection, before anything on it is delivered. */
  readonly onDialled: () => void;
}

export class LinkProxy implements RuleWatcher {
  private readonly parts: ProxyParts;
  private readonly outbound: DirectedLink;
  private readonly connections = new Set<LinkConnection>();
  private readonly detached = new Set<Socket>();
  private server: Server;
  private listenPort = 0;
  private isClosed = false;
  /** The most recent opening or closing of the listener. These changes are serialized. */
  private settling: Promise<void> = Promise.resolve();

  constructor(parts: ProxyParts) {
    this.parts = parts;
    this.outbound = parts.outbound;
    this.server = this.createServer();
  }

  get port(): number {
    return this.listenPort;
  }

  async open(): Promise<void> {
    this.listenPort = await listenOnFreePort(this.server, this.parts.route.host);
    this.outbound.watch(this);
    this.parts.back.watch(this);
    await this.update();
  }

  onRule(): void {
    void this.update();
  }

  /** Opens or closes the port, so that the kernel refuses connections whenever the network would. */
  update(): Promise<void> {
    return (this.settling = this.settling.then(() => this.settle()));
  }

  close(): void {
    this.isClosed = true;
    this.outbound.unwatch(this);
    this.parts.back.unwatch(this);
    this.server.close();
    releasePort(this.listenPort);
    for (const connection of [...this.connections]) connection.close(false);
    for (const socket of this.detached) socket.destroy();
  }

  private async settle(): Promise<void> {
    const { outbound, back, isTargetUp, route } = this.parts;
    const shouldListen =
      !refusesConnections(outbound.rule) && (isTargetUp() || hidesPeer(outbound.rule, back.rule));
    if (this.isClosed || shouldListen === this.server.listening) return;
    if (!shouldListen) {
      this.server.close();
      return;
    }
    this.server = this.createServer();
    await listenOnPort(this.server, this.listenPort, route.host);
    if (this.isClosed) this.server.close();
  }

  private createServer(): Server {
    return createServer({ allowHalfOpen: true, noDelay: true }, (socket) => this.accept(socket));
  }

  private accept(socket: Socket): void {
    const { outbound, back, intercept, route, onDialled } = this.parts;
    const target = route.targetOf(socket);
    onDialled();
    this.connections.add(
      new LinkConnection(socket, {
        ...{ outbound, back, intercept, target },
        connectsAtOnce: route.connectsAtOnce,
        sendDetached: (request) => this.sendDetached(request, target()),
        onClosed: (connection) => this.connections.delete(connection),
      }),
    );
  }

  private sendDetached(request: FrameItem, target: TcpNetConnectOpts): void {
    const socket = connect(target);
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
