/** The journal of a replica that logs the new state of each changed key, and is compacted to the state of all keys. */
import type { Outbox } from './outbox.ts';
import type { Protocol } from './protocol.ts';

/** The journal is compacted when it holds this many entries per key, and at least `journaledMin`. */
const journalRatioMax = 4;
const journaledMin = 200;
/** How many keys share a record of a compacted journal. */
const keysPerRecord = 500;

export class EntryJournal<P extends Protocol & { record: { readonly entries: readonly unknown[] } }> {
  private journaled: number;

  constructor(recovered: readonly P['record'][]) {
    this.journaled = recovered.reduce((sum, { entries }) => sum + entries.length, 0);
  }

  /** Appends `entries`, or replaces the journal with `all()`, the state of the replica's `keys` keys. */
  append(
    out: Outbox<P>,
    entries: P['record']['entries'],
    keys: number,
    all: () => P['record']['entries'],
  ): void {
    this.journaled += entries.length;
    if (this.journaled < Math.max(journaledMin, journalRatioMax * keys)) {
      out.persist({ entries });
      return;
    }
    const state = all();
    const records = [];
    for (let at = 0; at < state.length; at += keysPerRecord)
      records.push({ entries: state.slice(at, at + keysPerRecord) });
    out.compact(records);
    this.journaled = state.length;
    out.probe('journal-compacted');
  }
}
