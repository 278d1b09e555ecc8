/** Signs in a request that did not end as a directed test expected. */
import { isCrashSymptom } from '../../../harness/contract/operationError.ts';
import { activeIn } from '../../data/bands.ts';
import { readNames } from '../observations.ts';
import { hits } from '../relevantFault.ts';
import type { WrongOutcome } from '../witness.ts';
import type { Case } from './case.ts';
import { hasLeader } from './run.ts';

export type Outcome = Case<WrongOutcome>;

export const isUnrepaired = ({ witness }: Outcome): boolean => witness.expected === 'repair';
export const wasNotRejected = ({ witness }: Outcome): boolean => witness.expected === 'rejection';

export function hasFailed({ witness }: Outcome): boolean {
  return witness.expected === 'success' && witness.seconds === undefined;
}

export function isRead({ witness: { request } }: Outcome): boolean {
  return readNames.includes(request.operation.operation.invocation.f);
}

export function showsCrash({ witness: { request } }: Outcome): boolean {
  return isCrashSymptom(request.operation.operation.completion?.error);
}

export function overlapsFault({ witness: { request }, context }: Outcome): boolean {
  return activeIn(context.bands, request.operation.startNs, request.operation.endNs).length > 0;
}

/** After a fault at the leader, the nodes may have failed to agree on a new one. */
export function mayLackLeader(violation: Outcome): boolean {
  const { bands } = violation.context;
  return hasLeader(violation) && bands.some((band) => band.leader === undefined || hits(band, band.leader));
}
