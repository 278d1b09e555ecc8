/**
 * TCP's flow control, for one direction of a connection. The simulated network has none, so without it a writer would never
 * wait. It applies only if the reader is a Linux program too: the others take everything as it arrives.
 */
import type { SocketAddress } from '../../sockets/sockets.ts';

/** Linux's largest send buffer, by default. */
const unreadBytesMax = 4 * 2 ** 20;

export class Window {
  hasReader = false;
  /** Tells the writer that it has room again. */
  onRoom: (() => void) | undefined;
  private unreadBytes = 0;
  /** As on Linux, a writer that has filled it is woken only when a third is free. */
  private isFull = false;

  get hasRoom(): boolean {
    return !this.isFull;
  }

  /** Returns how many of these bytes may be sent. */
  reserve(length: number): number {
    const room = this.hasReader ? Math.max(0, unreadBytesMax - this.unreadBytes) : Infinity;
    const count = Math.min(length, room);
    this.unreadBytes += count;
    this.isFull ||= count === room;
    return count;
  }

  consume(length: number): void {
    this.unreadBytes -= length;
    if (this.unreadBytes <= (2 / 3) * unreadBytesMax) this.reopen();
  }

  /** The reader has gone. The writer may send more, which causes a reset. */
  abandon(): void {
    this.consume(this.unreadBytes);
  }

  private reopen(): void {
    if (!this.isFull) return;
    this.isFull = false;
    this.onRoom?.();
  }
}

type Windows = Readonly<Record<'toServer' | 'toClient', Window>>;

const byClient = new WeakMap<SocketAddress, Windows>();

/** `client` is the address object of the connecting end, which both ends of a `Stream` share. */
export function windowsOf(client: SocketAddress): Windows {
  const windows = byClient.get(client) ?? { toServer: new Window(), toClient: new Window() };
  byClient.set(client, windows);
  return windows;
}
