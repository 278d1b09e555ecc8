/** Counts the situations of a run. They say what a verdict covers, and one that did not arise is no gap. */
import type { RunConfig } from '../contract/config.ts';
import type { FaultEvent } from '../contract/faultEvent.ts';
import type { Ledger } from '../contract/results.ts';
import { situationNames, type SituationReports } from '../contract/situation.ts';
import { tookEffect } from './evidence/faults.ts';

/** Undefined if none was planned. */
export function situationReports(
  { schedule }: Pick<RunConfig, 'schedule'>,
  events: readonly FaultEvent[],
  ledger: Ledger,
): SituationReports | undefined {
  const planned = situationNames.filter((name) =>
    schedule.some(({ params }) => params['situation'] === name),
  );
  if (planned.length === 0) return undefined;
  const counts = new Map<string, { tried: number; arose: number; isCutShort?: true }>(
    planned.map((name) => [name, { tried: 0, arose: 0 }]),
  );
  // A script cannot see that its fault did nothing, as when the nodes bypass their links.
  let wereFaultsReal = true;
  for (const event of events) {
    if (event.kind === 'start') wereFaultsReal &&= tookEffect(event.fault, ledger);
    if (event.kind !== 'situation' && event.kind !== 'situation-arose' && event.kind !== 'situation-ended')
      continue;
    const count = counts.get(event.name);
    if (count === undefined) continue;
    if (event.kind === 'situation') {
      count.tried++;
      wereFaultsReal = true;
    } else if (event.kind === 'situation-ended') {
      if (event.isCutShort && count.tried === 1) count.isCutShort = true;
    } else if (wereFaultsReal) count.arose++;
  }
  return Object.fromEntries(counts);
}
