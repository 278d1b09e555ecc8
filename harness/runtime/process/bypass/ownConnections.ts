/** Notes the TCP connections that this process opens, which the socket tables attribute to nobody once they have closed. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';

/** The two ports of a connection within one machine. It is the same for both ends. */
export type PortPair = number;

export function portPair(one: number, other: number): PortPair {
  return Math.min(one, other) * 65_536 + Math.max(one, other);
}

/** Node.js publishes each socket of `net.connect` here, also those of `fetch` and of HTTP/2. */
const channel = 'net.client.socket';

export class OwnConnections {
  private readonly opened: PortPair[] = [];
  private readonly onSocket = (published: unknown): void => {
    const { socket } = published as { readonly socket: Socket };
    socket.once('connect', () => {
      const { localPort, remotePort } = socket;
      if (localPort !== undefined && remotePort !== undefined)
        this.opened.push(portPair(localPort, remotePort));
    });
  };

  constructor() {
    subscribe(channel, this.onSocket);
  }

  /** Those that were opened since the last call. */
  take(): PortPair[] {
    return this.opened.splice(0);
  }

  close(): void {
    unsubscribe(channel, this.onSocket);
  }
}
