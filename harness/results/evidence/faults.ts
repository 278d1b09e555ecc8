/** The evidence that a run's faults were injected, and took effect. */
import { witnessesOf, type Effect, type Witness } from '../../contract/evidence.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { distinct, joined, listOf, message, phrase, withCoded } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { Gap, Ledger, Sighting } from '../../contract/results.ts';
import { customFault } from '../../faults/custom.ts';
import { attemptOf } from '../../faults/faultReports.ts';
import { faultNamed } from '../../faults/index.ts';
import { oneLine } from './errors.ts';
import type { RunScene, Scene } from './scene.ts';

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

/** A fault that is not registered is a user's own or a trap. */
export function witnessesOfFault(name: string): readonly Witness[] {
  return witnessesOf((faultNamed(name) ?? customFault(name)).evidence);
}

export function faultsNeeding(witness: Witness, events: readonly FaultEvent[]): readonly string[] {
  return [...injectedFaults(events)].filter((fault) => witnessesOfFault(fault).includes(witness));
}

/** Whether every witness of an injected fault was seen. */
export function tookEffect(fault: string, ledger: Ledger): boolean {
  return witnessesOfFault(fault).every((witness) => (ledger[witness] ?? []).every(({ seen }) => seen > 0));
}

/** The injected faults that had nothing to act on, such as slow links on one node. They neither count nor leave a gap. */
export function idleFaults({ events, sightingsOf }: Scene): readonly string[] {
  return [...injectedFaults(events)].filter((fault) =>
    witnessesOfFault(fault)
      .flatMap(sightingsOf)
      .some(({ seen, due }) => seen === 0 && due === 0),
  );
}

/** An effect is due as often as the run ordered it. */
export function effectSightings(
  { run: { observed }, events }: RunScene,
  effect: Effect,
): readonly Sighting[] {
  if (observed === undefined) return [];
  const sighting = { seen: observed.applied[effect] ?? 0, due: observed.ordered[effect] ?? 0 };
  if (sighting.seen > 0) return [sighting];
  const faults = faultsNeeding(effect, events);
  const text = message('fault-not-applied', { faults: faults.join(', ') });
  return [{ ...sighting, otherwise: withCoded({ code: 'no-fault', text, faults }) }];
}

const reasonsMax = 3;

/** The gap of a run that was asked for faults and injected none but `idle` ones, or had to give them up. */
export function faultGap(
  events: readonly FaultEvent[],
  requested: readonly string[],
  idle: readonly string[] = [],
): Gap | undefined {
  const lost = events.find((event) => event.kind === 'lease-lost');
  if (lost !== undefined) {
    const text = message('lease-lost', { node: lost.node, why: storedPhrase(oneLine(lost.why)) });
    return withCoded({ code: 'no-fault', text, faults: requested });
  }
  const attempts = events.flatMap((event) => attemptOf(event) ?? []);
  const faults = [...new Set([...requested, ...attempts.map(({ fault }) => fault)])];
  const hasFault = [...injectedFaults(events)].some((fault) => !idle.includes(fault));
  if (faults.length === 0) return undefined;
  if (hasFault) return failingFaultGap(events);
  if (attempts.length === 0) {
    const text = message('no-fault-due', { faults: listOf(faults, 'or') });
    return withCoded({ code: 'no-fault', text, faults });
  }
  const reasons = distinct(
    attempts.map(({ fault, failure }) => {
      const why = failure === undefined ? message('nothing-to-act-on') : storedPhrase(oneLine(failure));
      return phrase`${fault}: ${why}`;
    }),
  );
  const error = joined(reasons.slice(0, reasonsMax), '; ');
  return withCoded({
    code: 'no-fault',
    text: message('no-fault-injectable', { error }),
    faults,
    error,
  });
}

/** Lacking a target is chance, but a fault that failed whenever it had one is broken. No other fault makes up for it. */
function failingFaultGap(events: readonly FaultEvent[]): Gap | undefined {
  const injected = injectedFaults(events);
  for (const event of events) {
    if (event.kind !== 'start' || injected.has(event.fault)) continue;
    // The failure may be that of a restart in the same batch of actions.
    if (event.notStarted !== undefined && event.notStarted.length > 0) continue;
    const error = storedPhrase(oneLine(attemptOf(event)!.failure!));
    const text = message('fault-always-failed', { fault: event.fault, error });
    return withCoded({ code: 'no-fault', text, faults: [event.fault], error });
  }
  return undefined;
}
