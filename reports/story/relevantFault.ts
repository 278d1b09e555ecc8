/**
 * Finds the fault that is relevant to a witness. It must have hit a node that had the value or should have had it, at a
 * time when it could affect that value. Being the run's most recent fault is not enough.
 */
import { forNode } from '../../harness/faults/intervals.ts';
import { activeIn, heldDown, type Band } from '../data/bands.ts';
import { endOf, isolationOf, isRead, replicationNs } from './observations.ts';
import { observationsOf, type Loss, type Observation, type StaleRead, type Witness } from './witness.ts';

export interface RelevantFault {
  readonly band: Band;
  /** The witness's node that the fault hit; for a directed test, the fault's first target. */
  readonly node: string | undefined;
  /** The operation that the fault affected. */
  readonly subject: Observation;
  /** Whether the fault was active `during` that operation, ended `before` it, or started `after` it. */
  readonly when: 'during' | 'before' | 'after';
  readonly gapNs: number;
}

/** Faults that terminate a process, which loses all in-memory state. */
const crashes: readonly string[] = [
  'kill',
  'stop',
  'restart-all',
  'disk',
  'disk-error',
  'disk-full',
  'corrupt',
  'rejoin-empty',
  'exited',
  heldDown,
];

export function isCrash({ fault }: Band): boolean {
  return crashes.includes(fault);
}

/** A fault that lists no nodes, such as a ring partition, affects all of them. */
export function hits({ nodes, cutOff }: Band, node: string | undefined): boolean {
  const targets = cutOff.length > 0 ? cutOff : nodes;
  return node !== undefined && (targets.length === 0 || targets.includes(node));
}

/** The crashes that started between two operations, or since the start of the run if `earlier` is undefined. */
export function crashesBetween(
  earlier: Observation | undefined,
  later: Observation,
  bands: readonly Band[],
): readonly Band[] {
  const sinceNs = earlier?.operation.startNs ?? 0;
  return bands.filter(
    (band) => isCrash(band) && band.fromNs > sinceNs && band.fromNs < later.operation.endNs,
  );
}

/**
 * The first fault that could have hidden a write from a read: a fault at either node while the write was replicating.
 */
export function faultNearWrite(
  write: Observation,
  read: Observation,
  bands: readonly Band[],
): RelevantFault | undefined {
  const { startNs, endNs } = write.operation;
  const band = activeIn(bands, startNs, Math.min(endNs + replicationNs, read.operation.endNs)).find(
    (each) => each.fault !== 'clock' && (hits(each, write.node) || hits(each, read.node)),
  );
  return band && related(band, hits(band, read.node) ? read.node : write.node, write);
}

/** A clock fault that was active at a node while it accepted one of these writes. */
export function skewDuring(
  writes: readonly (Observation | undefined)[],
  bands: readonly Band[],
): RelevantFault | undefined {
  const skews = bands.filter(({ fault }) => fault === 'clock');
  return writes.flatMap((write) => (write && activeDuring(write, skews)) ?? [])[0];
}

/**
 * Returns undefined if no fault is relevant. Alternatives are tried from strongest evidence to weakest. O(faults).
 */
export function relevantFaultOf(
  witness: Witness,
  bands: readonly Band[],
  loss?: Loss,
): RelevantFault | undefined {
  switch (witness.kind) {
    case 'stale':
      return faultForStaleRead(witness, bands, loss);
    case 'diverged': {
      const { read, write } = witness;
      return (
        powerLoss(loss) ??
        restartOfHolder(read, loss) ??
        (write && faultNearWrite(write, read, bands)) ??
        crashIn(loss)
      );
    }
    case 'sum':
      if (witness.side === 'more') return undefined;
      if (witness.isLocal) return restart(witness.earlier, witness.read, bands);
      return witness.isFinal ? crashInIsolation(witness.read, bands) : isolation(witness.read, bands);
    case 'garbage':
      return witness.rejected && activeDuring(witness.rejected, bands);
    case 'outcome': {
      // A directed test injects its fault specifically to affect this request, so any active fault is relevant.
      const { request } = witness;
      const band = bands.findLast((each) => timingOf(each, request).when === 'during');
      return isolation(request, bands) ?? (band && related(band, undefined, request));
    }
    case 'other': {
      const [blamed, earliest] = observationsOf(witness);
      const isolated = witness.observations.flatMap((each) => isolation(each, bands) ?? [])[0];
      return isolated ?? (blamed && earliest && restart(earliest, blamed, bands));
    }
  }
}

function faultForStaleRead(
  { read, newer, overwritten }: StaleRead,
  bands: readonly Band[],
  loss: Loss | undefined,
): RelevantFault | undefined {
  return (
    (read.node === newer.node ? (powerLoss(loss) ?? restartOfHolder(read, loss)) : undefined) ??
    (isRead(newer.operation) ? undefined : isolation(newer, bands)) ??
    isolation(read, bands) ??
    powerLoss(loss) ??
    restartOfHolder(read, loss) ??
    (read.value === null ? undefined : skewDuring([newer, overwritten], bands)) ??
    // A fault that hindered replication does not explain the loss of a value that had been replicated.
    ((loss?.holders.length ?? 0) > 1 ? crashIn(loss) : undefined) ??
    faultNearWrite(newer, loss?.lacked ?? read, bands) ??
    crashIn(loss)
  );
}

/** A power loss that destroyed unsynced data while the value disappeared, preferably at a node that had the value. */
export function powerLoss(loss: Loss | undefined): RelevantFault | undefined {
  if (loss === undefined) return undefined;
  const damaged = loss.crashes.flatMap((band) =>
    (band.unsynced ?? []).map((node) => related(band, node, loss.had)),
  );
  return damaged.find(({ node }) => loss.holders.includes(node ?? '')) ?? damaged[0];
}

/** The crash of a reader that had the value. */
function restartOfHolder(read: Observation, loss: Loss | undefined): RelevantFault | undefined {
  return loss?.holders.includes(read.node ?? '') ? restart(undefined, read, loss.crashes) : undefined;
}

/** A crash while the value disappeared: of a node that had it, of the reader, or else of any node. */
function crashIn(loss: Loss | undefined): RelevantFault | undefined {
  if (loss === undefined) return undefined;
  const { crashes: bands, holders, had, lacked } = loss;
  const [first] = bands;
  const ofHolders = bands.flatMap((band) =>
    holders.filter((node) => hits(band, node)).map((node) => related(band, node, had)),
  );
  return ofHolders[0] ?? restart(undefined, lacked, bands) ?? (first && related(first, undefined, had));
}

function isolation(subject: Observation, bands: readonly Band[]): RelevantFault | undefined {
  const band = isolationOf(subject, bands);
  return band && related(band, subject.node, subject);
}

/** The last crash of `later`'s node between the two operations. */
function restart(
  earlier: Observation | undefined,
  later: Observation,
  bands: readonly Band[],
): RelevantFault | undefined {
  const band = crashesBetween(earlier, later, bands).findLast((each) => hits(each, later.node));
  if (band === undefined) return undefined;
  // The node responded, so it had restarted by then, even if the request was sent while it was down.
  const { startNs, endNs } = later.operation;
  const { toNs } = forNode(band, later.node);
  const gapNs = Math.max(0, (toNs < startNs ? startNs : endNs) - toNs);
  return { ...related(band, later.node, later), when: 'before', gapNs };
}

/** A node that crashes while partitioned holds the only copy of the updates it acknowledged during the partition. */
function crashInIsolation(read: Observation, bands: readonly Band[]): RelevantFault | undefined {
  return crashesBetween(undefined, read, bands).flatMap((crash) => {
    const isolated = activeIn(bands, crash.fromNs, crash.fromNs).flatMap(({ cutOff }) => cutOff);
    return isolated.filter((node) => hits(crash, node)).map((node) => related(crash, node, read));
  })[0];
}

function activeDuring(subject: Observation, bands: readonly Band[]): RelevantFault | undefined {
  const band = bands.find(
    (each) => hits(each, subject.node) && timingOf(forNode(each, subject.node), subject).when === 'during',
  );
  return band && related(band, subject.node, subject);
}

export function related(band: Band, node: string | undefined, subject: Observation): RelevantFault {
  const targets = band.cutOff.length > 0 ? band.cutOff : band.nodes;
  return { band, node: node ?? targets[0], subject, ...timingOf(forNode(band, node), subject) };
}

/** The start of a fault follows from how long it took to inject, which is rounded to a millisecond. */
const roundingNs = 0.5e6;

function timingOf(
  { fromNs, toNs, index }: Band,
  { operation }: Observation,
): Pick<RelevantFault, 'when' | 'gapNs'> {
  // Inclusive, because a directed test sends its next request at the exact time that a fault ends.
  if (toNs <= operation.startNs) return { when: 'before', gapNs: operation.startNs - toNs };
  if (fromNs > operation.endNs) return { when: 'after', gapNs: fromNs - operation.endNs };
  // A directed test also starts a fault as soon as a request has ended.
  if (fromNs >= operation.endNs - roundingNs && index > endOf(operation)) return { when: 'after', gapNs: 0 };
  return { when: 'during', gapNs: 0 };
}
