/**
 * Anti-entropy (Demers et al. 1987). In every interval, each node pushes to each peer the versions that it may lack.
 *
 *   sync=full     A ── sync: the whole state ───────────────────────▶ B
 *   sync=digest   A ── digest: a hash of each bucket of keys ───────▶ B
 *                 A ◀── summary: B's keys in differing buckets ────── B
 *                 A ── sync: keys that differ or changed since ─────▶ B
 *
 * A `sync` is one message, merged in one step, and contains everything that B lacked when it responded. So a node's
 * state is always causally closed: if it has a write, it also has every write of any key that the writer had seen, or
 * a version that replaced it.
 */
import { hashOf, hexOf } from '../kernel/hash.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { Outbox } from '../kernel/outbox.ts';
import type { Entries, EventualProtocol, Message } from './messages.ts';
import type { EventualOptions } from './options.ts';
import type { Rules } from './rules.ts';
import type { Store } from './store.ts';

type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

interface Peer {
  /** The number of `sync` messages in flight. The host reports the outcome of each. */
  syncsInFlight: number;
  hasFailed: boolean;
  /** For each recent digest sent, by root hash: the store's change count at that time. Oldest first. */
  readonly offers: Map<string, number>;
}

/** Limits the syncs in flight to an unresponsive peer, because each may contain the whole state. */
const syncsInFlightMax = 3;
/** How many digests to remember, since a response may take several intervals. Identical digests share an entry. */
const digestsMax = 8;

export interface AntiEntropyParts {
  readonly peers: readonly NodeId[];
  readonly options: EventualOptions;
  readonly rules: Rules;
  readonly store: Store;
  readonly out: Outbox<EventualProtocol>;
}

export class AntiEntropy {
  private readonly parts: AntiEntropyParts;
  private readonly peers: ReadonlyMap<NodeId, Peer>;

  constructor(parts: AntiEntropyParts) {
    this.parts = parts;
    this.peers = new Map(
      parts.peers.map((node) => [
        node,
        { syncsInFlight: 0, hasFailed: false, offers: new Map<string, number>() },
      ]),
    );
  }

  /** Starts an anti-entropy round. */
  start(): void {
    const { store, options, rules } = this.parts;
    if (store.size === 0) return;
    const allEntries = options.sync === 'full' ? store.entries() : [];
    const buckets = options.sync === 'digest' ? store.bucketHashes() : [];
    for (const [node, peer] of this.peers) {
      if (peer.syncsInFlight >= syncsInFlightMax || (peer.hasFailed && !rules.retriesPeers)) continue;
      if (options.sync === 'full') this.push(node, peer, allEntries);
      else this.sendDigest(node, peer, buckets);
    }
  }

  /** Responds with the key hashes of the buckets that differ, if any. */
  onDigest(from: NodeId, { root, buckets }: MessageOf<'digest'>): void {
    const { store, out } = this.parts;
    const differing = store.bucketHashes().flatMap((hash, at) => (hash === buckets[at] ? [] : [at]));
    if (differing.length === 0) return;
    out.send(from, { type: 'summary', root, buckets: differing, hashes: store.hashesIn(differing) });
  }

  /** Sends the keys that differ, and those changed since the digest. The peer already has all other keys. */
  onSummary(from: NodeId, { root, buckets, hashes }: MessageOf<'summary'>): void {
    const { store, out } = this.parts;
    const peer = this.peers.get(from);
    const changes = peer?.offers.get(root);
    if (peer === undefined || changes === undefined || peer.syncsInFlight >= syncsInFlightMax) return;
    const theirs = new Map(hashes);
    const isCompared = new Set(buckets);
    const missing = store.entries(
      (key) =>
        store.hasChangedSince(key, changes) ||
        (isCompared.has(store.bucketOf(key)) && theirs.get(key) !== store.hashOfKey(key)),
    );
    if (missing.length === 0) return;
    out.probe('differences-sent');
    this.push(from, peer, missing);
  }

  onSynced(from: NodeId, { taken }: MessageOf<'synced'>): void {
    const peer = this.peers.get(from);
    if (peer === undefined) return;
    peer.syncsInFlight--;
    peer.hasFailed = !taken;
    if (!taken) this.parts.out.probe('sync-failed');
  }

  private push(to: NodeId, peer: Peer, entries: Entries): void {
    peer.syncsInFlight++;
    this.parts.out.send(to, { type: 'sync', entries });
  }

  private sendDigest(to: NodeId, peer: Peer, buckets: readonly string[]): void {
    const root = hexOf(hashOf(buckets.join()));
    peer.offers.delete(root);
    peer.offers.set(root, this.parts.store.changes);
    const [oldest] = peer.offers.keys();
    if (oldest !== undefined && peer.offers.size > digestsMax) peer.offers.delete(oldest);
    this.parts.out.send(to, { type: 'digest', root, buckets });
  }
}
