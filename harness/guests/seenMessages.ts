/** Tells which of a node's messages repeat an earlier one, byte for byte and with the same peer. */
import type { NodeId } from '../base/ids.ts';

/** A longer message is no heartbeat. */
const bytesMax = 2048;
const countMax = 256;

export class SeenMessages {
  private readonly seen = new Set<string>();

  /** Returns whether the message is new. One that was too long or too old to remember counts as new. */
  add(peer: NodeId, bytes: Uint8Array): boolean {
    if (bytes.length > bytesMax) return true;
    const key = `${peer} ${Buffer.from(bytes).toString('latin1')}`;
    if (this.seen.has(key)) return false;
    if (this.seen.size >= countMax) this.clear();
    this.seen.add(key);
    return true;
  }

  clear(): void {
    this.seen.clear();
  }
}
