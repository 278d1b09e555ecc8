/** The schedule of the `messages` profile: traps for rare messages, and faults that strike when a trap springs. */
import type { Prng } from '../../base/prng.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { trapScopes, type Trap } from '../../contract/trap.ts';
import { faultyPhase, type ScheduleOptions } from '../../faults/schedule.ts';
import { messageFault, triggerTargets } from '../../faults/triggered.ts';

type Entry = Omit<ScheduleEntry, 'id' | 'seed'>;

interface Tactic extends Pick<Trap, 'mode' | 'scope' | 'until'> {
  readonly durationMs: number;
  /** The fault that follows. */
  readonly strike?: Omit<Entry, 'atMs'>;
}

interface Mix {
  readonly isTimed: boolean;
  readonly tactics: readonly ((prng: Prng, duplicates: boolean) => Tactic)[];
}

/** Most traps wait for a message that does not come, so they overlap. */
const gapMsMax = 250;

/** An old response arrives in place of the next one. Its receiver is then isolated, before others can correct it. */
function staleResponse(prng: Prng, duplicates: boolean): Tactic {
  const strike = isolation(prng, 'receiver');
  return duplicates
    ? { mode: 'duplicate', scope: 'all', until: 'asked-again', durationMs: Infinity, strike }
    : { mode: 'hold', scope: 'receiver', until: 'asked-again', durationMs: prng.int(100, 2000), strike };
}

/** A node is cut off in the middle of an exchange, long enough for the others to move on. Its messages arrive afterwards. */
function cutOff(prng: Prng): Tactic {
  if (prng.chance(0.3)) return { ...watching(prng), strike: isolation(prng, 'sender') };
  return { ...watching(prng), mode: 'hold', until: 'struck', strike: isolation(prng, 'receiver') };
}

/** A node forgets what it has not persisted, and is back before its peers notice. */
function crash(prng: Prng): Tactic {
  const params = { hits: prng.pick(triggerTargets) };
  return { ...watching(prng), strike: { fault: 'kill', durationMs: prng.int(5, 100), params } };
}

/** A message arrives after a later one of its kind. */
function overtaken(prng: Prng, duplicates: boolean): Tactic {
  const mode = duplicates && prng.chance(0.5) ? 'duplicate' : 'hold';
  return { ...watching(prng), mode, until: prng.chance(0.7) ? 'overtaken' : 'end' };
}

/** A request arrives after its sender has given up on it and moved on. Over TCP, that is the only source of old messages. */
function straggler(prng: Prng): Tactic {
  return { mode: 'hold', scope: 'one', until: 'end', durationMs: prng.int(600, 2500) };
}

/** One step of the protocol does not happen for a while. That can stop the whole system, so it is short. */
function blocked(prng: Prng): Tactic {
  const mode = prng.pick(['drop', 'hold'] as const);
  return { mode, scope: prng.pick(trapScopes), until: 'end', durationMs: prng.int(100, 1000) };
}

/**
 * A run uses one mix, so that tactics do not get in each other's way (Groce et al., Swarm Testing, 2012). Something must cause the
 * elections and repairs whose messages are rare: the timed entries, or else `cutOff`.
 */
const mixes: readonly Mix[] = [
  { isTimed: true, tactics: [staleResponse] },
  { isTimed: true, tactics: [staleResponse, crash] },
  { isTimed: true, tactics: [crash, overtaken, blocked] },
  { isTimed: false, tactics: [cutOff] },
  { isTimed: false, tactics: [cutOff, crash] },
  { isTimed: false, tactics: [cutOff, overtaken, blocked] },
];

/** For a system that gets no duplicates. A straggler seldom matters, so it has half of the runs. */
const mixesOverTcp: readonly Mix[] = mixes.flatMap((mix) => [mix, { isTimed: false, tactics: [straggler] }]);

function watching(prng: Prng): Tactic {
  return { mode: 'pass', scope: 'one', until: 'end', durationMs: prng.int(200, 3000) };
}

function isolation(prng: Prng, hits: string): Omit<Entry, 'atMs'> {
  const params = { hits, mode: 'hold', outlastsWriteMs: prng.int(1, 80) };
  return { fault: 'partition', durationMs: prng.int(500, 2500), params };
}

export function withTraps(
  timed: readonly ScheduleEntry[],
  prng: Prng,
  { timeLimitSeconds, duplicates = false }: ScheduleOptions,
): readonly ScheduleEntry[] {
  const { startMs, endMs } = faultyPhase(timeLimitSeconds);
  const { isTimed, tactics } = prng.pick(duplicates ? mixes : mixesOverTcp);
  const entries = isTimed ? [...timed] : [];
  const add = (entry: Entry): number =>
    entries.push({ id: entries.length, ...entry, seed: String(prng.next()) }) - 1;
  for (let atMs = Math.round(startMs); atMs < endMs; atMs += prng.int(1, gapMsMax)) {
    const { strike, durationMs, ...params } = prng.pick(tactics)(prng, duplicates);
    const within = (wantedMs: number): number => Math.min(wantedMs, Math.ceil(endMs - atMs));
    const after = add({ fault: messageFault, atMs, durationMs: within(durationMs), params });
    if (strike !== undefined)
      add({ ...strike, atMs, durationMs: within(strike.durationMs), params: { ...strike.params, after } });
  }
  return entries.sort((a, b) => a.atMs - b.atMs || a.id - b.id);
}
