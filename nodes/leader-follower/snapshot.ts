/**
 * Snapshots bound the size of the log and the journal. A snapshot replaces all entries up to its index, which must be
 * safe. Entries that a failover may roll back stay in the log, so that the state can be rebuilt without them.
 */
import { assert } from '../../harness/base/assert.ts';
import { createMachine, type Machine } from '../machines/index.ts';
import { applyOnce } from '../machines/applyOnce.ts';
import { Sessions } from '../machines/sessions.ts';
import type { Index, JournalRecord } from './messages.ts';
import type { Replica } from './replica.ts';

/** The state after applying the entries up to `index`. */
export interface State {
  readonly index: Index;
  readonly machine: Machine;
  readonly sessions: Sessions;
}

/** Rebuilds the state at `index` from the snapshot and the log. O(keys + entries since the snapshot). */
export function stateAt({ snapshot, log, options, rules }: Replica, index: Index): State {
  const settings = { name: options.machine, isAtomic: rules.appliesAtomically };
  const machine = createMachine(settings, snapshot?.state ?? null);
  const sessions = new Sessions(options.sessionLimit, snapshot?.sessions ?? []);
  const state = { index, machine, sessions };
  for (let at = (snapshot?.index ?? 0) + 1; at <= index; at++) {
    const entry = log.entryAt(at);
    assert(entry !== undefined, 'entries after the snapshot must be in the log');
    if (entry.command.type === 'operation') applyOnce(state, entry.command);
  }
  return state;
}

/** Replaces the replica's applied state. */
export function restore(replica: Replica, { index, machine, sessions }: State): void {
  replica.machine = machine;
  replica.sessions = sessions;
  replica.appliedIndex = index;
  replica.shownIndex = index;
}

/** Takes a snapshot, and compacts the log and journal, once enough entries have become safe since the last. */
export function maybeCompact(replica: Replica): void {
  const { log, options, appliedIndex, safeIndex, snapshot } = replica;
  const index = Math.min(appliedIndex, safeIndex);
  if (index - (snapshot?.index ?? 0) < options.snapshotEntries) return;
  const epoch = log.termAt(index);
  assert(epoch !== null, 'safe entries after the last snapshot must be in the log');
  const { machine, sessions } = index === appliedIndex ? replica : stateAt(replica, index);
  replica.snapshot = {
    index,
    epoch,
    state: machine.snapshot(),
    sessions: replica.rules.snapshotSessions(sessions.snapshot()),
  };
  log.compactTo(Math.max(log.baseIndex, index - Math.floor(options.snapshotEntries / 2)));
  compactJournal(replica);
  replica.out.probe('log-compacted');
}

/** Rewrites the journal as the snapshot, the epoch, the remaining log, `shownIndex` and any /replicar writes. */
export function compactJournal(replica: Replica): void {
  const { log, rules, snapshot, role, replicated } = replica;
  const { baseIndex, baseTerm: baseEpoch, lastIndex } = log;
  const records: (JournalRecord | null)[] = [
    snapshot === null ? null : { type: 'snapshot', snapshot, baseIndex, baseEpoch },
    rules.epochRecord(replica.epoch),
    rules.entriesRecord(log.slice(baseIndex + 1, lastIndex - baseIndex), role),
    { type: 'shown', index: replica.shownIndex },
    replicated.size === 0 ? null : { type: 'replicated', values: [...replicated] },
  ];
  replica.journaledShownIndex = replica.shownIndex;
  replica.replicatedRecords = 0;
  replica.out.compact(records.filter((record) => record !== null));
}
