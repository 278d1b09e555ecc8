/** Decides whether a pass needs a failover, and plans the fault that brings one about. */
import type { RunConfig } from '../contract/config.ts';
import type { FailoverDemand } from '../contract/failover.ts';
import type { System } from '../contract/system.ts';
import { heldEntries, leaderRemovals } from '../faults/heldFault.ts';

export interface FailoverTiming {
  /** Whether the user gave the schedule or the time limit. */
  readonly isOwnTiming: boolean;
  /** Whether the run may end with a held fault. */
  readonly holdsFault: boolean;
}

export function withFailover(config: RunConfig, model: System, timing: FailoverTiming): RunConfig {
  // A directed test brings about its own situation.
  if (model.leaderless === true || config.test !== undefined) return config;
  const builtIn = config.faults.filter((fault) => model.customFaults?.includes(fault) !== true);
  const removals = leaderRemovals(builtIn, model.declaredFaults);
  const failover = demandOf(config, model, removals.length > 0, timing);
  if (failover !== 'required' || !timing.holdsFault) return { ...config, failover };
  return {
    ...config,
    failover,
    schedule: [...config.schedule, ...heldEntries(removals, config)],
  };
}

/** Whether the system has a leader that another node may replace. */
export function mayFailOver(
  model: System,
  { nodes, options }: Pick<RunConfig, 'nodes' | 'options'>,
): boolean {
  const timeoutMs = model.failoverTimeoutMs?.(options);
  // The models that state a timeout elect by majority, which one of two nodes is not.
  const nodesMin = timeoutMs === undefined ? 2 : 3;
  return model.leaderless !== true && timeoutMs !== null && nodes >= nodesMin;
}

function demandOf(
  config: RunConfig,
  model: System,
  canRemoveLeader: boolean,
  { isOwnTiming }: FailoverTiming,
): FailoverDemand {
  if (!mayFailOver(model, config)) return 'fixed-leader';
  if (!canRemoveLeader) return 'no-fault';
  return isOwnTiming ? 'own-timing' : 'required';
}
