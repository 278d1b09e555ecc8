/** Signs in a read of a wrong total, or of a value that no single write stored. */
import { isBefore, isRead, observationOf } from '../observations.ts';
import { crashesBetween, hits } from '../relevantFault.ts';
import type { GarbageRead, Observation, WrongSum } from '../witness.ts';
import type { Case } from './case.ts';

export type Sum = Case<WrongSum>;
export type Garbage = Case<GarbageRead>;

export const isTooLow = ({ witness }: Sum): boolean => witness.side === 'less';
export const isLocal = ({ witness }: Sum): boolean => witness.isLocal;
export const isFinal = ({ witness }: Sum): boolean => witness.isFinal;

/** Whether the total would be too high even if every rejected addition had taken effect, and every decrement had lost its sign. */
export function exceedsAllAttempts({ witness: { read, side }, ofKey }: Sum): boolean {
  const attempted = ofKey
    .filter((each) => !isRead(each) && each.startNs <= read.operation.endNs)
    .reduce((total, each) => total + Math.abs(Number(observationOf(each).value)), 0);
  return side === 'more' && attempted > 0 && Number(read.value) > attempted;
}

export function readerCrashed({ witness: { earlier, read }, context }: Sum): boolean {
  return crashesBetween(earlier, read, context.bands).some((band) => hits(band, read.node));
}

/** The additions that may have taken effect before the read ended, in the order of their starts. */
function additionsOf({ witness: { read }, ofKey }: Sum): readonly Observation[] {
  return ofKey
    .filter(
      (each) =>
        each.operation.invocation.f === 'add' &&
        each.outcome !== 'fail' &&
        each.startNs <= read.operation.endNs,
    )
    .map(observationOf);
}

/** Whether the reader had returned or acknowledged anything that its crash could destroy. */
export function readerCrashedWithCount(violation: Sum): boolean {
  const { earlier, read } = violation.witness;
  const had = earlier ?? additionsOf(violation).find(({ node }) => node === read.node);
  return (
    had !== undefined &&
    crashesBetween(had, read, violation.context.bands).some((band) => hits(band, read.node))
  );
}

/** Whether a total fell or was overwritten in a message, or additions competed and one is missing even where it was made. */
export function wasOverwritten(violation: Sum): boolean {
  const { witness, lostUpdate, ofKey } = violation;
  if (lostUpdate !== undefined || witness.earlier !== undefined) return true;
  const additions = additionsOf(violation);
  const didCompete = additions.slice(1).some(({ node, operation }, at) => {
    const previous = additions[at]!;
    return node !== previous.node || !isBefore(previous.operation, operation);
  });
  const lastTotals = new Map(
    ofKey
      .filter(isRead)
      .map(observationOf)
      .map(({ node, value }) => [node, value]),
  );
  const isLostEverywhere = additions.every(({ node }) => lastTotals.get(node) === witness.read.value);
  return didCompete && (witness.isLocal || isLostEverywhere);
}

export const wasRejected = ({ witness }: Garbage): boolean => witness.rejected !== undefined;
export const hasLookalike = ({ witness }: Garbage): boolean => witness.written !== undefined;
export const hasSiblings = ({ witness }: Garbage): boolean => witness.siblings !== undefined;

/** A cas also fails if it is applied twice, because the first attempt changed the value. */
export function isFromCas({ witness }: Garbage): boolean {
  return witness.rejected?.operation.operation.invocation.f === 'cas';
}
