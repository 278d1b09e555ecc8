/**
 * A node's data: the latest applied version of each key, the vector of applied writes, and the Lamport clock. Writes
 * are applied one at a time in causal order, or by merging another node's whole state. Both states are causally
 * closed, so their merge is too: each key gets the latest version that either had applied.
 */
import { joined, withEntry, type Vector } from '../kernel/vector.ts';
import type { Entries, State, Version, Write } from './messages.ts';
import type { Rules } from './rules.ts';

export class Replica {
  applied: Vector = {};
  /** At least the timestamp of every applied write. */
  lamport = 0;
  private readonly versions = new Map<string, Version>();
  private readonly rules: Rules;

  constructor(rules: Rules) {
    this.rules = rules;
  }

  get keys(): number {
    return this.versions.size;
  }

  versionOf(key: string): Version | undefined {
    return this.versions.get(key);
  }

  /** Returns whether the key changed. A write that loses to a later one still counts as applied. */
  apply({ key, value, lamport, origin, sequence }: Write): boolean {
    this.applied = withEntry(this.applied, origin, sequence);
    this.lamport = this.rules.lamportAfter(this.lamport, lamport);
    return this.storeIfNewer(key, { value, lamport, origin }, 'wins');
  }

  /** Merges another node's state, and returns the keys that changed. O(keys in that state). */
  join({ applied, lamport, entries }: State): string[] {
    this.applied = joined(this.applied, applied);
    this.lamport = this.rules.lamportAfter(this.lamport, lamport);
    return entries
      .filter(([key, version]) => this.storeIfNewer(key, version, 'winsOfState'))
      .map(([key]) => key);
  }

  entries(): Entries {
    return [...this.versions];
  }

  state(): State {
    return { applied: this.applied, lamport: this.lamport, entries: this.entries() };
  }

  private storeIfNewer(key: string, version: Version, rule: 'wins' | 'winsOfState'): boolean {
    const current = this.versions.get(key);
    if (current !== undefined && !this.rules[rule](version, current)) return false;
    this.versions.set(key, version);
    return true;
  }
}
