/**
 * Hinted handoff (DeCandia et al. 2007, §4.6). A hint is the newest version of a key that another node may be
 * missing. A coordinator keeps one for every other replica from the time it issues a version until that replica
 * acknowledges it. A stand-in keeps one too. Delivery is idempotent, so it is harmless if a restart restores hints
 * that were already delivered.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Timestamp, Version } from './messages.ts';
import { compareTimestamps, compareVersions } from './timestamps.ts';

/** The maximum number of hints sent to a node in one batch. */
const batchMax = 64;

interface NodeHints {
  readonly versions: Map<string, Version>;
  /** The number of hints sent but not yet acknowledged. */
  awaited: number;
}

export class HandoffHints {
  private readonly hints = new Map<NodeId, NodeHints>();

  get size(): number {
    let size = 0;
    for (const { versions } of this.hints.values()) size += versions.size;
    return size;
  }

  /** Returns whether the version was added, which requires it to be newer than the existing hint. */
  add(node: NodeId, key: string, version: Version): boolean {
    const hints = this.hints.get(node) ?? { versions: new Map<string, Version>(), awaited: 0 };
    if (compareVersions(version, hints.versions.get(key) ?? null) <= 0) return false;
    this.hints.set(node, hints);
    hints.versions.set(key, version);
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
    const hints = this.hints.get(node);
    const version = hints?.versions.get(key);
    if (hints === undefined || version === undefined) return null;
    if (compareTimestamps(version.timestamp, timestamp) > 0) return null;
    hints.versions.delete(key);
    const isLast = hints.awaited === 1;
    hints.awaited = Math.max(0, hints.awaited - 1);
    if (hints.versions.size === 0) this.hints.delete(node);
    return { dropped: version.timestamp, isReady: isLast };
  }

  /** The next batch of hints for a node, oldest first. */
  batch(
    node: NodeId,
    isHeldBack?: (key: string) => boolean,
  ): readonly (readonly [key: string, version: Version])[] {
    const hints = this.hints.get(node);
    if (hints === undefined) return [];
    const batch: (readonly [string, Version])[] = [];
    for (const entry of hints.versions) {
      if (batch.length === batchMax) break;
      if (!isHeldBack?.(entry[0])) batch.push(entry);
    }
    hints.awaited = batch.length;
    return batch;
  }

  get nodes(): readonly NodeId[] {
    return [...this.hints.keys()];
  }

  /** The newest hinted version of a key for any node, or null. O(nodes). */
  newestOf(key: string): Version | null {
    let found: Version | null = null;
    for (const { versions } of this.hints.values()) {
      const version = versions.get(key) ?? null;
      if (compareVersions(version, found) > 0) found = version;
    }
    return found;
  }

  entries(): readonly { readonly node: NodeId; readonly key: string; readonly version: Version }[] {
    return [...this.hints].flatMap(([node, { versions }]) =>
      [...versions].map(([key, version]) => ({ node, key, version })),
    );
  }
}
