/** A status has a log but no values, so a display applies the same entries to a key–value machine of its own. */
import type { NodeLook } from '../kernel/display.ts';
import { valueText } from '../kernel/notation.ts';
import { keyFields } from '../kernel/shownKeys.ts';
import { applyOnce } from '../machines/applyOnce.ts';
import type { Machine, MachineState, Operation } from '../machines/index.ts';
import { KeyValueMachine, type KeyValues } from '../machines/keyValue.ts';
import { Sessions, type SavedSessions, type Serial } from '../machines/sessions.ts';
import type { Index, LogEntry, LogView, Term } from './log.ts';

export interface Entry extends LogEntry {
  readonly command: { readonly type: string; readonly operation?: Operation; readonly serial?: Serial };
}

interface Snapshot {
  readonly index: Index;
  readonly state: MachineState;
  readonly sessions: SavedSessions;
}

interface Settings {
  readonly journal: () => readonly { readonly type: string; readonly snapshot?: Snapshot }[];
  readonly sessionLimit: number;
  readonly deduplicates: boolean;
  /** Whether the node undoes applied entries that a new leader overwrites. */
  readonly rollsBack: boolean;
}

interface Applied {
  index: Index;
  term: Term | null;
  readonly machine: Machine;
  readonly sessions: Sessions;
}

const beginning: Snapshot = { index: 0, state: [], sessions: [] };

export class AppliedValues {
  private readonly settings: Settings;
  /** Null while the values are not known. */
  private applied: Applied | null = null;

  constructor(settings: Settings) {
    this.settings = settings;
  }

  get fields(): NodeLook['fields'] {
    return keyFields((this.applied?.machine.snapshot() ?? []) as KeyValues, valueText);
  }

  update<E extends Entry>(log: LogView<E>, appliedIndex: Index): void {
    const { deduplicates, rollsBack } = this.settings;
    const isUsable = ({ index }: Applied): boolean => log.baseIndex <= index && index <= appliedIndex;
    let { applied } = this;
    if (applied === null || !isUsable(applied) || (rollsBack && log.termAt(applied.index) !== applied.term))
      applied = this.fromSnapshot();
    this.applied = isUsable(applied) ? applied : null;
    if (this.applied === null) return;
    while (applied.index < appliedIndex) {
      const { operation, serial } = log.entryAt(++applied.index)?.command ?? {};
      if (operation) applyOnce(applied, { operation, ...(deduplicates && serial && { serial }) });
    }
    applied.term = log.termAt(appliedIndex);
  }

  private fromSnapshot(): Applied {
    const { journal, sessionLimit } = this.settings;
    const { index, state, sessions } =
      journal().find(({ type }) => type === 'snapshot')?.snapshot ?? beginning;
    const machine = new KeyValueMachine(state as KeyValues);
    return { index, term: null, machine, sessions: new Sessions(sessionLimit, sessions) };
  }
}
