/** Finds the earliest time at which an owner may have released a lock. */
import { firstWhere } from '../../history/columns/sorted.ts';
import { appendTo } from '../graph/groups.ts';

interface Interval {
  readonly start: number;
  readonly end: number;
}

/** Releases by owner. Add them all, in invocation order, before the first query. */
export class Releases {
  private readonly of = new Map<number, Interval[]>();
  /** Per owner: releases sorted by end, with each start replaced by the minimum start from that release onward. */
  private readonly sorted = new Map<number, readonly Interval[]>();

  add(owner: number, start: number, end: number): void {
    appendTo(this.of, owner, { start, end });
  }

  /** The earliest start of a release that ends after `index`; Infinity if there is none. O(log n). */
  firstAfter(owner: number, index: number): number {
    const releases = this.sorted.get(owner) ?? this.sort(owner);
    return releases[firstWhere(releases.length, (at) => (releases[at]?.end ?? 0) > index)]?.start ?? Infinity;
  }

  private sort(owner: number): readonly Interval[] {
    const releases = [...(this.of.get(owner) ?? [])].sort((a, b) => a.end - b.end);
    for (let at = releases.length - 2; at >= 0; at--) {
      const [release, next] = [releases[at], releases[at + 1]];
      if (release && next) releases[at] = { end: release.end, start: Math.min(release.start, next.start) };
    }
    this.sorted.set(owner, releases);
    return releases;
  }
}
