/**
 * Supports leaders that implement only the course protocol (POST /replicar), which has no epochs or log indexes.
 * Their writes are stored durably outside the log and overlaid on its state. They are discarded as soon as a leader
 * with an epoch appears, so they cannot bypass fencing.
 */
import type { RequestId } from '../../harness/base/ids.ts';
import type { KeyValues } from '../machines/keyValue.ts';
import type { Replica } from './replica.ts';
import { compactJournal, restore, stateAt } from './snapshot.ts';

export function onReplicate(replica: Replica, id: RequestId, values: KeyValues): void {
  const { out, options } = replica;
  if (replica.role === 'leader') {
    out.reply(id, { type: 'leads-itself' });
    return;
  }
  addReplicated(replica, values);
  replica.replicatedRecords++;
  if (replica.replicatedRecords < options.snapshotEntries) out.persist({ type: 'replicated', values });
  else compactJournal(replica);
  out.reply(id, { type: 'replicated' });
}

/** Records the latest value of each key, and applies it immediately. */
export function addReplicated(replica: Replica, values: KeyValues): void {
  replica.replicated = new Map([...replica.replicated, ...values]);
  for (const [key, value] of values) replica.machine.apply({ type: 'put', key, value });
}

/** Discards the /replicar writes. Called before following or becoming a leader with an epoch, and on failover. */
export function discardReplicated(replica: Replica): void {
  if (replica.replicated.size === 0) return;
  replica.replicated = new Map();
  replica.out.persist({ type: 'replicated-no-more' });
  replica.out.probe('replicated-forgotten');
  restore(replica, stateAt(replica, replica.appliedIndex));
}
