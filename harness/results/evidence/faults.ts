/** The evidence that a run's faults were injected. */
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { distinct, joined, listOf, message, phrase, withCoded } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { Gap } from '../../contract/results.ts';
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

/** The gap of a run that was asked for faults and injected none, or had to give them up. */
export function faultGap(events: readonly FaultEvent[], requested: readonly string[]): Gap | undefined {
  const lost = events.find((event) => event.kind === 'lease-lost');
  if (lost !== undefined) {
    const text = message('lease-lost', { node: lost.node, why: storedPhrase(oneLine(lost.why)) });
    return withCoded({ code: 'no-fault', text, faults: requested });
  }
  const attempts = events.flatMap((event) => attemptOf(event) ?? []);
  const faults = [...new Set([...requested, ...attempts.map(({ fault }) => fault)])];
  if (faults.length === 0 || injectedFaults(events).size > 0) return undefined;
  if (attempts.length === 0) {
    const text = message('no-fault-due', { faults: listOf(faults, 'or') });
    return withCoded({ code: 'no-fault', text, faults });
  }
  const reasons = distinct(
    attempts.map(({ fault, failure = '' }) => phrase`${fault}: ${storedPhrase(oneLine(failure))}`),
  );
  const error = joined(reasons.slice(0, reasonsMax), '; ');
  return withCoded({
    code: 'no-fault',
    text: message('no-fault-injectable', { error }),
    faults,
    error,
  });
}
