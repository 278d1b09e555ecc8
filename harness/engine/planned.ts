/** Builds the run of a plan, in the same way for every command and both runtimes. */
import { hookedFault } from '../contract/memberHooks.ts';
import { stretchOf } from '../contract/pace.ts';
import { absencesMaxMs } from '../run/absences/absences.ts';
import type { PlannedRun } from '../run/plannedRun.ts';
import { Runner } from '../run/runner.ts';
import type { RunnerOptions } from '../run/runnerOptions.ts';
import { settlingFor } from '../run/sessions.ts';
import type { Plan } from './plan.ts';

/** Healing, recovery and final reads have their own timeouts. A run that overruns by this much is hung. */
const graceMs = 60_000;

/** How long a run may take before it counts as hung. */
export function deadlineMsOf({ target, description, config, workload }: Plan): number {
  const settleMs = settlingFor(description.claim, config.guarantee)?.deadlineMs ?? 0;
  // Both healing and recovery may wait for a node to start.
  const restartsMs = 2 * (target.startupMs ?? 0) + rejoinMsOf({ target, config });
  const endingMs = graceMs * stretchOf(description.pace.value);
  const mainMs = config.timeLimitSeconds * 1000 + absencesMaxMs(config);
  return mainMs + endingMs + settleMs + restartsMs + (workload.finalMs ?? 0);
}

function rejoinMsOf({ target, config }: Pick<Plan, 'target' | 'config'>): number {
  if (!config.faults.includes(hookedFault)) return 0;
  return target.runnerOptions?.(config).timings?.membersTimeoutMs ?? 0;
}

/** `clients` overrides how the target's clients behave. */
export function runnerOf(
  plan: Plan,
  clients: Pick<
    RunnerOptions,
    'profile' | 'timings' | 'sampling' | 'overtimeMs' | 'lead' | 'isLive' | 'hasSteadyNetwork'
  > = {},
): PlannedRun {
  const { target, config, model, workload, stalls, awaitsCatchUp } = plan;
  const { state } = target;
  const profile = clients.profile ?? plan.profile;
  const options = {
    config,
    workload,
    description: plan.description,
    membership: model.membership,
    memberHooks: model.memberHooks,
    state,
    stalls,
    awaitsCatchUp,
    asksEdgeCases: plan.asksEdgeCases,
    ...target.runnerOptions?.(config),
    ...clients,
    profile,
  };
  return plan.scripted?.(options) ?? new Runner(options);
}
