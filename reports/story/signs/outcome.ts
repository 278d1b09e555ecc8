/** Signs in a request that did not end as a directed test expected. */
import { hasStatus, isCrashSymptom } from '../../../harness/contract/operationError.ts';
import { sameValue } from '../../../harness/specs/describe.ts';
import { activeIn, heldUntilNs } from '../../data/bands.ts';
import { isBefore, isolationOf, observationOf, readNames } from '../observations.ts';
import { lastWriteBefore } from '../registers.ts';
import { hits } from '../relevantFault.ts';
import type { WrongOutcome } from '../witness.ts';
import type { Case } from './case.ts';

export type Outcome = Case<WrongOutcome>;

export const isUnrepaired = ({ witness }: Outcome): boolean => witness.expected === 'repair';
export const wasNotRejected = ({ witness }: Outcome): boolean => witness.expected === 'rejection';

export const wasNeverResent = ({ isNeverResent }: Outcome): boolean => isNeverResent === true;

/** Whether no fault before the read touched its node or the writer. A proxy hides both, and an erased node stands for its peer. */
export function wasUndisturbed(violation: Outcome): boolean {
  const { request, update, isErased } = violation.witness;
  if (isErased || passedProxy(violation)) return false;
  const earlier = violation.context.bands.filter(({ fromNs }) => fromNs < request.operation.endNs);
  return !earlier.some((band) => hits(band, request.node) || hits(band, update?.node));
}

/** Whether the writer was cut off before the nodes that missed its write returned, and stayed so until the request. */
export function writerCouldNotResend({ witness: { request }, ofKey, context: { bands } }: Outcome): boolean {
  const write = lastWriteBefore(request, ofKey);
  if (write === undefined) return false;
  const { startNs, endNs } = write.operation;
  const returnedNs = Math.min(...activeIn(bands, startNs, endNs).map(({ toNs }) => toNs));
  return bands.some(
    (band) =>
      band.cutOff.includes(write.node ?? '') &&
      band.fromNs <= returnedNs &&
      heldUntilNs(band) >= request.operation.startNs,
  );
}

/** Whether a read at another node than the writer had returned the value that the request lacks. */
export function wasReadSince({ witness: { request }, ofKey }: Outcome): boolean {
  const write = lastWriteBefore(request, ofKey);
  if (write === undefined) return false;
  return ofKey
    .filter(
      (each) => each.outcome === 'ok' && isBefore(write.operation, each) && isBefore(each, request.operation),
    )
    .map(observationOf)
    .some(({ node, value }) => node !== write.node && sameValue(value, write.value));
}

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

/** Whether every fault during the request, if any, only froze one node. Any other reason to reject it is not about a majority. */
export function hadMajority({ witness: { request }, context }: Outcome): boolean {
  const active = activeIn(context.bands, request.operation.startNs, request.operation.endNs);
  return active.length <= 1 && active.every(({ fault, nodes }) => fault === 'pause' && nodes.length === 1);
}

export function passedProxy({ context }: Outcome): boolean {
  return context.config?.submission?.manifest.proxy !== undefined;
}

/** Shorter than the timeouts that programs put on requests to their peers. */
const waitNsMin = 100e6;

/** Whether the node held the request for a while, or responded that it lacks another node. */
export function gaveUpOnPeer({ witness: { request } }: Outcome): boolean {
  const { startNs, endNs, operation } = request.operation;
  return endNs - startNs >= waitNsMin || hasStatus(operation.completion?.error, 502, 503, 504);
}

/** Whether the node got such requests while it could reach every peer, and completed none of those either. */
export function failsWithoutFault({ witness: { request }, ofKey, context }: Outcome): boolean {
  const undisturbed = ofKey
    .filter((each) => each.operation.invocation.f === request.operation.operation.invocation.f)
    .filter((each) => observationOf(each).node === request.node)
    .filter(({ startNs, endNs }) => activeIn(context.bands, startNs, endNs).length === 0);
  return undisturbed.length > 0 && undisturbed.every(({ outcome }) => outcome !== 'ok');
}

export function wasCutOff({ witness: { request }, context }: Outcome): boolean {
  return isolationOf(request, context.bands) !== undefined;
}
