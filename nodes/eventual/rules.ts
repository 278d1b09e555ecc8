/**
 * The protocol's decisions, each a small named function. The core makes these decisions only through the rules, so a
 * planted bug (bugs.ts) just overrides a rule.
 */
import { joined } from '../kernel/vector.ts';
import type { Clock } from './clock.ts';
import { clockOf, closedContext, merged, type Versions } from './versions.ts';

export interface Rules {
  /** Merges a peer's versions of a key with the local ones. `self` is this node's key in clocks. */
  merge(local: Versions, remote: Versions, self: string): Versions;
  /**
   * The causal context of a new write: the client's context and, with `lww`, the local clock too, because a client
   * that never sees siblings implicitly overwrites everything on the node.
   */
  contextOfWrite(client: Clock | null, local: Versions, resolve: 'lww' | 'siblings'): Clock;
  /** The versions to keep after a change. Tombstones must stay, or a peer could resurrect the deleted value. */
  keep(versions: Versions): Versions;
  /** The versions to journal. They must keep this node's entries, or a reused counter makes new writes look old. */
  journal(versions: Versions, self: string): Versions;
  /** A peer that did not respond is retried in the next round. */
  retriesPeers: boolean;
}

export const correctRules: Rules = {
  merge: merged,
  contextOfWrite: (client, local, resolve) =>
    resolve === 'lww' ? joined(clockOf(local), client ?? {}) : closedContext(client ?? {}, local),
  keep: (versions) => versions,
  journal: (versions) => versions,
  retriesPeers: true,
};
