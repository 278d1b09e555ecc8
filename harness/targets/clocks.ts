/** Clock faults for black-box programs. Unlike the reference nodes, they need libfaketime. */
import { faultsOf } from '../faults/index.ts';

export function movesClocks(faults: readonly string[]): boolean {
  return faultsOf('clocks').some((fault) => faults.includes(fault));
}
