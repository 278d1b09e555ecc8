/** A replica's objects, the changes made to them in the current step, and their journal. */
import { EntryJournal } from '../kernel/entryJournal.ts';
import type { Outbox } from '../kernel/outbox.ts';
import type { AnyType, State } from './dataTypes.ts';
import type { CrdtProtocol, Entries, JournalRecord } from './messages.ts';
import type { Rules } from './rules.ts';

export class Objects {
  private readonly type: AnyType;
  private readonly rules: Rules;
  /** Null where the state is kept in memory only. */
  private readonly log: EntryJournal<CrdtProtocol> | null;
  private readonly states = new Map<string, State>();
  private changed = new Map<string, State>();
  /** The deltas of the current step, as produced or received. */
  private added: (readonly [key: string, delta: State])[] = [];
  private records: (readonly [key: string, state: State])[] = [];

  constructor(
    type: AnyType,
    rules: Rules,
    { isDurable, recovered, self }: { isDurable: boolean; recovered: readonly JournalRecord[]; self: number },
  ) {
    this.type = type;
    this.rules = rules;
    this.log = isDurable ? new EntryJournal(recovered) : null;
    for (const { entries } of recovered) {
      for (const [key, state] of entries) this.states.set(key, type.merge(this.stateOf(key), state));
    }
    for (const [key, state] of this.states) this.states.set(key, rules.recovered(state, self));
  }

  get size(): number {
    return this.states.size;
  }

  stateOf(key: string): State {
    return this.states.get(key) ?? this.type.bottom;
  }

  entries(): Entries {
    return [...this.states];
  }

  /** The new states of the objects changed so far in this step. */
  changes(): Entries {
    return [...this.changed];
  }

  /** The deltas behind those changes, from local operations and from peers. */
  additions(): Entries {
    return this.added;
  }

  /** O(entries) merges. */
  join(all: readonly Entries[]): Entries {
    const { bottom, merge } = this.type;
    const joined = new Map<string, State>();
    for (const [key, delta] of all.flat()) joined.set(key, merge(joined.get(key) ?? bottom, delta));
    return [...joined];
  }

  startStep(): void {
    if (this.changed.size === 0) return;
    this.changed = new Map();
    this.added = [];
  }

  /** Applies a local operation, and queues its delta for the journal. */
  take(key: string, state: State, delta: State): void {
    if (state === this.stateOf(key)) return;
    this.set(key, state, delta);
    this.records.push(...this.rules.deltasToJournal([[key, delta]]));
  }

  /** Merges states from another replica. */
  absorb(entries: Entries): void {
    for (const [key, remote] of entries) {
      const local = this.stateOf(key);
      const state = this.rules.merge(this.type, local, remote);
      if (state === local) continue;
      this.set(key, state, remote);
      this.records.push([key, state]);
    }
  }

  /** Journals the changes of this step. Occasionally compacts the journal to the whole state instead. */
  journal(out: Outbox<CrdtProtocol>): void {
    const { records } = this;
    if (records.length === 0) return;
    this.records = [];
    this.log?.append(out, records, this.size, () => this.entries());
  }

  private set(key: string, state: State, delta: State): void {
    this.states.set(key, state);
    this.changed.set(key, state);
    this.added.push([key, delta]);
  }
}
