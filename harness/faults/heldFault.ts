/**
 * A held fault keeps a node away until the others serve, however long the system's timeouts are. Its entry starts at the time
 * limit, and its duration is only a limit. harness/run/absences executes it.
 *
 * - With the parameter `eachNode`, every node has a turn. With `replacesRepeats` too, the turns may start earlier, in place of
 *   situations that have already arisen.
 * - With `outlastsLeaderMs`, only the leader is removed, and returns that long after it was replaced. That is for systems whose
 *   nodes have roles.
 * - With `untilServed`, a disk fails until the other nodes accept a write.
 */
import type { RunConfig } from '../contract/config.ts';
import { holdLimitSeconds } from '../contract/failover.ts';
import type { DeclaredFault, ScheduleEntry } from '../contract/schedule.ts';
import { splitFaults } from './briefFaults.ts';
import { isOfSituation } from './situationEntries.ts';
import { isBadDisk } from '../contract/diskTrouble.ts';

/** Time for clients to reach the new leader while the old one is still away. */
const outlastsLeaderMs = 2000;

/** The best comes first: only a leader that is cut off goes on serving clients. */
const removals: readonly DeclaredFault[] = [
  // After a long loss of packets, TCP would back off for longer than recovery waits.
  { fault: 'partition', params: { shape: 'isolate-leader', mode: 'reset' } },
  { fault: 'kill', params: { target: 'leader' } },
  { fault: 'stop', params: { target: 'leader' } },
  { fault: 'pause', params: { target: 'leader' } },
  { fault: 'disk', params: { target: 'leader', damage: 'cut' } },
];

type Parameterised = Pick<ScheduleEntry, 'params'>;

export function isHeld(entry: Parameterised): boolean {
  return holdsLeader(entry) || isOfAbsences(entry) || holdsDisk(entry);
}

export function holdsDisk({ params }: Parameterised): boolean {
  return params['untilServed'] === true;
}

/** Adds a held copy of the last failing disk of a schedule, if it has any. */
export function withHeldDisk(
  schedule: readonly ScheduleEntry[],
  timeLimitSeconds: number,
): readonly ScheduleEntry[] {
  const last = schedule.findLast(({ fault }) => isBadDisk(fault));
  if (last === undefined) return schedule;
  const id = Math.max(...schedule.map((entry) => entry.id)) + 1;
  const timing = { atMs: Math.floor(timeLimitSeconds * 1000), durationMs: holdLimitSeconds * 1000 };
  return [...schedule, { ...last, id, ...timing, params: { ...last.params, untilServed: true } }];
}

export function holdsLeader({ params }: Parameterised): boolean {
  return typeof params['outlastsLeaderMs'] === 'number';
}

export function isOfAbsences({ params }: Parameterised): boolean {
  return params['eachNode'] === true;
}

/**
 * The ways in which these faults can remove a leader, best first. One with a `role` works only if the leader has that role,
 * so the list goes on to the first that has none.
 */
export function leaderRemovals(
  faults: readonly string[],
  declared: readonly DeclaredFault[] | undefined,
): readonly DeclaredFault[] {
  const { plain, aimed } = splitFaults(faults, declared);
  const found: DeclaredFault[] = [];
  for (const removal of removals) {
    const { fault } = removal;
    if (plain.includes(fault)) return [...found, removal];
    for (const aim of aimed)
      if (aim.fault === fault && mayBeHeld(aim)) {
        const { target: _, shape: __, ...given } = aim.params;
        found.push({ fault, params: { ...removal.params, ...given } });
      }
  }
  return found;
}

/** Whether a test's aim leaves the duration open, and allows the leader alone as its target. */
function mayBeHeld({ durationMs, params }: DeclaredFault): boolean {
  const { role: _, mode: __, damage: ___, target = 'one', shape = 'one', ...others } = params;
  if (durationMs !== undefined || Object.keys(others).length > 0) return false;
  return (target === 'one' || target === 'leader') && (shape === 'one' || shape === 'isolate-leader');
}

/** The entries to add to a schedule. At most one of them will start. */
export function heldEntries(
  ways: readonly DeclaredFault[],
  { schedule, timeLimitSeconds, tornWrites }: RunConfig,
): readonly ScheduleEntry[] {
  const firstId = Math.max(-1, ...schedule.map(({ id }) => id)) + 1;
  return ways.map(({ fault, params }, at) => ({
    id: firstId + at,
    fault,
    atMs: Math.floor(timeLimitSeconds * 1000),
    durationMs: holdLimitSeconds * 1000,
    params: { ...params, ...(tornWrites && 'damage' in params && { damage: 'tear' }), outlastsLeaderMs },
    seed: 'held',
  }));
}

/**
 * The entries that take each node away with these faults: the best way, and after a partition also a crash. Only a run that
 * finds a slow takeover plays the second.
 */
export function absenceEntries(
  faults: readonly string[],
  limitMs: number,
  config: RunConfig,
): readonly ScheduleEntry[] {
  const possible = removals.filter(({ fault }) => faults.includes(fault));
  const ways = possible.slice(0, possible[0]?.fault === 'partition' ? 2 : 1);
  const timing = config.schedule.some(isOfSituation) && { replacesRepeats: true };
  return heldEntries(ways, config).map((entry) => {
    const { shape: _, target: __, outlastsLeaderMs: ___, ...params } = entry.params;
    return { ...entry, durationMs: limitMs, params: { ...params, eachNode: true, ...timing } };
  });
}
