/** The faults that were active while a violation came about. Unlike relevantFault.ts, this blames none of them. */
import type { Band } from '../data/bands.ts';
import type { Proof } from './findWitness.ts';
import { observationsOf, type Loss, type Witness } from './witness.ts';

/** From the witness's first operation to its last, or to the first read that lacked a lost value. O(faults). */
export function overlappingFaults(
  witness: Witness,
  { ofKey }: Proof,
  loss: Loss | undefined,
  bands: readonly Band[],
): readonly Band[] {
  const operations = observationsOf(witness).map(({ operation }) => operation);
  if (witness.kind === 'diverged' && witness.write) operations.push(witness.write.operation);
  // Any update of the key may be the one that went wrong.
  else if (witness.kind === 'diverged' || (witness.kind === 'sum' && !witness.earlier))
    operations.push(...ofKey.slice(0, 1));
  const startNs = operations.reduce((first, each) => Math.min(first, each.startNs), Infinity);
  const lastNs = operations.reduce((last, each) => Math.max(last, each.endNs), -Infinity);
  const endNs = loss?.isGone === true ? loss.lacked.operation.endNs : lastNs;
  return bands.filter(({ fromNs, toNs }) => fromNs <= endNs && toNs > startNs);
}
