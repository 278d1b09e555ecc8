/** The evidence that a run's faults were injected. */
import type { FaultEvent } from '../../contract/faultEvent.ts';
import type { Gap } from '../../contract/results.ts';
import { listed } from '../../checkers/describe.ts';
import { attemptOf } from '../../faults/faultReports.ts';
import { oneLine } from './errors.ts';

/**
 * The faults that were applied to the cluster at least once. A fault need not have done harm: a power loss with nothing
 * unsynced counts, and so does a cut link without traffic. O(events).
 */
export function injectedFaults(events: readonly FaultEvent[]): ReadonlySet<string> {
  const injected = new Set<string>();
  for (const event of events) {
    const attempt = attemptOf(event);
    if (attempt !== undefined && attempt.failure === undefined) injected.add(attempt.fault);
  }
  return injected;
}

const reasonsMax = 3;

/** The gap of a run that was asked for faults and injected none. */
export function faultGap(events: readonly FaultEvent[], requested: readonly string[]): Gap | undefined {
  const attempts = events.flatMap((event) => attemptOf(event) ?? []);
  const faults = [...new Set([...requested, ...attempts.map(({ fault }) => fault)])];
  if (faults.length === 0 || injectedFaults(events).size > 0) return undefined;
  if (attempts.length === 0) {
    const text = `no fault was injected: the run ended before any ${listed(faults, 'or')} fault was due`;
    return { code: 'no-fault', text, faults };
  }
  const reasons = new Set(attempts.map(({ fault, failure = '' }) => `${fault}: ${oneLine(failure)}`));
  const error = [...reasons].slice(0, reasonsMax).join('; ');
  return {
    code: 'no-fault',
    text: `none of the scheduled faults could be injected (${error})`,
    faults,
    error,
  };
}
