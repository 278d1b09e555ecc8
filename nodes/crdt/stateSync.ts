/**
 * State-based replication (Shapiro et al. 2011, §2.2), as in the course. In every round, each node sends its whole
 * state to each peer, so the next round makes up for a lost message.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Outbox } from '../kernel/outbox.ts';
import type { CrdtProtocol } from './messages.ts';
import type { Objects } from './objects.ts';
import type { Synced } from './rules.ts';

/** Limits the syncs in flight to an unresponsive peer, because each may contain the whole state. */
export const syncsInFlightMax = 3;

export interface SyncParts {
  readonly peers: readonly NodeId[];
  readonly dataType: string;
  readonly objects: Objects;
  readonly out: Outbox<CrdtProtocol>;
  /** The number of nodes in the cluster. */
  readonly size: number;
}

export class StateSync {
  private readonly parts: SyncParts;
  /** The number of `sync` messages in flight to each peer. The host reports the outcome of each. */
  private readonly openSyncs: Map<NodeId, number>;

  constructor(parts: SyncParts) {
    this.parts = parts;
    this.openSyncs = new Map(parts.peers.map((peer) => [peer, 0]));
  }

  /** Starts a sync round. */
  start(): void {
    const { objects, dataType, size, out } = this.parts;
    if (objects.size === 0) return;
    const entries = objects.entries();
    for (const [peer, inFlight] of this.openSyncs) {
      if (inFlight >= syncsInFlightMax) continue;
      this.openSyncs.set(peer, inFlight + 1);
      out.send(peer, { type: 'sync', dataType, entries, size, through: 0 });
    }
  }

  onSynced(from: NodeId, { receipt }: Synced): void {
    const inFlight = this.openSyncs.get(from);
    if (inFlight !== undefined) this.openSyncs.set(from, Math.max(0, inFlight - 1));
    if (receipt === 'none') this.parts.out.probe('sync-failed');
  }
}
