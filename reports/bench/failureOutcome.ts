/** What a measured failure did, in a few words. The terminal and the report use the same ones. */
import type { FailureResults } from '../../harness/contract/bench.ts';
import { interruptionMs, stoppedBy } from './findings.ts';

/** Shorter interruptions are the requests that were under way when the node failed. */
export const interruptionMinMs = 50;

/** `serves`, `serves, after 1.2 s` or `writes fail`. It says nothing about lost writes. */
export function describeOutcome(failure: FailureResults, kinds = stoppedBy(failure)): string {
  const [stopped, alsoStopped] = kinds;
  if (stopped !== undefined) return `${alsoStopped ? 'both' : stopped} fail`;
  const ms = interruptionMs(failure);
  if (ms < interruptionMinMs) return 'serves';
  return `serves, after ${(ms / 1000).toFixed(ms < 995 ? 2 : 1)} s`;
}
