/**
 * Hinted handoff (DeCandia et al. 2007, §4.6). A hint is the newest version of a key that another node may be
 * missing. A coordinator keeps one for every other replica from the time it issues a version until that replica
 * acknowledges it. A stand-in keeps one too. Delivery is idempotent, so it is harmless if a restart restores hints
 * that were already delivered.
 */
import type { NodeId } from '../kernel/ids.ts';
import type { Timestamp, Version } from './messages.ts';
import { compareTimestamps, compareVersions } from './timestamps.ts';

/** The maximum number of hints sent to a node in one batch. */
const batchMax = 64;

interface Kept {
  readonly versions: Map<string, Version>;
  /** The number of hints sent but not yet acknowledged. */
  awaited: number;
}

export class HandoffHints {
  private readonly kept = new Map<NodeId, Kept>();

  get size(): number {
    let size = 0;
    for (const { versions } of this.kept.values()) size += versions.size;
    return size;
  }

  /** Returns whether the version was added, which requires it to be newer than the existing hint. */
  add(node: NodeId, key: string, version: Version): boolean {
    const kept = this.kept.get(node) ?? { versions: new Map<string, Version>(), awaited: 0 };
    if (compareVersions(version, kept.versions.get(key) ?? null) <= 0) return false;
    this.kept.set(node, kept);
    kept.versions.set(key, version);
    return true;
  }

  /**
   * Drops the hint for `key` if `timestamp` covers it, else returns null. The result has the dropped hint's
   * timestamp, and whether the node has now acknowledged its whole batch.
   */
  drop(
    node: NodeId,
    key: string,
    timestamp: Timestamp,
  ): { readonly dropped: Timestamp; readonly isReady: boolean } | null {
    const kept = this.kept.get(node);
    const version = kept?.versions.get(key);
    if (kept === undefined || version === undefined) return null;
    if (compareTimestamps(version.timestamp, timestamp) > 0) return null;
    kept.versions.delete(key);
    const isLast = kept.awaited === 1;
    kept.awaited = Math.max(0, kept.awaited - 1);
    if (kept.versions.size === 0) this.kept.delete(node);
    return { dropped: version.timestamp, isReady: isLast };
  }

  /** The next batch of hints for a node, oldest first. */
  batch(node: NodeId): readonly (readonly [key: string, version: Version])[] {
    const kept = this.kept.get(node);
    if (kept === undefined) return [];
    const batch: (readonly [string, Version])[] = [];
    for (const entry of kept.versions) {
      if (batch.length === batchMax) break;
      batch.push(entry);
    }
    kept.awaited = batch.length;
    return batch;
  }

  get nodes(): readonly NodeId[] {
    return [...this.kept.keys()];
  }

  /** The newest hinted version of a key for any node, or null. O(nodes). */
  newestOf(key: string): Version | null {
    let found: Version | null = null;
    for (const { versions } of this.kept.values()) {
      const version = versions.get(key) ?? null;
      if (compareVersions(version, found) > 0) found = version;
    }
    return found;
  }

  entries(): readonly { readonly node: NodeId; readonly key: string; readonly version: Version }[] {
    return [...this.kept].flatMap(([node, { versions }]) =>
      [...versions].map(([key, version]) => ({ node, key, version })),
    );
  }
}
