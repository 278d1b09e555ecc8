/**
 * One replica's end of its link to a peer, over a succession of TCP connections. Faults break connections. A link that must not
 * lose messages numbers them, and after each handshake sends those again that the peer has not heard.
 */
import type { Socket } from 'node:net';
import type { ReplicaTransport } from './defineReplicas.ts';
import type { Platform } from './platform.ts';
import { readFrames, replicaPort, writeFrame, type Hello, type PeerFrame } from './wire.ts';

export interface LinkSetup {
  /** Of this replica. */
  readonly name: string;
  readonly transport: ReplicaTransport;
  readonly platform: Platform;
  readonly onConnect: () => void;
  readonly onContent: (content: unknown) => void;
}

type Message = Extract<PeerFrame, { type: 'message' }>;

const redialMs = 200;
/** Acknowledgements only free the sender's memory, so they can be rare. */
const messagesPerAck = 256;
const duplicateChance = 0.1;
const lateChance = 0.25;
/** Long enough for several operations to overtake a message, and far below `convergeSeconds`. */
const lateMsMax = 300;

export class Link {
  private readonly setup: LinkSetup;
  private readonly life: number;
  /** The connection of the last handshake, even if it has closed. */
  private socket: Socket | undefined;
  private unacknowledged: Message[] = [];
  private sent = 0;
  private heard: Hello['heard'] = { life: 0, number: 0 };

  constructor(setup: LinkSetup) {
    this.setup = setup;
    this.life = 1 + Math.floor(this.random() * 2 ** 32);
  }

  /** Keeps a connection open. Exactly one end of a link dials. */
  dial(host: string): void {
    const { platform } = this.setup;
    const socket = platform.net.connect({ host, port: replicaPort }, () => this.greet(socket));
    readFrames<PeerFrame>(socket, platform, (frame) => this.receive(frame, socket));
    socket.on('close', () => platform.global.setTimeout(() => this.dial(host), redialMs));
  }

  greet(socket: Socket): void {
    writeFrame(socket, { type: 'hello', from: this.setup.name, life: this.life, heard: this.heard });
  }

  send(content: unknown): void {
    const message: Message = { type: 'message', number: ++this.sent, content };
    // Nothing is lost without a fault, so every transport waits for its first connection.
    if (!this.setup.transport.loses || this.socket === undefined) this.unacknowledged.push(message);
    if (this.socket?.writable) writeFrame(this.socket, message);
  }

  receive(frame: PeerFrame, socket: Socket): void {
    if (frame.type === 'hello') return this.open(frame, socket);
    if (frame.type === 'ack') return this.forgetUpTo(frame.number);
    const { number, content } = frame;
    this.heard = { life: this.heard.life, number };
    if (number % messagesPerAck === 0) writeFrame(socket, { type: 'ack', number });
    this.deliver(content);
    if (this.setup.transport.duplicates && this.random() < duplicateChance) this.deliver(content);
  }

  /** Neither side reads an older connection after its greeting, so `heard` is exact and nothing is sent twice. */
  private open({ life, heard }: Hello, socket: Socket): void {
    this.socket?.destroy();
    this.socket = socket;
    if (life !== this.heard.life) this.heard = { life, number: 0 };
    if (heard.life === this.life) this.forgetUpTo(heard.number);
    for (const message of this.unacknowledged) writeFrame(socket, message);
    if (this.setup.transport.loses) this.unacknowledged = [];
    this.setup.onConnect();
  }

  private forgetUpTo(last: number): void {
    this.unacknowledged = this.unacknowledged.filter(({ number }) => number > last);
  }

  private deliver(content: unknown): void {
    const { transport, platform, onContent } = this.setup;
    if (transport.reorders && this.random() < lateChance)
      platform.global.setTimeout(() => onContent(content), this.random() * lateMsMax);
    else onContent(content);
  }

  private random(): number {
    return this.setup.platform.global.Math.random();
  }
}
