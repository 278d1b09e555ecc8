/**
 * The follower copies the leader's log and confirms entries once they are durable. It rejects leaders of earlier
 * epochs, and entries that would leave a gap.
 */
import { assert } from '../../harness/base/assert.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { Entry, Index, Message } from './messages.ts';
import { discardReplicated } from './courseLeader.ts';
import { appendEntries, type Replica } from './replica.ts';
import { enterEpoch, resetLeaderTimer } from './roles.ts';
import { compactJournal, restore, stateAt } from './snapshot.ts';

type Append = Extract<Message, { type: 'append' }>;
type Install = Extract<Message, { type: 'install' }>;

/** Handles a message from a leader. */
export function onLeaderMessage(replica: Replica, from: NodeId, message: Append | Install): void {
  if (message.to !== replica.self) {
    replica.out.probe('wrong-address');
    return;
  }
  if (!replica.rules.acceptsLeader(message.epoch, replica.epoch)) {
    replica.out.send(from, { type: 'fenced', epoch: replica.epoch });
    replica.out.probe('leader-fenced');
    replica.out.log(`epoch ${replica.epoch}: rejected ${from}, the leader of epoch ${message.epoch}`);
    return;
  }
  if (message.epoch > replica.epoch) enterEpoch(replica, message.epoch);
  // Only a planted bug gives an epoch two leaders. They then ignore each other.
  if (replica.role === 'leader') return;
  follow(replica, from);
  if (message.type === 'append') onAppend(replica, from, message);
  else onInstall(replica, from, message);
}

function follow(replica: Replica, leader: NodeId): void {
  replica.role = 'follower';
  replica.tally = null;
  replica.leaderHeardMs = replica.now.monotonicMs;
  if (replica.leader !== leader || replica.alive.length < 2) {
    replica.leader = leader;
    replica.alive = [leader, replica.self];
  }
  resetLeaderTimer(replica);
  discardReplicated(replica);
}

function onAppend(replica: Replica, from: NodeId, message: Append): void {
  const { log, rules, epoch } = replica;
  const { previousIndex, previousEpoch, round } = message;
  const entries = rules.newEntries(log, message);
  if (entries === null) {
    const conflictIndex = log.lastPossibleMatch(previousIndex, previousEpoch);
    const conflictEpoch = log.termAt(conflictIndex) ?? 0;
    replica.out.send(from, { type: 'mismatch', epoch, round, previousIndex, conflictIndex, conflictEpoch });
    return;
  }
  acceptEntries(replica, entries);
  const matchIndex = previousIndex + message.entries.length;
  replica.safeIndex = Math.max(replica.safeIndex, Math.min(message.safeIndex, matchIndex));
  replica.shownIndex = Math.max(replica.shownIndex, Math.min(message.shownIndex, matchIndex));
  replica.out.send(from, { type: 'confirmed', epoch, round, matchIndex });
}

/** Appends entries, overwriting the log from the first entry's index onward. */
function acceptEntries(replica: Replica, entries: readonly Entry[]): void {
  const [first] = entries;
  if (first === undefined) return;
  if (first.index <= replica.log.lastIndex) truncate(replica, first.index);
  appendEntries(replica, entries);
}

/** Deletes a previous leader's conflicting entries, and rolls back the state if any were applied. None was safe. */
function truncate(replica: Replica, from: Index): void {
  replica.log.truncateFrom(from);
  replica.out.probe('log-truncated');
  replica.out.log(`epoch ${replica.epoch}: deleted the entries from index ${from}`);
  replica.journaledShownIndex = Math.min(replica.journaledShownIndex, from - 1);
  if (replica.appliedIndex < from) return;
  restore(replica, stateAt(replica, from - 1));
  replica.out.probe('shown-entries-taken-back');
}

/** Installs a snapshot, unless the log already covers it. */
function onInstall(replica: Replica, from: NodeId, { snapshot, round }: Install): void {
  const { log, epoch } = replica;
  const { index } = snapshot;
  const isCovered = index <= log.baseIndex || log.termAt(index) === snapshot.epoch;
  if (!isCovered) {
    log.reset(index, snapshot.epoch);
    replica.snapshot = snapshot;
    restore(replica, stateAt(replica, index));
    compactJournal(replica);
    replica.out.probe('snapshot-installed');
    replica.out.log(`epoch ${epoch}: installed a snapshot at index ${index}`);
  }
  replica.safeIndex = Math.max(replica.safeIndex, index);
  replica.shownIndex = Math.max(replica.shownIndex, index);
  assert(replica.shownIndex <= log.lastIndex, 'the visible index must be within the log');
  replica.out.send(from, { type: 'confirmed', epoch, round, matchIndex: index });
}
