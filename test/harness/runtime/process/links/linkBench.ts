/** An in-process mesh of two toy nodes: raw clients at one end, a recording server at the other. */
import { connect, createServer, type Server, type Socket } from 'node:net';
import { nodeId } from '../../../../../harness/base/ids.ts';
import type { CaptureWriter } from '../../../../../harness/runtime/process/capture/captureFile.ts';
import { listenOnFreePort } from '../../../../../harness/runtime/process/freePort.ts';
import type { LinkTraffic } from '../../../../../harness/runtime/process/links/link.ts';
import { requestParser } from '../../../../../harness/wire/frameParser.ts';
import { Mesh } from '../../../../../harness/runtime/process/links/mesh.ts';
import type { NetworkLatency } from '../../../../../harness/contract/latency.ts';
import { openLink, type LinkRule } from '../../../../../harness/contract/runtime.ts';

export const a = nodeId(1);
export const b = nodeId(2);

/** A server that records each request and echoes its body. */
export class RecordingServer {
  readonly requests: string[] = [];
  readonly sockets = new Set<Socket>();
  readonly server: Server;
  connections = 0;

  constructor(respond: (body: string, socket: Socket) => string | null = (body) => httpResponse(body)) {
    this.server = createServer({ allowHalfOpen: true }, (socket) => {
      this.connections += 1;
      this.sockets.add(socket);
      socket.on('close', () => this.sockets.delete(socket));
      socket.on('error', () => undefined);
      socket.on('end', () => socket.end());
      const parser = requestParser();
      socket.on('data', (chunk: Buffer) => {
        for (const { bytes } of parser.push(chunk)) {
          const text = bytes.toString();
          const body = text.slice(text.indexOf('\r\n\r\n') + 4);
          this.requests.push(body);
          const response = respond(body, socket);
          if (response !== null) socket.write(response);
        }
      });
    });
  }

  close(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }
}

/** A client that sends raw requests and records what it receives. */
export class RawClient {
  received = '';
  /** `open`, `end` for an orderly end, or the code of the error. */
  state = 'open';
  readonly socket: Socket;

  constructor(port: number) {
    this.socket = connect({ port, host: '127.0.0.1', noDelay: true });
    this.socket.on('data', (chunk: Buffer) => (this.received += chunk.toString()));
    this.socket.on('error', (error: NodeJS.ErrnoException) => (this.state = error.code ?? error.message));
    this.socket.on('end', () => (this.state = 'end'));
  }

  post(body: string, path?: string): void {
    this.socket.write(httpRequest(body, path));
  }

  /** The bodies of the responses so far. */
  answers(): string[] {
    return this.received.split(/HTTP\/1\.1 200 OK\r\nContent-Length: \d+\r\n\r\n/).slice(1);
  }
}

export function httpRequest(body: string, path = '/p'): string {
  return `POST ${path} HTTP/1.1\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
}

export function httpResponse(body: string): string {
  return `HTTP/1.1 200 OK\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
}

/** Two nodes: `b` is a recording server, and the clients act as `a`. */
export class LinkBench {
  readonly mesh: Mesh;
  readonly server: RecordingServer;
  private readonly clients: RawClient[] = [];
  /** The port of the link from `a` to `b`. */
  port = 0;

  constructor(
    server = new RecordingServer(),
    latency: NetworkLatency | null = null,
    capture?: CaptureWriter,
  ) {
    this.server = server;
    this.mesh = new Mesh('bench', latency, capture);
  }

  async open(): Promise<this> {
    const port = await listenOnFreePort(this.server.server);
    const links = await this.mesh.add([a, b]);
    this.mesh.setPort(b, port);
    for (const node of [a, b]) await this.mesh.setState(node, 'listening');
    this.port = links.find(({ from }) => from === a)?.port ?? 0;
    return this;
  }

  client(): RawClient {
    const client = new RawClient(this.port);
    this.clients.push(client);
    return client;
  }

  /** Sets the rule of the link from `from` to the other node. */
  rule(from: typeof a, rule: Partial<LinkRule>): Promise<void> {
    return this.mesh.set([{ from, to: from === a ? b : a, rule: { ...openLink, ...rule } }]);
  }

  traffic(from: typeof a): LinkTraffic {
    const found = this.mesh.traffic().find((traffic) => traffic.from === from);
    if (found === undefined) throw new Error(`no link from ${from}`);
    return found;
  }

  close(): void {
    for (const { socket } of this.clients) socket.destroy();
    this.mesh.close();
    this.server.close();
  }
}

/** Long enough to show that something does not happen; nothing depends on it being exact. */
export const pause = (ms = 40): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
