/**
 * Log replication (§3.5). The leader sends each follower its missing entries, pipelined and batched. The follower
 * runs the consistency check and responds. A heartbeat is an AppendEntries without entries.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Entry, Index, Message } from './messages.ts';
import type { Progress } from './progress.ts';
import { appendEntries, type Leadership, type Raft } from './raft.ts';
import { sendSnapshot } from './snapshot.ts';

type AppendEntries = Extract<Message, { type: 'append-entries' }>;
type Appended = Extract<Message, { type: 'appended' }>;

/** The maximum number of entries per message. A follower that is far behind catches up in several batches. */
const batchEntriesMax = 512;
/** The maximum batch size, in UTF-16 code units of JSON. A larger entry is sent alone. */
const batchCharactersMax = 1024 * 1024;

/** How many consecutive heartbeats may be skipped. Heartbeats also retry lost messages and renew the lease. */
const skippedHeartbeatsMax = 2;

/**
 * Starts a heartbeat round. Once confirmed, the round proves that this node was still leader at this moment (§6.4).
 */
export function startRound(raft: Raft, leadership: Leadership): void {
  leadership.round++;
  leadership.openRounds.push({ round: leadership.round, sentAtMs: raft.now.monotonicMs });
}

/** Sends each follower its missing entries, as far as the window allows, and always the latest round. */
export function replicate(raft: Raft, leadership: Leadership): void {
  const { followers } = leadership;
  let contacted = 0;
  for (const [follower, progress] of followers) {
    if (raft.log.termAt(progress.next - 1) === null) {
      sendSnapshot(raft, leadership, follower, progress);
    } else {
      progress.outgoing = null;
      if (sendEntries(raft, leadership, follower, progress)) contacted++;
    }
  }
  if (contacted > 0 && contacted === followers.size) postponeHeartbeat(raft, leadership);
}

/** Postpones the heartbeat, which is needed only while followers receive no other messages (§3.4). */
function postponeHeartbeat({ options, now, out }: Raft, { heartbeatAtMs }: Leadership): void {
  const latestMs = heartbeatAtMs + (skippedHeartbeatsMax + 1) * options.heartbeatMs;
  out.setTimer('heartbeat', Math.max(0, Math.min(options.heartbeatMs, latestMs - now.monotonicMs)));
}

/** Returns whether anything was sent. */
function sendEntries(raft: Raft, leadership: Leadership, follower: NodeId, progress: Progress): boolean {
  const { log } = raft;
  let isSent = false;
  // A backlog takes several messages. Usually there is at most one.
  while (progress.next <= log.lastIndex && progress.maySendEntries) {
    const previousIndex = progress.next - 1;
    const entries = withinBatch(log.slice(progress.next, batchEntriesMax));
    progress.sent(entries.length);
    sendAppend(raft, leadership, follower, progress, previousIndex, entries);
    isSent = true;
  }
  if (progress.sentRound >= leadership.round) return isSent;
  sendAppend(raft, leadership, follower, progress, progress.next - 1, []);
  return true;
}

/** Caches the length of each entry's JSON. */
const entryLengths = new WeakMap<Entry, number>();

function charactersOf(entry: Entry): number {
  const known = entryLengths.get(entry);
  if (known !== undefined) return known;
  const characters = JSON.stringify(entry).length;
  entryLengths.set(entry, characters);
  return characters;
}

/** The longest prefix of `entries` that fits in one message, but at least one entry. */
function withinBatch(entries: readonly Entry[]): readonly Entry[] {
  if (entries.length <= 1) return entries;
  let characters = 0;
  const end = entries.findIndex((entry, at) => {
    characters += charactersOf(entry);
    return at > 0 && characters > batchCharactersMax;
  });
  return end < 0 ? entries : entries.slice(0, end);
}

/** Sends one AppendEntries. `previousIndex` must not be compacted. */
function sendAppend(
  raft: Raft,
  leadership: Leadership,
  follower: NodeId,
  progress: Progress,
  previousIndex: Index,
  entries: readonly Entry[],
): void {
  progress.sentRound = leadership.round;
  raft.out.send(follower, {
    type: 'append-entries',
    term: raft.term,
    round: leadership.round,
    previousIndex,
    previousTerm: raft.log.termAt(previousIndex) ?? 0,
    entries,
    commitIndex: raft.commitIndex,
  });
}

/** Follower: runs the consistency check and appends new entries (§3.5). The caller has already checked the term. */
export function receiveEntries(raft: Raft, from: NodeId, message: AppendEntries): void {
  const { log, rules } = raft;
  const { previousIndex, previousTerm, entries } = message;
  if (!rules.matchesPrevious(log, previousIndex, previousTerm)) {
    rejectEntries(raft, from, message);
    return;
  }
  const first = rules.firstNewEntry(log, entries);
  if (first !== null) {
    if (first.index <= log.lastIndex) {
      raft.out.log(
        `term ${raft.term}: deleted entries ${first.index} to ${log.lastIndex}, to follow ${from}`,
      );
      log.truncateFrom(first.index);
      raft.membership.truncateFrom(first.index);
      raft.out.probe('log-truncated');
    }
    appendEntries(raft, entries.slice(first.index - previousIndex - 1));
  }
  const lastNewIndex = previousIndex + entries.length;
  const commitIndex = rules.followerCommit(message.commitIndex, lastNewIndex, log.lastIndex);
  raft.commitIndex = Math.max(raft.commitIndex, commitIndex);
  const { term } = raft;
  raft.out.send(from, {
    type: 'appended',
    term,
    round: message.round,
    success: true,
    matchIndex: lastNewIndex,
  });
}

/** Rejects with a hint of where the logs may still match, so that the leader need not probe every index (§3.5). */
function rejectEntries(raft: Raft, to: NodeId, message: AppendEntries): void {
  const conflictIndex = raft.log.lastPossibleMatch(message.previousIndex, message.previousTerm);
  raft.out.send(to, {
    type: 'appended',
    term: raft.term,
    round: message.round,
    success: false,
    previousIndex: message.previousIndex,
    conflictIndex,
    conflictTerm: raft.log.termAt(conflictIndex) ?? 0,
  });
}

/** Leader: advances the follower's match index on success, or backs up its next index on rejection. */
export function onAppended(raft: Raft, progress: Progress, message: Appended): void {
  if (message.success) {
    progress.acknowledged(raft.rules.matchOfAcknowledgement(message.matchIndex, raft.log.lastIndex));
  } else {
    const possible = raft.log.lastPossibleMatch(message.conflictIndex, message.conflictTerm);
    progress.rejected(message.previousIndex, possible);
  }
}
