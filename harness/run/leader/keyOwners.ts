/**
 * Learns from clients' writes whether the nodes divide the keys among them, as shards do. Such a store has no single leader, and
 * a write to one key says nothing about the others.
 */
import type { NodeId } from '../../base/ids.ts';

/** An election just as the clients move on to a new key looks like one sign. */
const signsMin = 3;

export class KeyOwners {
  /** Nodes were seen to keep their own keys, and to refuse those of others. */
  isSharded = false;
  /** How often a node accepted a key that the previous writer had refused, since a key last changed hands. */
  private signs = 0;
  /** The node that acknowledged each key's latest write. */
  private readonly owners = new Map<string, NodeId>();
  /** The keys that `last` has refused since it became the writer. */
  private readonly refused = new Set<string>();
  private last: NodeId | undefined;

  /** Whether the node has acknowledged the latest write of some key, since the last fault. */
  hasKeys(node: NodeId): boolean {
    return this.owners.values().some((owner) => owner === node);
  }

  /** Receives the outcome of an attempt to write while no fault is active. */
  onWrite(node: NodeId, key: string, isAccepted: boolean): void {
    if (!isAccepted) {
      if (node === this.last) this.refused.add(key);
      return;
    }
    const owner = this.owners.get(key) ?? node;
    this.owners.set(key, node);
    if (owner !== node) this.signs = 0;
    else if (node !== this.last && this.refused.has(key)) this.signs++;
    this.isSharded ||= this.signs >= signsMin;
    if (node !== this.last) this.refused.clear();
    this.last = node;
  }

  /** A fault may move any key. */
  onFault(): void {
    this.owners.clear();
    this.refused.clear();
    this.last = undefined;
  }
}
