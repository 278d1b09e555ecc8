/**
 * Delta-state replication (Almeida et al. 2018, §6, algorithm 2). In every round, each node sends each peer a
 * delta-interval: the join of all deltas since the last one that the peer acknowledged.
 *
 *   A ── sync: deltas 4 to 7, joined ──▶ B
 *   A ◀── received and kept ──────────── B      A now sends only deltas after 7
 *
 * Deltas are retained until they are acknowledged, so a lost message is repeated in the next round. The whole state
 * is sent after a restart, when the interval has been discarded, and always to external programs, which never confirm
 * that they have stored a delta durably.
 *
 * An acknowledged delta is never resent, so a node acknowledges it only once it is durable. Received deltas are
 * forwarded, which routes around cut links. Unlike in the paper, delta numbers are not journaled.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Entries } from './messages.ts';
import type { Rules, Synced } from './rules.ts';
import { syncsInFlightMax, type SyncParts } from './stateSync.ts';

/** The maximum number of entries buffered for lagging peers. A peer that lacks more gets the whole state. */
const bufferedMax = 1000;

interface Peer {
  /** The number of `sync` messages in flight. The host reports the outcome of each. */
  syncsInFlight: number;
  /** The peer has all changes up to this one, and the state before them. Null if it has acknowledged nothing. */
  kept: number | null;
}

/** The deltas added by one step. */
interface Change {
  readonly at: number;
  readonly entries: Entries;
}

export class DeltaSync {
  private readonly parts: SyncParts;
  private readonly rules: Rules;
  private readonly peers: ReadonlyMap<NodeId, Peer>;
  /** The changes after `discardedThrough`, in order and without gaps. */
  private buffered: Change[] = [];
  private bufferedEntries = 0;
  private discardedThrough = 0;
  /** The number of changes in this incarnation. Responses never reach a later incarnation, so it is not persisted. */
  private changes = 0;

  constructor(parts: SyncParts, rules: Rules) {
    this.parts = parts;
    this.rules = rules;
    this.peers = new Map(parts.peers.map((peer) => [peer, { syncsInFlight: 0, kept: null }]));
  }

  status(): { readonly changes: number; readonly kept: readonly (readonly [NodeId, number])[] } {
    const kept = [...this.peers].flatMap(([node, peer]) =>
      peer.kept === null ? [] : [[node, peer.kept] as const],
    );
    return { changes: this.changes, kept };
  }

  /** Buffers the deltas of a completed step. */
  onAdded(entries: Entries): void {
    if (entries.length === 0) return;
    this.buffered.push({ at: ++this.changes, entries });
    this.bufferedEntries += entries.length;
    this.trimBuffer();
  }

  /** Starts a sync round. */
  start(): void {
    const { objects, out, dataType, size } = this.parts;
    if (objects.size === 0) return;
    const through = this.changes;
    const intervals = new Map<number | null, Entries>();
    for (const [node, peer] of this.peers) {
      if (peer.syncsInFlight >= syncsInFlightMax || peer.kept === through) continue;
      const from = peer.kept === null || peer.kept < this.discardedThrough ? null : peer.kept;
      const entries = intervals.get(from) ?? this.since(from);
      intervals.set(from, entries);
      peer.syncsInFlight += 1;
      out.send(node, { type: 'sync', dataType, entries, size, through });
      out.probe(from === null ? 'state-sent' : 'delta-sent');
    }
  }

  onSynced(from: NodeId, synced: Synced): void {
    const peer = this.peers.get(from);
    if (peer === undefined) return;
    peer.syncsInFlight = Math.max(0, peer.syncsInFlight - 1);
    peer.kept = this.rules.ackedAfter(peer.kept, synced);
    if (synced.receipt === 'none') this.parts.out.probe('sync-failed');
    this.trimBuffer();
  }

  /** The join of the deltas after `kept`, or the whole state if `kept` is null. */
  private since(kept: number | null): Entries {
    const { objects } = this.parts;
    if (kept === null) return objects.entries();
    return objects.join(this.buffered.filter(({ at }) => at > kept).map(({ entries }) => entries));
  }

  /** Discards the changes that all peers have acknowledged, and the oldest ones beyond `bufferedMax`. */
  private trimBuffer(): void {
    const kept = [...this.peers.values()].map((peer) => peer.kept ?? 0);
    const ackedByAll = Math.min(this.changes, ...kept);
    let count = 0;
    for (const { at, entries } of this.buffered) {
      if (at > ackedByAll && this.bufferedEntries <= bufferedMax) break;
      this.bufferedEntries -= entries.length;
      this.discardedThrough = at;
      count += 1;
    }
    if (count > 0) this.buffered.splice(0, count);
  }
}
