/**
 * The protocol's decisions, each a small named function. The core makes these decisions only through the rules, so a
 * planted bug (bugs.ts) just overrides a few rules.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Log } from '../log/log.ts';
import type { SavedSessions } from '../machines/sessions.ts';
import type { Copies } from './confirmations.ts';
import type { Entry, Epoch, Index, JournalRecord, LogEnd, Role } from './messages.ts';

/** The entries of an `append`, and the position that precedes them. */
export interface AppendBatch {
  readonly previousIndex: Index;
  readonly previousEpoch: Epoch;
  readonly entries: readonly Entry[];
}

export interface Rules {
  /** The record to persist before sending any message in an epoch. Null persists nothing. */
  epochRecord(epoch: Epoch): JournalRecord | null;
  /** Entries are durable before they are confirmed. */
  entriesRecord(entries: readonly Entry[], role: Role): JournalRecord | null;

  /** Fencing: leaders of earlier epochs are rejected. */
  acceptsLeader(leaderEpoch: Epoch, epoch: Epoch): boolean;
  /** Fencing: every leader gets a new epoch. */
  nextEpoch(epoch: Epoch): Epoch;
  /** A node promises each epoch at most once. */
  mayPromise(requested: Epoch, epoch: Epoch): boolean;
  /** An epoch starts only once. A node with entries from it has already been its leader or a follower. */
  mayStart(epoch: Epoch, lastEpoch: Epoch): boolean;
  /** The node with the most up-to-date log among the promises. It has every entry that a majority confirmed. */
  mostAdvanced(ends: ReadonlyMap<NodeId, LogEnd>, self: NodeId): NodeId;

  /** The entries of `sent` that a follower must append, or null if its log does not match the preceding entry. */
  newEntries(log: Log<Entry>, sent: AppendBatch): readonly Entry[] | null;

  /** The log positions to count: the leader's, and one per follower. */
  copiesThatCount(own: Index, matches: readonly Index[]): Index[];
  /** Copies are counted only for entries of the leader's own epoch. Earlier entries are confirmed indirectly. */
  countsCopies(entryEpoch: Epoch | null, epoch: Epoch): boolean;
  /** The replication thresholds. */
  copies(copies: Copies): Copies;

  /** With failover, a leader confirms its leadership before serving a read. */
  confirmsReads: boolean;
  /** A follower gets a read index from the leader before serving a read (`proxyReads=follower`). */
  followersNeedReadIndex: boolean;

  /** An operation is applied atomically (machine=sql). */
  appliesAtomically: boolean;

  /** Snapshots include the client sessions. */
  snapshotSessions(sessions: SavedSessions): SavedSessions;
}

/** Whether `log` is at least as up to date as `other`. */
export function isUpToDate(log: LogEnd, other: LogEnd): boolean {
  return (
    log.lastEpoch > other.lastEpoch || (log.lastEpoch === other.lastEpoch && log.lastIndex >= other.lastIndex)
  );
}

function mostAdvanced(ends: ReadonlyMap<NodeId, LogEnd>, self: NodeId): NodeId {
  let best = self;
  for (const [node, end] of ends) {
    const bestEnd = ends.get(best);
    // Ties go to the node that started the failover, which saves a message.
    if (bestEnd === undefined || !isUpToDate(bestEnd, end)) best = node;
  }
  return best;
}

/** The entries from the first missing or conflicting one onward. Compacted entries are safe, so they always match. */
function newEntries(
  log: Log<Entry>,
  { previousIndex, previousEpoch, entries }: AppendBatch,
): readonly Entry[] | null {
  if (previousIndex >= log.baseIndex && log.termAt(previousIndex) !== previousEpoch) return null;
  const at = entries.findIndex(({ index, epoch }) => index > log.baseIndex && log.termAt(index) !== epoch);
  return at < 0 ? [] : entries.slice(at);
}

export const correctRules: Rules = {
  epochRecord: (epoch) => ({ type: 'epoch', epoch }),
  entriesRecord: (entries) => ({ type: 'entries', entries }),

  acceptsLeader: (leaderEpoch, epoch) => leaderEpoch >= epoch,
  nextEpoch: (epoch) => epoch + 1,
  mayPromise: (requested, epoch) => requested > epoch,
  mayStart: (epoch, lastEpoch) => epoch > lastEpoch,
  mostAdvanced,

  newEntries,

  copiesThatCount: (own, matches) => [own, ...matches],
  countsCopies: (entryEpoch, epoch) => entryEpoch === epoch,
  copies: (copies) => copies,

  confirmsReads: true,
  followersNeedReadIndex: true,

  appliesAtomically: true,

  snapshotSessions: (sessions) => sessions,
};
