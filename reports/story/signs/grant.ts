/** Signs that something was granted or applied twice, in an anomaly that only its checker describes. */
import { isBefore, isolationOf } from '../observations.ts';
import { crashesBetween, hits } from '../relevantFault.ts';
import type { Observation, OtherWitness } from '../witness.ts';
import type { Case } from './case.ts';

export type Other = Case<OtherWitness>;

/** Anomalies in which two operations both obtain something exclusive. */
const doubleGrants: readonly string[] = [
  'two-holders',
  'token-reused',
  'duplicated',
  'duplicate-id',
  'oversold',
  'negative-balance',
];

/** The operations that obtained the same thing, culprit first. Empty for any other anomaly. */
function grantsOf({ witness, anomaly: { kind } }: Other): readonly Observation[] {
  const succeeded = witness.observations.filter(({ operation }) => operation.outcome === 'ok');
  const f = succeeded[0]?.operation.operation.invocation.f;
  // Only another holder can make an acquire non-linearizable.
  const isDoubleGrant = doubleGrants.includes(kind) || (kind === 'non-linearizable' && f === 'acquire');
  return isDoubleGrant ? succeeded.filter(({ operation }) => operation.operation.invocation.f === f) : [];
}

export const isAppliedTwice = ({ anomaly }: Other): boolean => anomaly.kind === 'applied-twice';
/** Unique ids need no coordination between nodes. */
export const isOfId = ({ anomaly }: Other): boolean => anomaly.kind === 'duplicate-id';

export function isRepeatedAfterRestart(violation: Other): boolean {
  const [blamed, ...rivals] = grantsOf(violation);
  if (blamed === undefined) return false;
  return rivals
    .filter(({ node }) => node === blamed.node)
    .flatMap((rival) => crashesBetween(rival, blamed, violation.context.bands))
    .some((band) => hits(band, blamed.node));
}

export function wasMadeInIsolation(violation: Other): boolean {
  return grantsOf(violation).some((each) => isolationOf(each, violation.context.bands));
}

export function isRace(violation: Other): boolean {
  const [blamed, ...rivals] = grantsOf(violation);
  if (blamed === undefined) return false;
  return rivals
    .filter(({ node }) => node === blamed.node || !isOfId(violation))
    .some(
      ({ operation }) => !isBefore(operation, blamed.operation) && !isBefore(blamed.operation, operation),
    );
}

/** Whether the lock was also granted to one owner after another, with no release that could have come between. */
export function needsNoRace({ ofKey }: Other): boolean {
  const grants = ofKey.filter(
    ({ operation, outcome }) => operation.invocation.f === 'acquire' && outcome === 'ok',
  );
  const releases = ofKey.filter(
    ({ operation, outcome }) => operation.invocation.f === 'release' && outcome !== 'fail',
  );
  return grants.slice(1).some((next, at) => {
    const held = grants[at]!;
    return isBefore(held, next) && releases.every((each) => isBefore(each, held) || isBefore(next, each));
  });
}
