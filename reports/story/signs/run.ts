/** Signs in the run as a whole, for any kind of witness. */
import { heldDown } from '../../data/bands.ts';
import { isExplainedBySilence } from '../silence.ts';
import { observationsOf } from '../witness.ts';
import type { Case } from './case.ts';

export function hasLeader({ context: { architecture } }: Case): boolean {
  return architecture === 'raft' || architecture === 'leader-follower' || architecture === 'database';
}

export function mayHaveLeader(violation: Case): boolean {
  return hasLeader(violation) || violation.context.architecture === 'unknown';
}

export const isRaft = ({ context }: Case): boolean => context.architecture === 'raft';
export const isQuorumStore = ({ context }: Case): boolean => context.architecture === 'quorum';
export const isSingleCopy = ({ context }: Case): boolean => context.isSingleCopy;
export const readsNothing = ({ context }: Case): boolean => context.empty.isAll;
export const hasFaults = ({ context }: Case): boolean => context.bands.length > 0;
export const losesWithoutFault = ({ context }: Case): boolean => context.losesWithoutFault === true;

export function isSilent(violation: Case): boolean {
  return isExplainedBySilence(violation.witness, violation, violation.context);
}

/** Whether any fault started before the culprit ended. */
export function followsFault({ witness, context }: Case): boolean {
  const endNs = observationsOf(witness)[0]?.operation.endNs ?? Infinity;
  return context.bands.some(({ fromNs }) => fromNs < endNs);
}

/** After a faulty change of members, two majorities need not overlap, however well the nodes vote and confirm reads. */
export function followsMembershipChange({ witness, context }: Case): boolean {
  const endNs = observationsOf(witness)[0]?.operation.endNs ?? Infinity;
  return (context.membersChangedNs ?? Infinity) < endNs;
}

/** A user's own fault may have damaged the files of the node that it stopped. */
export function hasOwnCrashes({ context }: Case): boolean {
  return context.bands.some(({ fault }) => fault === heldDown);
}
