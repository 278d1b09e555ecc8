/** The levels that match reads to writes and explain their violations, strongest first. */
import type { Guarantee } from '../../../harness/contract/guarantee.ts';

export const valueLevels = [
  'sequential',
  'ccv',
  'cm',
  'cc',
  'pram',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const satisfies readonly Guarantee[];
