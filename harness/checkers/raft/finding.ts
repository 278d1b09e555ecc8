/** What the checks of sampled Raft states have in common. */
import type { Phrase } from '../../contract/messages/index.ts';
import type { Fact } from './facts.ts';

/** As in nodes/raft/invariants.ts. */
export const invariantNames = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'monotonic-commit',
  'one-vote-per-term',
  'durable-log',
] as const;
/** Only what a node reports having done can show these (actionCheck.ts). */
export const actionInvariantNames = ['elected-by-majority', 'monotonic-apply'] as const;
export type InvariantName = (typeof invariantNames | typeof actionInvariantNames)[number];

export interface Finding {
  readonly kind: InvariantName;
  /** The last one completes the violation. */
  readonly facts: readonly Fact[];
  readonly explanation: Phrase;
}

export interface Check {
  /** Facts arrive in order of time. `stored` and `settled` are those of the node's `NodeFacts`. */
  add(fact: Fact, stored: Fact | undefined, settled: Fact | undefined): void;
  /** The invariants that the facts could have broken. */
  readonly checked: ReadonlySet<InvariantName>;
  /** Call it when the run has ended. */
  findings(): readonly Finding[];
}

/** The first violation is all that is reported, but some findings may turn out to be unproven. */
export class Findings {
  readonly all: Finding[] = [];

  add(kind: InvariantName, facts: readonly Fact[], explanation: Phrase): void {
    if (this.all.length < 100) this.all.push({ kind, facts, explanation });
  }
}
