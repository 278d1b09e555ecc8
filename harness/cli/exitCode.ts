/** The exit code of a run or a campaign that has ended. */
import { exitCodes } from '../contract/exit.ts';
import type { Results } from '../contract/results.ts';

export function exitCodeOf({ valid, traffic }: Pick<Results, 'valid' | 'traffic'>): number {
  if (valid === 'unknown') return exitCodes.unknown;
  if (!valid) return exitCodes.invalid;
  return traffic?.missed === undefined ? exitCodes.valid : exitCodes.threshold;
}
