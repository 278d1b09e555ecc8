/**
 * Draws the rounds of the profile `laggards`. In each *lapse*, a minority stays away for a round while the others write enough to
 * compact their logs past it. In the next round it returns to a bare majority, which cannot serve until it has caught up.
 */
import type { Prng } from '../../base/prng.ts';
import type { Round } from '../../contract/round.ts';
import { pickWeighted } from '../../faults/targets.ts';
import { limitedTo, withoutIdleFields } from '../trials/randomRounds.ts';

/** `group` is the nodes that stay. With `restarts`, one of the others is killed a few messages after its return. */
export type Lapse = Pick<Round, 'pick' | 'group' | 'absence' | 'restarts' | 'tail' | 'backlog'>;

/** Few systems are tested with longer intervals between snapshots, and every write costs time. */
const backlogs = { short: 16, long: 64 };
/** A long tail reaches beyond the backlog, and beyond the few other entries of the group, so it covers any snapshot's index. */
const tailMargin = 16;

/**
 * A slow program gets few of these seeds, so each starts with the longest tail and backlog. The other two lapses vary, and let a
 * node lead that has only just caught up. `faults` are those that may be injected.
 */
export function laggardRounds(prng: Prng, faults: readonly string[]): readonly Round[] {
  const first: Lapse = {
    pick: prng.int(0, 1e6),
    group: 'others',
    // Held messages would bring the node up to date without a snapshot.
    absence: 'drop',
    tail: backlogs.long + tailMargin,
    backlog: backlogs.long,
  };
  const rounds = roundsOfLapses([first, randomLapse(prng), randomLapse(prng)]);
  return rounds.map((round) => withoutIdleFields(limitedTo(faults, round)));
}

/** The first round writes a value for the snapshots to hold. */
export function roundsOfLapses(lapses: readonly Lapse[]): readonly Round[] {
  return [
    { pick: 0, group: 'all', absence: 'hold', writes: 1, awaitsWrites: true, demands: true },
    ...lapses.flatMap(({ restarts = false, ...lapse }): Round[] => [
      { ...lapse, demands: true, readsThenWrites: true },
      { pick: lapse.pick + 1, group: 'returning', absence: lapse.absence, restarts, demands: true },
    ]),
  ];
}

function randomLapse(prng: Prng): Lapse {
  const backlog = prng.chance(0.25) ? backlogs.long : backlogs.short;
  return {
    pick: prng.int(0, 1e6),
    group: pickWeighted(prng, { others: 3, majority: 1 }),
    absence: pickWeighted(prng, { drop: 2, hold: 1, kill: 1 }),
    restarts: prng.chance(0.3),
    tail: prng.pick([0, 4, backlog + tailMargin]),
    backlog,
  };
}
