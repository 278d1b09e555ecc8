/** The ways to make a scenario of lapses simpler. */
import { deltaDebug, type Current, type Reduction } from '../trials/reductions.ts';
import type { Scenario } from '../trials/scenario.ts';
import type { Lapse } from './lapse.ts';

const lapsesOf = ({ scenario }: Current): readonly Lapse[] => scenario.lapses ?? [];

export const fewerLapses: Reduction = (current) =>
  deltaDebug(
    () => lapsesOf(current),
    (lapses) => ({ ...current.scenario, lapses }),
  );

/** What remains tells whether the failure needs a restart, a tail or a snapshot. */
const simplifications = [
  ['restarts', false],
  ['tail', 0],
  ['backlog', 0],
] as const;

export function* simplerLapses(current: Current): Iterable<Scenario> {
  for (const [name, simplest] of simplifications)
    for (const at of lapsesOf(current).keys()) {
      const lapses = lapsesOf(current);
      const lapse = lapses[at]!;
      if ((lapse[name] ?? simplest) !== simplest)
        yield { ...current.scenario, lapses: lapses.with(at, { ...lapse, [name]: simplest }) };
    }
}
