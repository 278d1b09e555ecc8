/** Draws the rounds of a seed. Each seed has a theme, because a bug needs several rounds in a row that suit it. */
import type { Prng } from '../../base/prng.ts';
import type { Absence, Round } from '../../contract/round.ts';
import { faultOfAbsence } from '../../directed/rounds/groups.ts';
import { pickWeighted } from '../../faults/targets.ts';

export interface RoundsSetting {
  readonly count: number;
  readonly nodes: number;
  /** Those that may be injected. */
  readonly faults: readonly string[];
  readonly changesMembers: boolean;
}

type Theme = (prng: Prng, nodes: number, index: number) => Round;

/** One leader after another writes a little and is cut off, so that the logs diverge. */
const logs: Theme = (prng, nodes) => ({
  pick: prng.int(0, 1e6),
  group: pickWeighted(prng, { others: 12, majority: 3, minority: 1, rest: 1, all: 2 }),
  absence: pickWeighted(prng, { hold: 10, drop: 7, pause: 2, kill: 1 }),
  restarts: prng.chance(0.12),
  earlyWrites: prng.pick([0, 0, 1, 1, 3]),
  isHasty: prng.chance(0.15),
  messagesBefore: fewMessages(prng, nodes),
  writes: prng.pick([0, 0, 1, 1, 2]),
  awaitsWrites: prng.chance(0.3),
  messagesAfter: fewMessages(prng, nodes),
  reads: prng.chance(0.5),
  demands: prng.chance(0.12),
});

/**
 * All nodes reach the same term and log, and the leader restarts, so that several campaign in the next term. Their elections
 * are cut short, and those messages arrive during later ones.
 */
const elections: Theme = (prng, nodes, index) => {
  const round = {
    pick: prng.int(0, 1e6),
    absence: 'hold',
    messagesBefore: prng.int(0, 2 * nodes - 3),
  } as const;
  switch (index % 4) {
    case 0:
      return { ...round, group: 'all', writes: 1, awaitsWrites: true, messagesAfter: 4 * nodes, reads: true };
    case 1:
      return { ...round, group: 'majority', restarts: true, isHasty: prng.chance(0.3) };
    default: {
      const group = prng.pick(['others', 'others', 'majority'] as const);
      return {
        ...round,
        group,
        restarts: prng.chance(0.2),
        isHasty: prng.chance(0.5),
        writes: prng.int(0, 2),
      };
    }
  }
};

/** Each leader acknowledges a write, and is cut off with messages in flight. Its predecessor is then asked for the value. */
const reads: Theme = (prng, nodes) => ({
  pick: prng.int(0, 1e6),
  group: pickWeighted(prng, { others: 5, all: 1 }),
  absence: pickWeighted(prng, { hold: 5, pause: 1 }),
  restarts: prng.chance(0.3),
  writes: 1,
  awaitsWrites: prng.chance(0.8),
  messagesAfter: prng.int(0, nodes + 1),
  reads: true,
});

/** A leader is replaced, its successor is left with a minority, and the others get their turn. Then all are members again. */
const memberCycle = ['others', 'minority', 'rest', 'all'] as const;

const members: Theme = (prng, nodes, index) => {
  const group = memberCycle[index % memberCycle.length]!;
  const round = {
    ...logs(prng, nodes, index),
    group,
    restarts: false,
    isHasty: false,
    demands: group === 'all',
  };
  if (group === 'all') return round;
  const absence = prng.pick(['hold', 'drop'] as const);
  const earlyChanges = prng.pick([0, 1, 1, 1, 2]);
  // Half of the new leaders lose their majority before it has heard from them.
  if (group === 'others' && prng.chance(0.5)) return { pick: round.pick, group, absence, earlyChanges };
  return { ...round, absence, earlyChanges, changes: prng.pick([0, 0, 0, 1]) };
};

const themes = { logs, elections, reads };
const themeWeights = { logs: 4, elections: 1, reads: 1 };
const busyWrites = 5;
/** The share of seeds with writes at followers. A forwarded write may reach a later leader that was to get none. */
const followerWritesShare = 0.4;

export function randomRounds(
  prng: Prng,
  { count, nodes, faults, changesMembers }: RoundsSetting,
): readonly Round[] {
  const theme = changesMembers ? members : themes[pickWeighted(prng, themeWeights)];
  return Array.from({ length: count }, (_, index) =>
    withoutIdleFields(limitedTo(faults, theme(prng, nodes, index))),
  );
}

/**
 * The same rounds with more writes, so that logs are compacted and snapshots sent. One of a node's six clients remains for a read.
 * A leader that was to get no write still gets none, since the deepest bugs need such leaders.
 */
export function busier(rounds: readonly Round[], prng: Prng): readonly Round[] {
  return rounds.map((round) => {
    if (round.writes === undefined) return round;
    const messagesAfter = (round.messagesAfter ?? 0) + prng.int(0, 2 * busyWrites);
    return withoutIdleFields({ ...round, writes: busyWrites, messagesAfter });
  });
}

/** The same rounds, in which the nodes that do not lead are asked too. */
export function withFollowers(rounds: readonly Round[], prng: Prng): readonly Round[] {
  const hasWrites = prng.chance(followerWritesShare);
  return rounds.map((round) =>
    withoutIdleFields({
      ...round,
      followerWrites: hasWrites && round.writes !== undefined ? 1 : 0,
      followerReads: round.reads === true,
    }),
  );
}

function fewMessages(prng: Prng, nodes: number): number {
  const count = prng.pick([0, 0, 0, 1, 2, 3, 4, 6, 8]);
  return nodes > 3 && prng.chance(0.5) ? 2 * count : count;
}

/** The round without the faults that are not listed. */
export function limitedTo(faults: readonly string[], round: Round): Round {
  const preferred: readonly Absence[] = [round.absence, 'hold', 'pause', 'kill'];
  const absence = preferred.find((one) => faults.includes(faultOfAbsence[one]));
  const restarts = round.restarts === true && faults.includes('kill');
  return absence === undefined ? { ...round, restarts, group: 'all' } : { ...round, restarts, absence };
}

/** People read and edit stored rounds. */
export function withoutIdleFields({ pick, group, absence, ...steps }: Round): Round {
  const acting = Object.entries(steps).filter(([, value]) => value !== 0 && value !== false);
  return { pick, group, absence, ...Object.fromEntries(acting) };
}
