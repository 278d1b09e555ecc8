/** What a network of sockets consists of: processes, their connections, and the packets on its links. */
import type { NodeId } from '../../base/ids.ts';
import type { JsonObject } from '../../base/json.ts';
import { Opaque } from '../../simulator/network.ts';
import { lineOf, nameOf, type Decoder } from '../../wire/decoding.ts';
import type { Reassembly } from '../../wire/reassembly.ts';
import type { RetryDelays } from './retryDelays.ts';
import type { SocketAddress, Stream, StreamEvents } from './sockets.ts';
import type { StreamEnd } from './streamEnd.ts';

/** One incarnation of a node, or a client. */
export interface SocketOwner {
  readonly node: NodeId;
  /** Runs a step of the owner: after any pause, and never once it has ended. */
  step(run: () => void): void;
  onListen?(port: number): void;
}

export interface Binding<Handler> {
  readonly handler: Handler;
  hosts: readonly string[];
}

export interface Host extends SocketOwner {
  readonly listeners: Map<number, Binding<(stream: Stream) => StreamEvents>>;
  readonly receivers: Map<number, Binding<(bytes: Buffer, from: SocketAddress) => void>>;
  readonly streams: Set<StreamEnd>;
  readonly retries: RetryDelays;
}

export interface Connection {
  readonly from: Host;
  readonly to: NodeId;
  readonly client: StreamEnd;
  readonly server: StreamEnd;
  /** The process that accepted it. */
  acceptor: Host | undefined;
  handshakeUs: number;
  /** Set while its handshake waits for a cut to heal: the segments that have to wait with it. */
  unsent: (() => void)[] | undefined;
  /** How far its first request has come. */
  stage: 'new' | 'asked' | 'answered';
  readonly decode: Decoder | undefined;
  readonly reassembly: Reassembly | undefined;
}

/** Bytes on a link. */
export class Packet extends Opaque {
  readonly onLost: (() => void) | undefined;

  constructor(bytes: Buffer | null, decoded: JsonObject | null, onLost?: () => void) {
    super(
      bytes && { bytes: bytes.length, raw: bytes, name: () => nameOf(bytes), text: () => lineOf(bytes) },
      decoded,
    );
    this.onLost = onLost;
  }
}
