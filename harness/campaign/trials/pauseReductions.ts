/**
 * The ways to remove pauses of threads (contract/threadPauses.ts). Places go first: a place that pauses often opens its race again
 * whatever else is removed. Single pauses go last, since they fit only one timing.
 */
import { idOfPause, pausesIn } from '../../contract/threadPauses.ts';
import { deltaDebug, type Current } from './reductions.ts';
import type { Scenario } from './scenario.ts';

const suspectsMax = 4;

/** Keeps the likeliest place, or else the few likeliest, and no slow sync. */
export function* likeliestPausingPlaces(current: Current): Iterable<Scenario> {
  const { scenario } = current;
  const { slowSyncs: _, ...withFastSyncs } = scenario;
  const suspects = suspectsOf(current);
  if (suspects.length < 2 || scenario.threadPauses?.places !== undefined) return;
  for (const places of [suspects.slice(0, 1), suspects])
    if (current.scenario === scenario) yield { ...withFastSyncs, threadPauses: { places } };
}

export function* fewerPausingPlaces(current: Current): Iterable<Scenario> {
  const { scenario } = current;
  const { threadPauses, ...unpaused } = scenario;
  if (threadPauses === undefined) return;
  const suspects = suspectsOf(current);
  const fewer = [...suspects.map((place) => [place]), suspects]
    .filter((places) => places.length < (threadPauses.places?.length ?? Infinity))
    .map((places) => ({ ...scenario, threadPauses: { places } }));
  const candidates: readonly Scenario[] = [unpaused, ...fewer];
  // A slow sync may open the same race, but only a pause names its line.
  const withFastSyncs = candidates.flatMap(({ slowSyncs, ...rest }) => (slowSyncs ? [rest] : []));
  for (const candidate of [...withFastSyncs, ...candidates])
    if (current.scenario === scenario) yield candidate;
}

export function* fewerThreadPauses(current: Current): Iterable<Scenario> {
  const { threadPauses, ...unpaused } = current.scenario;
  if (threadPauses === undefined) return;
  const keep = (only: readonly string[]): Scenario =>
    only.length === 0 ? unpaused : { ...unpaused, threadPauses: { ...threadPauses, only } };
  // The run is the same up to the failure, so this needs no luck.
  yield keep(bySuspicion(current).map(idOfPause).reverse());
  const ids = (): readonly string[] => current.scenario.threadPauses?.only ?? [];
  if (ids().length > 1) yield keep(ids().slice(-1));
  yield* deltaDebug(ids, keep);
}

/** For another timing of the scenario, in which other visits to its places matter. */
export function withAnyVisits(scenario: Scenario): Scenario {
  if (scenario.threadPauses === undefined) return scenario;
  const { only: _, ...threadPauses } = scenario.threadPauses;
  return { ...scenario, threadPauses };
}

function suspectsOf(current: Current): readonly string[] {
  return [...new Set(bySuspicion(current).map(({ place }) => place))].slice(0, suspectsMax);
}

/** The pauses before the failure: first those of the node that failed, and among them, first those that ended last. */
function bySuspicion({ history, failedNs = Infinity, failedNode }: Current): ReturnType<typeof pausesIn> {
  return pausesIn(history)
    .filter(({ timeNs }) => timeNs <= failedNs)
    .map((pause) => ({ ...pause, endNs: Math.min(failedNs, pause.timeNs + 1e6 * pause.ms) }))
    .sort(
      (a, b) =>
        Number(b.node === failedNode) - Number(a.node === failedNode) ||
        b.endNs - a.endNs ||
        b.timeNs - a.timeNs,
    );
}
