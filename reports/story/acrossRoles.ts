/**
 * Diagnosis for a system with several roles. The node that a client talks to may keep no data, a majority of all nodes
 * means nothing, and some brief fault is nearly always close by. So only a fault or a cause without a rival is named.
 */
import { activeIn, type Band } from '../data/bands.ts';
import type { TimedOperation } from '../data/view.ts';
import type { Cause } from './causeNames.ts';
import { observationOf, replicationNs } from './observations.ts';
import { isCrash, powerLoss, related, type RelevantFault } from './relevantFault.ts';
import { observationsOf, type Loss, type Observation, type Witness } from './witness.ts';

/** The causes whose evidence does not assume that the nodes are replicas of each other. */
const generalCauses: readonly Cause[] = [
  'type-changed',
  'reads-find-nothing',
  'failed-write-applied',
  'unsynced-write',
  'lost-update',
  'applied-twice',
  'check-then-act',
];

export function holdsAcrossRoles(cause: Cause, loss: Loss | undefined): boolean {
  if (cause !== 'volatile-state') return generalCauses.includes(cause);
  // A register that reads as empty may be a stale entry of a cache.
  const isOnlyHolders = loss?.crashes.every(({ nodes }) =>
    nodes.every((node) => loss.holders.includes(node)),
  );
  return isOnlyHolders === true && Array.isArray(loss?.lacked.value);
}

/** O(faults × operations on the key). */
export function faultAcrossRoles(
  witness: Witness,
  bands: readonly Band[],
  loss: Loss | undefined,
  ofKey: readonly TimedOperation[],
): RelevantFault | undefined {
  if (loss === undefined) return loneCrash(observationsOf(witness), bands);
  const source = (witness.kind === 'stale' && witness.newer) || loss.had;
  const suspects = [
    ...loss.crashes.map((band) =>
      related(
        band,
        band.nodes.find((node) => loss.holders.includes(node)),
        loss.had,
      ),
    ),
    ...bands.flatMap((band) => stallBy(band, source, loss, ofKey) ?? []),
  ];
  return powerLoss(loss) ?? (suspects.length === 1 ? suspects[0] : undefined);
}

/** A fault's end is recorded after it has taken effect, by up to this long. */
const recordingNs = 50e6;
/** An operation that overlaps a fault for less than this may simply have been slow. */
const stallMinNs = 100e6;

/**
 * The shape of a stale cache fill or an expired lock: the fault held up an operation that began before the value was
 * stored, and let go of it just as the value disappeared.
 */
function stallBy(
  band: Band,
  source: Observation,
  { had, lacked }: Loss,
  ofKey: readonly TimedOperation[],
): RelevantFault | undefined {
  const { fault, fromNs, toNs, nodes, peers = [] } = band;
  const endsInTime =
    toNs > had.operation.startNs - replicationNs && toNs < lacked.operation.endNs + recordingNs;
  if (!['pause', 'partition', 'slow'].includes(fault) || fromNs > source.operation.endNs || !endsInTime)
    return undefined;
  const isHeldUp = (operation: TimedOperation): boolean => {
    const { startNs, endNs, outcome } = operation;
    // An operation that timed out may still be running in the server.
    const hasWaited = endNs > (outcome === 'ok' || outcome === 'fail' ? toNs - recordingNs : fromNs);
    return (
      hasWaited &&
      operation !== source.operation &&
      startNs < Math.min(source.operation.endNs, toNs - stallMinNs)
    );
  };
  const hit = [...nodes, ...peers];
  const observations = ofKey.map(observationOf);
  // Any operation may wait for a paused node that clients do not use.
  const isBehind = fault === 'pause' && !observations.some(({ node = '' }) => hit.includes(node));
  const stalled = observations.find(
    ({ node = '', operation }) => isHeldUp(operation) && (isBehind || hit.includes(node)),
  );
  return (
    stalled &&
    related(
      band,
      nodes.find((node) => node === stalled.node),
      source,
    )
  );
}

/** A crash between the observations, if no other fault was active then. */
function loneCrash(observations: readonly Observation[], bands: readonly Band[]): RelevantFault | undefined {
  const [first, ...later] = observations.toSorted((a, b) => a.operation.startNs - b.operation.startNs);
  const last = later.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const [band, rival] = activeIn(bands, first.operation.startNs, last.operation.endNs);
  const isLone =
    band !== undefined && rival === undefined && isCrash(band) && band.fromNs > first.operation.startNs;
  return isLone ? related(band, undefined, first) : undefined;
}
