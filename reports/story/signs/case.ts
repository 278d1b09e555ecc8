/** What the table in ../causes.ts is made of: signs, each of which holds or not for a violation. */
import type { NodeState } from '../../../harness/contract/trace.ts';
import type { Finding } from '../../messages/finding.ts';
import type { RunContext } from '../context.ts';
import type { Proof } from '../findWitness.ts';
import type { Loss, Witness } from '../witness.ts';

/** Everything that was recorded about one violation. */
export interface Case<Kind extends Witness = Witness> extends Proof, Finding {
  readonly witness: Kind;
  readonly loss: Loss | undefined;
  readonly context: RunContext;
  /** Sorted by time. Like the messages, they are consulted only for a run's first violation. */
  readonly states?: readonly NodeState[] | undefined;
}

export type Sign<Of> = (violation: Of) => boolean;

export function anyOf<Of>(...signs: readonly Sign<Of>[]): Sign<Of> {
  return (violation) => signs.some((holds) => holds(violation));
}

export function allOf<Of>(...signs: readonly Sign<Of>[]): Sign<Of> {
  return (violation) => signs.every((holds) => holds(violation));
}

/** The sign as the history alone shows it, so that it is the same however much else was recorded. */
export function inHistory<Of extends Case>(sign: Sign<Of>): Sign<Of> {
  return ({ anomaly, offending, ofKey, witness, loss, context }) =>
    sign({ anomaly, offending, ofKey, witness, loss, context } as Of);
}
