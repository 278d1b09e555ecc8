/**
 * A lapse is the unit of the profile `laggards`. A minority stays away while the others write enough to compact their logs past
 * it. It then returns to a bare majority, which cannot serve until it has caught up.
 */
import type { Prng } from '../../base/prng.ts';
import type { Round } from '../../contract/round.ts';
import { pickWeighted } from '../../faults/targets.ts';
import { limitedTo } from '../trials/randomRounds.ts';

/** `group` is the nodes that stay. With `restarts`, one of the others is killed a few messages after its return. */
export interface Lapse extends Pick<Round, 'pick' | 'group' | 'absence' | 'restarts'> {
  /** The writes that a leader gets once it is cut off, and cannot commit. */
  readonly tail: number;
  /** The writes of the group. If the nodes show where their logs start, that decides instead, unless this is 0. */
  readonly backlog: number;
}

/** The second and third let a node lead that has only just caught up. */
const lapsesPerSeed = 3;
/** Few systems are tested with longer intervals between snapshots, and every write costs time. */
const backlogs = [16, 64];
/** A long tail reaches beyond the backlog, and beyond the few other entries of the group, so it covers any snapshot's index. */
const tailMargin = 16;

/** `faults` are those that may be injected. */
export function randomLapses(prng: Prng, faults: readonly string[]): readonly Lapse[] {
  return Array.from({ length: lapsesPerSeed }, () => {
    const backlog = prng.pick(backlogs);
    const round = limitedTo(faults, {
      pick: prng.int(0, 1e6),
      group: pickWeighted(prng, { others: 5, majority: 1 }),
      absence: pickWeighted(prng, { drop: 6, hold: 2, kill: 1 }),
      restarts: prng.chance(0.2),
    });
    return { ...round, tail: prng.chance(0.8) ? backlog + tailMargin : prng.pick([0, 4]), backlog };
  });
}
