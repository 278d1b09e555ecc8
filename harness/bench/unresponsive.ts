/** A system that elects no leader or rejects the initial writes. It has no measurements, but the other subjects continue. */
import type { Measured } from '../contract/bench.ts';
import { HarnessError } from '../contract/exit.ts';
import { phraseOfError, withCoded } from '../contract/messages/index.ts';

export class Unresponsive extends HarnessError {
  override name = 'Unresponsive';
}

export function emptyResults(error: Unresponsive): Measured {
  const verdict = withCoded({
    valid: 'unknown',
    linearizable: 'unknown',
    runs: 0,
    why: phraseOfError(error),
  });
  return { loads: [], capacity: null, staleness: null, failures: [], verdict };
}
