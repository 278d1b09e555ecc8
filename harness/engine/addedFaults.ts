/**
 * The faults that a user's program gets on top of a drawn schedule: one of the run's own before the first write, and unless the user
 * chose the faults, skewed clocks and power losses. Each has a random stream of its own, so the rest of the schedule stays as drawn.
 */
import type { Prng } from '../base/prng.ts';
import type { RunConfig } from '../contract/config.ts';
import { paceOf, stretchOf } from '../contract/pace.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { faultyPhase, type FaultyPhase } from '../faults/schedule.ts';
import { afterSend } from '../faults/triggered.ts';
import type { Plan } from './planner.ts';

type Entry = Omit<ScheduleEntry, 'id' | 'seed'>;
type Span = Pick<ScheduleEntry, 'atMs' | 'durationMs'>;

/** The other runs begin with healthy writes, from which Ordeal learns the leader and the refusals. */
const openingShare = 0.25;
/** The faults that keep a node from hearing of a write. A pause would only delay it. */
const openingFaults = ['partition', 'kill'];
const skewedShare = 0.25;
/** Longer than the gap between two writes. A larger step would also stop the timers that a program runs on the wall clock. */
const skewMs = { min: 200, max: 2000 };
/** The others stay kills, after which a node may read data that it has not synced. */
const killsToPowerLossShare = 0.7;
/** The other seeds remain for the bugs that need a node to keep its memory. */
const afterSendShare = 0.7;

/** In some runs, one node is away from the start. Workloads that open with a set-up operation need all nodes for it. */
export function withOpeningFault<Planned extends Plan>(plan: Planned, prng: Prng): Planned {
  const { config, description, workload } = plan;
  const possible = openingFaults.filter((fault) => config.faults.includes(fault));
  if (config.submission === undefined || config.nodes < 2 || workload.precondition !== undefined) return plan;
  if (possible.length === 0 || !prng.chance(openingShare)) return plan;
  const fault = prng.pick(possible);
  const { nodes } = description.roster;
  // Without a fixed leader there would be no write to miss.
  const node = prng.pick(config.failover === 'fixed-leader' ? nodes.slice(1) : nodes);
  const mode = fault === 'partition' ? { mode: prng.pick(['drop', 'reset']) } : {};
  const params = { nodes: [node], ...mode, beforeFirstWrite: true };
  // It takes the place of the warm-up.
  return withEntry(plan, { fault, atMs: 0, durationMs: Math.round(phaseOf(config).startMs), params }, prng);
}

/** In some runs of a program that claims to survive it, every node's wall clock is off by its own amount, for half of the time. */
export function withSkewedClocks<Planned extends Plan>(plan: Planned, prng: Prng): Planned {
  const { config, description } = plan;
  const isClaimed =
    config.submission !== undefined && description.survives.value?.includes('clocks') === true;
  if (!isClaimed || config.faults.includes('clock')) return plan;
  if (config.nodes < 2 || !prng.chance(skewedShare)) return plan;
  const span = partOfPhase(config, 1 / 2, prng);
  const params = { target: 'all', offsetMs: prng.int(skewMs.min, skewMs.max), driftMs: 0, isAdded: true };
  return withEntry(plan, { fault: 'clock', ...span, params }, prng);
}

/** For a timed seed of a program that claims to survive them. Most kills become power losses, and there is at least one. */
export function withTimedPowerLosses<Planned extends Plan>(plan: Planned, prng: Prng): Planned {
  const { config } = plan;
  const schedule = config.schedule.map((entry) =>
    entry.fault === 'kill' && prng.chance(killsToPowerLossShare)
      ? { ...entry, fault: 'disk', params: { ...entry.params, damage: damageOf(config) } }
      : entry,
  );
  const { atMs } = partOfPhase(config, 1 / 10, prng);
  const params = { target: prng.pick(['one', 'majority', 'all']), damage: damageOf(config) };
  const loss = { fault: 'disk', atMs, durationMs: prng.int(20, 150), params };
  const timed = withEntry({ ...plan, config: { ...config, schedule } }, loss, prng);
  // They can keep a cluster from serving, and a short seed needs time in which operations succeed.
  return withAfterSends(timed, partOfPhase(config, 1 / 4, prng), prng);
}

/** For the rounds of such a program. */
export function withPowerLossesAfterSends<Planned extends Plan>(plan: Planned, prng: Prng): Planned {
  return withAfterSends(plan, { atMs: 0, durationMs: Math.floor(phaseOf(plan.config).endMs) }, prng);
}

/** In most seeds, nodes also lose power just after they send (guests/powerLossAfterSend.ts). */
function withAfterSends<Planned extends Plan>(plan: Planned, span: Span, prng: Prng): Planned {
  if (!prng.chance(afterSendShare)) return plan;
  const params = {
    after: afterSend,
    hits: 'sender',
    // Back before its peers notice, or only after they have moved on.
    downMs: prng.pick([5, 20, 100, 500]),
    damage: damageOf(plan.config),
  };
  return withEntry(plan, { fault: 'disk', ...span, params }, prng);
}

function damageOf({ tornWrites }: RunConfig): string {
  return tornWrites === true ? 'tear' : 'cut';
}

/** A slow program's schedule has been stretched as a whole. */
function phaseOf(config: RunConfig): FaultyPhase {
  const stretch = stretchOf(paceOf(config));
  const { startMs, endMs } = faultyPhase(config.timeLimitSeconds / stretch);
  return { startMs: startMs * stretch, endMs: endMs * stretch };
}

function partOfPhase(config: RunConfig, share: number, prng: Prng): Span {
  const { startMs, endMs } = phaseOf(config);
  const durationMs = Math.floor(share * (endMs - startMs));
  return { atMs: Math.floor(startMs + prng.next() * (endMs - startMs - durationMs)), durationMs };
}

function withEntry<Planned extends Plan>(plan: Planned, entry: Entry, prng: Prng): Planned {
  const { config } = plan;
  const id = Math.max(-1, ...config.schedule.map((one) => one.id)) + 1;
  const schedule = [...config.schedule, { id, ...entry, seed: String(prng.next()) }];
  const faults = [...new Set([...config.faults, entry.fault])];
  return { ...plan, config: { ...config, faults, schedule } };
}
