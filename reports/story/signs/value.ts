/** Signs in a read of a wrong total, or of a value that no single write stored. */
import { isRead, observationOf } from '../observations.ts';
import { crashesBetween, hits } from '../relevantFault.ts';
import type { GarbageRead, WrongSum } from '../witness.ts';
import type { Case } from './case.ts';

export type Sum = Case<WrongSum>;
export type Garbage = Case<GarbageRead>;

export const isTooLow = ({ witness }: Sum): boolean => witness.side === 'less';
export const isLocal = ({ witness }: Sum): boolean => witness.isLocal;
export const isFinal = ({ witness }: Sum): boolean => witness.isFinal;

/** Whether the total would be too high even if every rejected addition had taken effect, and every decrement were lost. */
export function exceedsAllAttempts({ witness: { read, side }, ofKey }: Sum): boolean {
  const attempted = ofKey
    .filter((each) => !isRead(each) && each.startNs <= read.operation.endNs)
    .reduce((total, each) => total + Math.max(0, Number(observationOf(each).value)), 0);
  return side === 'more' && Number(read.value) > attempted;
}

export function readerCrashed({ witness: { earlier, read }, context }: Sum): boolean {
  return crashesBetween(earlier, read, context.bands).some((band) => hits(band, read.node));
}

export const wasRejected = ({ witness }: Garbage): boolean => witness.rejected !== undefined;
export const hasLookalike = ({ witness }: Garbage): boolean => witness.written !== undefined;
export const hasSiblings = ({ witness }: Garbage): boolean => witness.siblings !== undefined;

/** A cas also fails if it is applied twice, because the first attempt changed the value. */
export function isFromCas({ witness }: Garbage): boolean {
  return witness.rejected?.operation.operation.invocation.f === 'cas';
}
