/** A system that elects no leader or rejects the initial writes. It has no measurements, but the other subjects continue. */
import type { Measured } from '../contract/bench.ts';
import { HarnessError } from '../contract/exit.ts';

export class Unresponsive extends HarnessError {
  override name = 'Unresponsive';
}

export function emptyResults({ message }: Unresponsive): Measured {
  const verdict = { valid: 'unknown', linearizable: 'unknown', runs: 0, why: message } as const;
  return { loads: [], capacity: null, staleness: null, failures: [], verdict };
}
