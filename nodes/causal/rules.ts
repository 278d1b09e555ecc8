/**
 * The protocol's decisions, each a small named function. The core makes these decisions only through the rules, so a
 * planted bug (bugs.ts) just overrides a rule.
 */
import { covers, counterOf, type Vector } from '../kernel/vector.ts';
import type { Version, Write } from './messages.ts';

export interface Rules {
  /** A write may be applied once it is the next from its origin and all its dependencies are applied. */
  isApplicable(write: Write, applied: Vector): boolean;
  /** The dependencies of a new write at node `self`: everything applied there, since the client may have read it. */
  dependenciesOf(applied: Vector, self: string): Vector;
  /** Whether this node may serve a client that has seen `session`. */
  mayServe(session: Vector, applied: Vector): boolean;
  /** The Lamport clock after applying a write with timestamp `seen`. */
  lamportAfter(lamport: number, seen: number): number;
  /** Whether a newly applied version replaces the current one. */
  wins(version: Version, current: Version): boolean;
  /** The same, for a version from a state transfer. */
  winsOfState(version: Version, current: Version): boolean;
  /** The applied vector to journal along with a state. */
  vectorToJournal(applied: Vector): Vector;
}

/**
 * The total order of writes. It extends causality, because a write's timestamp exceeds all that its node had applied.
 */
export function isLater(one: Version, other: Version): boolean {
  if (one.lamport !== other.lamport) return one.lamport > other.lamport;
  return Number(one.origin) > Number(other.origin);
}

export const correctRules: Rules = {
  isApplicable: ({ origin, sequence, dependencies }, applied) =>
    sequence === counterOf(applied, origin) + 1 && covers(applied, dependencies),
  dependenciesOf: (applied) => applied,
  mayServe: (session, applied) => covers(applied, session),
  lamportAfter: Math.max,
  wins: isLater,
  winsOfState: isLater,
  vectorToJournal: (applied) => applied,
};
