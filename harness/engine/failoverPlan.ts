/** Decides whether a pass needs a failover, and plans the held faults that bring one about. */
import { absenceLimits } from '../contract/absence.ts';
import { testsReferenceModel, type RunConfig } from '../contract/config.ts';
import { holdLimitSeconds, type FailoverDemand } from '../contract/failover.ts';
import { isTakeoverUnstated, mayFailOver, whyNoProgress } from '../contract/replication.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { isLeaderless } from '../contract/systemDescription.ts';
import { splitFaults } from '../faults/briefFaults.ts';
import { absenceEntries, heldEntries, leaderRemovals } from '../faults/heldFault.ts';
import type { RunPlan } from '../targets/systemUnderTest.ts';

export interface FailoverTiming {
  /** Whether the user gave the schedule or the time limit. */
  readonly isOwnTiming: boolean;
  /** Whether the user chose the kinds of fault. */
  readonly hasOwnFaults: boolean;
  /** Whether the run may end with a held fault. */
  readonly holdsFault: boolean;
  /** The names of the options that the user set. */
  readonly chosen: readonly string[];
}

type Planned = Pick<RunPlan, 'model' | 'description' | 'config'>;

export function withFailover(planned: Planned, timing: FailoverTiming): RunConfig {
  const { config, model, description } = planned;
  // A directed test brings about its own situation.
  if (config.test !== undefined) return config;
  const builtIn = config.faults.filter((fault) => !description.customFaults.includes(fault));
  const removals = leaderRemovals(builtIn, model.declaredFaults);
  const failover = isLeaderless(description) ? undefined : demandOf(planned, removals.length > 0, timing);
  const isRequired = failover === 'required';
  let held: readonly ScheduleEntry[] = [];
  if (timing.holdsFault && takesEachNode(planned, builtIn)) {
    // A test lists its own faults.
    const isLeftToOrdeal = !timing.isOwnTiming && !timing.hasOwnFaults && config.system === undefined;
    if (isRequired || isLeftToOrdeal) held = absenceEntries(builtIn, absenceLimitMs(planned, timing), config);
  } else if (timing.holdsFault && isRequired) held = heldEntries(removals, config);
  return { ...config, ...(failover && { failover }), schedule: [...config.schedule, ...held] };
}

function demandOf(
  { description, config }: Planned,
  canRemoveLeader: boolean,
  { isOwnTiming }: FailoverTiming,
): FailoverDemand {
  if (!mayFailOver(description.leadership, config.nodes)) return 'fixed-leader';
  if (!canRemoveLeader) return 'no-fault';
  return isOwnTiming ? 'own-timing' : 'required';
}

/** A test that gives its nodes several roles, or aims its faults, has said which nodes it can do without. */
function takesEachNode({ model, description }: Planned, faults: readonly string[]): boolean {
  const { nodes, roles } = description.roster;
  const hasRoles = model.rolesAt !== undefined && Object.keys(roles).length > 1;
  const isAimed = splitFaults(faults, model.declaredFaults).aimed.length > 0;
  return nodes.length > 1 && !hasRoles && !isAimed;
}

function absenceLimitMs({ description, config }: Planned, { chosen }: FailoverTiming): number {
  const leadership = description.leadership.value;
  const others = description.roster.nodes.slice(1);
  const isKnown = testsReferenceModel(config) || leadership === 'none';
  const isFixed = leadership === 'fixed' && (!isTakeoverUnstated(config) || chosen.includes('failover'));
  if (isFixed || (isKnown && whyNoProgress(description, others) === 'too-few')) return absenceLimits.shortMs;
  // A database's failover may be far slower than that of a program.
  if (config.system !== undefined) return 1000 * holdLimitSeconds;
  return Math.max(absenceLimits.usualMs, 2000 * (description.pace.value?.failoverSeconds ?? 0));
}
