/**
 * Log compaction (§5.1) and chunked InstallSnapshot (Figure 5.3). A snapshot replaces all entries up to its index.
 * The log retains the last `snapshotEntries / 2` of them, so that a slightly lagging follower needs no snapshot.
 */
import { assert } from '../../harness/base/assert.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import { createMachine } from '../machines/index.ts';
import { Sessions } from '../machines/sessions.ts';
import { Membership } from './membership.ts';
import type { JournalRecord, Message, Snapshot } from './messages.ts';
import type { Progress } from './progress.ts';
import type { Leadership, Raft } from './raft.ts';

type InstallSnapshot = Extract<Message, { type: 'install-snapshot' }>;
type SnapshotReceived = Extract<Message, { type: 'snapshot-received' }>;

/**
 * Takes a snapshot, and compacts the log and journal, once enough entries have been applied since the last (§5.1).
 */
export function maybeCompact(raft: Raft): void {
  const { log, options, appliedIndex } = raft;
  if (appliedIndex - (raft.snapshot?.index ?? 0) < options.snapshotEntries) return;
  const term = log.termAt(appliedIndex);
  assert(term !== null, 'entries applied after the last snapshot must be in the log');
  raft.snapshot = {
    index: appliedIndex,
    term,
    members: raft.membership.membersAt(appliedIndex),
    state: raft.machine.snapshot(),
    sessions: raft.rules.snapshotSessions(raft.sessions.snapshot()),
  };
  log.compactTo(Math.max(log.baseIndex, appliedIndex - Math.floor(options.snapshotEntries / 2)));
  compactJournal(raft, raft.snapshot);
  raft.out.probe('log-compacted');
  raft.out.log(`term ${raft.term}: took a snapshot at index ${appliedIndex}`);
}

/** Rewrites the journal as the snapshot, the hard state, the remaining log and the commit index. */
function compactJournal(raft: Raft, snapshot: Snapshot): void {
  const { log, rules } = raft;
  const { baseIndex, baseTerm, lastIndex } = log;
  const records: (JournalRecord | null)[] = [
    { type: 'snapshot', snapshot, baseIndex, baseTerm },
    rules.hardStateRecord(raft.term, raft.votedFor),
    { type: 'entries', entries: log.slice(baseIndex + 1, lastIndex - baseIndex) },
    { type: 'commit', index: raft.commitIndex },
  ];
  raft.journaledCommitIndex = raft.commitIndex;
  raft.out.compact(records.filter((record) => record !== null));
}

/** Sends the next chunk, resends a chunk that appears lost, and sends a heartbeat for each round. */
export function sendSnapshot(raft: Raft, leadership: Leadership, follower: NodeId, progress: Progress): void {
  const { snapshot, now, options } = raft;
  assert(snapshot !== null, 'compacted entries must be covered by a snapshot');
  const { index: lastIndex, term: lastTerm } = snapshot;
  progress.outgoing ??= { lastIndex, lastTerm, text: JSON.stringify(snapshot), offset: 0, sentAtMs: null };
  const { outgoing } = progress;
  const isWaiting =
    outgoing.sentAtMs !== null && now.monotonicMs - outgoing.sentAtMs < options.electionTimeoutMs / 2;
  if (isWaiting && progress.sentRound === leadership.round) return;
  progress.sentRound = leadership.round;
  // While a chunk is in flight, a heartbeat carries an empty chunk instead of a duplicate.
  const chunk = isWaiting
    ? ''
    : outgoing.text.slice(outgoing.offset, outgoing.offset + options.snapshotChunkBytes);
  if (!isWaiting) outgoing.sentAtMs = now.monotonicMs;
  raft.out.send(follower, {
    type: 'install-snapshot',
    term: raft.term,
    round: leadership.round,
    lastIndex: outgoing.lastIndex,
    lastTerm: outgoing.lastTerm,
    offset: outgoing.offset,
    chunk,
    done: !isWaiting && outgoing.offset + chunk.length === outgoing.text.length,
  });
}

/** Leader: continues with the next chunk, or with entries once the follower has installed the snapshot. */
export function onSnapshotReceived(progress: Progress, message: SnapshotReceived): void {
  const { outgoing } = progress;
  if (outgoing === null || outgoing.lastIndex !== message.lastIndex) return;
  if (message.installed) {
    progress.installed(message.lastIndex);
    return;
  }
  // The follower still expects the chunk that is in flight.
  if (message.offset === outgoing.offset) return;
  outgoing.offset = Math.min(message.offset, outgoing.text.length);
  outgoing.sentAtMs = null;
}

/** Follower: collects chunks in order, and installs the snapshot after the last. The caller has checked the term. */
export function onInstallSnapshot(raft: Raft, from: NodeId, message: InstallSnapshot): void {
  const { lastIndex, lastTerm } = message;
  const isNeeded = raft.rules.installsSnapshot(lastIndex, raft.commitIndex);
  let installed = !isNeeded;
  if (isNeeded) {
    const { incoming } = raft;
    const isSame =
      incoming?.from === from && incoming.lastIndex === lastIndex && incoming.lastTerm === lastTerm;
    if (!isSame) raft.incoming = { from, lastIndex, lastTerm, text: '' };
    installed = receiveChunk(raft, message);
  }
  raft.out.send(from, {
    type: 'snapshot-received',
    term: raft.term,
    round: message.round,
    lastIndex,
    offset: raft.incoming?.text.length ?? 0,
    installed,
  });
}

/** Appends a chunk if it has the expected offset. Returns true if the snapshot is now complete and installed. */
function receiveChunk(raft: Raft, message: InstallSnapshot): boolean {
  const { incoming } = raft;
  assert(incoming !== null, 'a chunk must belong to an incoming snapshot');
  if (message.offset !== incoming.text.length) return false;
  incoming.text += message.chunk;
  if (!message.done) return false;
  install(raft, JSON.parse(incoming.text) as Snapshot);
  raft.incoming = null;
  return true;
}

/** Replaces this node's state with a snapshot. Later entries are retained if the log matches at its index (§5.1). */
function install(raft: Raft, snapshot: Snapshot): void {
  const { log } = raft;
  const { index, term } = snapshot;
  const kept = log.termAt(index) === term ? log.slice(index + 1, log.lastIndex - index) : [];
  log.reset(index, term);
  log.append(kept);
  restoreSnapshot(raft, snapshot);
  raft.membership.append(kept);
  compactJournal(raft, snapshot);
  raft.out.probe('snapshot-installed');
  raft.out.log(`term ${raft.term}: installed a snapshot at index ${index}`);
}

/** Restores the state machine, sessions, configuration and commit index. The caller updates the log. */
export function restoreSnapshot(raft: Raft, snapshot: Snapshot): void {
  raft.snapshot = snapshot;
  raft.membership = new Membership(snapshot.members, snapshot.index);
  const { rules, options } = raft;
  raft.machine = createMachine({ name: options.machine, isAtomic: rules.appliesAtomically }, snapshot.state);
  raft.sessions = new Sessions(raft.options.sessionLimit, snapshot.sessions);
  raft.commitIndex = snapshot.index;
  raft.appliedIndex = snapshot.index;
}
