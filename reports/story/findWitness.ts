/**
 * Derives a witness from a checker's proof. The witness's operations come from the proof and are on the anomaly's
 * key, so the explanation never contradicts the checker. Uses only the anomaly's data, never its text.
 */
import type { Json } from '../../harness/base/json.ts';
import { firstDifference } from '../../harness/checkers/objects/difference.ts';
import { siblingsIn } from '../../harness/checkers/objects/siblings.ts';
import { brokenPromiseKind } from '../../harness/checkers/promises/record.ts';
import { nameOfAnomaly } from '../../harness/contract/anomalyNames.ts';
import type { Anomaly } from '../../harness/contract/verdict.ts';
import type { Band } from '../data/bands.ts';
import { culpritOf } from '../data/culprit.ts';
import type { TimedOperation } from '../data/view.ts';
import { endOf, isBefore, isRead, missingFrom, observationOf } from './observations.ts';
import { addedBefore, lookalikeOf, newerThan, onlyWriteOf, writesOf, writtenBy } from './registers.ts';
import { faultNearWrite } from './relevantFault.ts';
import { wrongSumOf } from './sums.ts';
import type { Divergence, Observation, OtherWitness, StaleRead, Witness, WrongOutcome } from './witness.ts';

/** Anomaly kinds for guarantees under which a read must see every operation that completed before it started. */
const realTimeKinds: readonly string[] = ['non-linearizable', 'stale-read'];
/** Anomaly kinds found by final reads. */
const finalKinds: readonly string[] = ['lost-write', 'lost', 'resurrected'];
/** Anomaly kinds from directed tests, with the outcome that the test expected. */
const expectations: Readonly<Partial<Record<string, WrongOutcome['expected']>>> = {
  unanswered: 'success',
  'too-slow': 'success',
  'not-refused': 'rejection',
  'not-repaired': 'repair',
};

export interface Proof {
  readonly anomaly: Anomaly;
  /** The operations in the checker's proof, in invocation order. */
  readonly offending: readonly TimedOperation[];
  /** All operations on the anomaly's key, in invocation order. */
  readonly ofKey: readonly TimedOperation[];
}

/** O(operations on the key + faults). */
export function findWitness(proof: Proof, bands: readonly Band[]): Witness {
  const { anomaly, offending } = proof;
  // Its checker says which promise it is.
  if (anomaly.kind === brokenPromiseKind) return genericWitness(proof);
  const [one, other] = offending.filter(isRead).map(observationOf);
  if (anomaly.kind === 'diverged' && one && other) {
    const { away } = anomaly;
    if (away === undefined) return divergenceOf(one, other, proof.ofKey, bands);
    return { ...divergenceFrom(other, one, proof.ofKey), away };
  }
  const expected = expectations[anomaly.kind];
  const [request] = offending;
  if (expected !== undefined && request) {
    const { seconds } = anomaly;
    const earlier = bands.filter(({ fromNs }) => fromNs <= request.endNs);
    const kills = expected === 'repair' ? earlier.filter(({ fault }) => fault === 'kill') : [];
    const isErased = kills.some(({ erases }) => erases);
    // After an ordinary crash, the write may be lost everywhere, and not just missing at one node.
    if (kills.length > 0 && !isErased) return genericWitness(proof);
    return {
      kind: 'outcome',
      expected,
      request: observationOf(request),
      ...(seconds && { seconds }),
      ...(expected === 'repair' && updateBefore(request, proof)),
      ...(expected === 'repair' && failsWhenRepeated(request, proof) && { failsWhenRepeated: true }),
      ...(isErased && { isErased, peer: outdatedPeerOf(observationOf(request), bands) }),
    };
  }
  const culprit = culpritOf(proof);
  if (!culprit || !isRead(culprit) || culprit.operation.invocation.key !== anomaly.key)
    return genericWitness(proof);
  const read = observationOf(culprit);
  const wrongValue: WrongOutcome = {
    kind: 'outcome',
    expected: 'repair',
    request: read,
    ...updateBefore(culprit, proof),
  };
  return (
    wrongRead(read, proof) ?? {
      ...genericWitness(proof),
      ...(anomaly.kind === 'wrong-value' && { wrongValue }),
    }
  );
}

function updateBefore(read: TimedOperation, { ofKey }: Proof): Pick<WrongOutcome, 'update'> {
  const update = ofKey.findLast((each) => each.outcome === 'ok' && !isRead(each) && isBefore(each, read));
  return update === undefined ? {} : { update: observationOf(update) };
}

function failsWhenRepeated(read: TimedOperation, { ofKey }: Proof): boolean {
  const { node } = observationOf(read);
  const next = ofKey.find((each) => isBefore(read, each) && observationOf(each).node === node);
  return next?.operation.invocation.f === read.operation.invocation.f && next.outcome !== 'ok';
}

/** A generic witness: the proof's operations, culprit first. */
export function genericWitness(proof: Proof): OtherWitness {
  const culprit = culpritOf(proof);
  const operations = culprit ? [culprit, ...proof.offending.filter((each) => each !== culprit)] : [];
  return { kind: 'other', observations: operations.map(observationOf) };
}

function wrongRead(
  read: Observation,
  { anomaly: { kind, key, probeKey }, offending, ofKey }: Proof,
): Witness | undefined {
  const siblings = writtenSiblings(read, ofKey);
  if (siblings && (kind === 'non-linearizable' || nameOfAnomaly(kind) === 'garbage read'))
    return { kind: 'garbage', read, siblings, written: undefined, rejected: undefined };
  // Leave two cases to the checker, which explains them better: a wrong list element, and a value written only after
  // the read.
  const isUnwritten = typeof read.value !== 'object' && writesOf(read.value, ofKey).length === 0;
  const rejected = ofKey.find(
    (each) =>
      each.outcome === 'fail' && each.index < endOf(read.operation) && writtenBy(each)?.value === read.value,
  );
  if (isUnwritten && (rejected || nameOfAnomaly(kind) === 'garbage read')) {
    const written = lookalikeOf(read.value, ofKey);
    return {
      kind: 'garbage',
      read,
      written,
      rejected: rejected && observationOf(rejected),
      ...(probeKey !== undefined && { probeKey }),
    };
  }
  const isFinal = finalKinds.includes(kind);
  const isRealTime = realTimeKinds.includes(kind);
  const sum = wrongSumOf(read, ofKey, isRealTime || isFinal);
  if (sum) return { ...sum, isFinal };
  // A causal proof also contains operations on other keys.
  const candidates = offending
    .filter(({ operation }) => operation.invocation.key === key)
    // Only an earlier read binds a client under monotonic reads. The writes in the proof just order the values.
    .filter((each) => kind !== 'monotonic-reads' || isRead(each));
  const added = addedBefore(read, ofKey, candidates);
  const newer = added ?? newerThan(read, ofKey, candidates);
  if (newer === undefined) return undefined;
  const isSameClient = processOf(newer) === processOf(read);
  const weak: StaleRead['order'] = isSameClient ? 'session' : 'causal';
  const order = isFinal ? 'final' : isRealTime ? 'real-time' : weak;
  const overwritten = added ? undefined : onlyWriteOf(read.value, ofKey);
  return { kind: 'stale', read, newer, overwritten, isElement: added !== undefined, order };
}

/** Undefined unless the read returned siblings that had all been written. */
function writtenSiblings(read: Observation, ofKey: readonly TimedOperation[]): readonly Json[] | undefined {
  const siblings = siblingsIn(read.value) ?? [];
  const wasWritten = (value: Json): boolean =>
    writesOf(value, ofKey).some(({ index }) => index < endOf(read.operation));
  return siblings.length > 1 && siblings.every(wasWritten) && !wasWritten(read.value) ? siblings : undefined;
}

function processOf({ operation }: Observation): unknown {
  return operation.operation.invocation.process;
}

function divergenceFrom(read: Observation, other: Observation, ofKey: readonly TimedOperation[]): Divergence {
  // A set to which nothing was added may read as null.
  const isEmptySet = read.value === null && writesOf(other.value, ofKey).length === 0;
  const missing = missingFrom(isEmptySet ? [] : read.value, other.value);
  // The value of a counter is a sum, which no single operation wrote.
  const write = onlyWriteOf(missing[0] ?? other.value, missing.length > 0 ? ofKey : ofKey.filter(writtenBy));
  const extra = missingFrom(other.value, read.value);
  const difference = missing.length > 0 ? undefined : firstDifference(read.value, other.value);
  return { kind: 'diverged', read, other, missing, extra, difference, write };
}

/**
 * Decides which node is behind: the node whose value was overwritten in real time, else the node that lacks a value,
 * else the node that a fault cut off from a write, else the node whose write started first.
 */
function divergenceOf(
  one: Observation,
  two: Observation,
  ofKey: readonly TimedOperation[],
  bands: readonly Band[],
): Divergence {
  const evidenceOf = (
    { read, missing, write }: Divergence,
    { write: own }: Divergence,
  ): readonly number[] => [
    Number(missing.length === 0 && own && write ? isBefore(own.operation, write.operation) : false),
    Number(missing.length > 0 || (read.value === null && write !== undefined)),
    Number(write !== undefined && faultNearWrite(write, read, bands) !== undefined),
    write?.operation.index ?? -1,
  ];
  const [forward, backward] = [divergenceFrom(one, two, ofKey), divergenceFrom(two, one, ofKey)];
  const [forwardEvidence, backwardEvidence] = [evidenceOf(forward, backward), evidenceOf(backward, forward)];
  const difference =
    forwardEvidence.map((each, at) => each - (backwardEvidence[at] ?? 0)).find((each) => each !== 0) ?? 0;
  return difference >= 0 ? forward : backward;
}

/** The one node that an erased reader could reach, among those that a fault had kept from a write. */
function outdatedPeerOf(
  { node: reader, operation }: Observation,
  bands: readonly Band[],
): string | undefined {
  const earlier = bands.filter(({ fromNs }) => fromNs <= operation.startNs);
  const unreachable = earlier.filter(({ toNs }) => toNs > operation.startNs).flatMap(({ nodes }) => nodes);
  const peersIn = (faults: readonly Band[]): readonly string[] =>
    [...new Set(faults.flatMap(({ nodes }) => nodes))].filter(
      (node) => node !== reader && !unreachable.includes(node),
    );
  // In a larger cluster, more nodes are erased to make up the reader's quorum.
  const cutOff = peersIn(earlier.filter(({ erases }) => erases !== true));
  const peers = cutOff.length > 0 ? cutOff : peersIn(earlier);
  return peers.length === 1 ? peers[0] : undefined;
}
