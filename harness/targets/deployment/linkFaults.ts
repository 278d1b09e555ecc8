/** Whether a run needs the links between its nodes. */
import type { RunConfig } from '../../contract/config.ts';
import { functionNamed } from '../../contract/functionName.ts';
import { faultsOf } from '../../faults/index.ts';

/** The faults of a test function are not known beforehand. */
export function mayHaveLinkFaults({ faults, test }: Pick<RunConfig, 'faults' | 'test'>): boolean {
  if (functionNamed(test) !== undefined) return true;
  return faultsOf('partitions', 'poor-links').some((fault) => faults.includes(fault));
}
