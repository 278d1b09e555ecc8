/** Decides whether a pass needs a failover, and plans the fault that brings one about. */
import type { RunConfig } from '../contract/config.ts';
import type { FailoverDemand } from '../contract/failover.ts';
import { replicationOf, type Replication } from '../contract/replication.ts';
import type { System } from '../contract/system.ts';
import { heldEntries, leaderRemovals } from '../faults/heldFault.ts';

export interface FailoverTiming {
  /** Whether the user gave the schedule or the time limit. */
  readonly isOwnTiming: boolean;
  /** Whether the run may end with a held fault. */
  readonly holdsFault: boolean;
}

export function withFailover(config: RunConfig, model: System, timing: FailoverTiming): RunConfig {
  const replication = replicationOf(model, config);
  // A directed test brings about its own situation.
  if (replication.leadership === 'none' || config.test !== undefined) return config;
  const builtIn = config.faults.filter((fault) => model.customFaults?.includes(fault) !== true);
  const removals = leaderRemovals(builtIn, model.declaredFaults);
  const failover = demandOf(replication, removals.length > 0, timing);
  if (failover !== 'required' || !timing.holdsFault) return { ...config, failover };
  return {
    ...config,
    failover,
    schedule: [...config.schedule, ...heldEntries(removals, config)],
  };
}

function demandOf(
  { mayFailOver }: Replication,
  canRemoveLeader: boolean,
  { isOwnTiming }: FailoverTiming,
): FailoverDemand {
  if (!mayFailOver) return 'fixed-leader';
  if (!canRemoveLeader) return 'no-fault';
  return isOwnTiming ? 'own-timing' : 'required';
}
