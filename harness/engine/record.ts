/** Collects what was observed during a run on real processes. */
import { serviceOf } from '../client/profile.ts';
import { nsPerMs, type Op } from '../contract/event.ts';
import type { BypassObservations } from '../contract/evidence.ts';
import { phrasesOf } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { InvariantFindings, StateFindings } from '../contract/state.ts';
import { failureWarnings } from '../results/failureWarnings.ts';
import { unreadWarnings } from '../run/preflight/unreadValues.ts';
import { undemandedProgress } from '../run/progress/undemanded.ts';
import type { PlannedRun } from '../run/plannedRun.ts';
import { linkProbes } from '../runtime/process/linkReport.ts';
import type { RunningSystem } from '../targets/systemUnderTest.ts';
import type { NodeOutput } from './nodeOutput.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { missingPowerLoss } from './faultChoice.ts';
import type { Plan } from './plan.ts';
import { scheduleWarnings } from './scheduleFile.ts';

/** A run on real processes that has just ended. Its system is still up. */
interface EndedRun {
  readonly run: PlannedRun;
  readonly system: RunningSystem;
  readonly history: readonly Op[];
  readonly interrupted: boolean;
  readonly durationMs: number;
  /** What the nodes' own record of their state shows. */
  readonly ofNodes?: InvariantFindings | undefined;
  readonly output?: NodeOutput;
  readonly busyShare?: number | undefined;
  readonly ofLinks?: BypassObservations | undefined;
}

export interface RecordedOnProcesses extends Recorded {
  readonly sampled?: StateFindings | undefined;
}

export async function recordedOf(
  plan: Plan,
  { run, system, history, interrupted, durationMs, ofNodes, output, ofLinks, busyShare }: EndedRun,
): Promise<RecordedOnProcesses> {
  const { target, config, workload, profile, defaultFaults } = plan;
  const view = run.view(durationMs * nsPerMs);
  const systemWarnings = (await system.warnings?.()) ?? [];
  const linkCounts = linkProbes(await system.cluster.traffic());
  const sampled = run.states?.findings(ofNodes);
  // Whether a request of a test function has failed is for its assertions to say.
  const operations = workload.isTestFunction ? [] : history;
  const service = serviceOf(profile);
  const { applied, hasListedLinks } = system.cluster;
  const linkMessages = Object.values(linkCounts).reduce((sum, count) => sum + count, 0);
  return {
    history,
    failure: sampled?.failure ?? run.stall ?? null,
    interrupted,
    sampled,
    probes: view.probes,
    linkCounts,
    ...(busyShare !== undefined && { busyShare }),
    observed: {
      ...run.observed,
      applied: applied.counts,
      linkMessages,
      ...ofLinks,
      ...(hasListedLinks && { hasListedLinks }),
    },
    ...(defaultFaults && { defaultFaults }),
    warnings: [
      ...(target.warnings?.(config) ?? []),
      ...missingPowerLoss(plan, processRuntime),
      ...scheduleWarnings(target.model, config),
      ...phrasesOf(view, view.warnings),
      ...undemandedProgress(plan),
      ...systemWarnings,
      ...failureWarnings(
        operations,
        profile,
        (invocation) => workload.action(invocation, service),
        output?.by,
      ),
      ...(output?.exceptionWarnings() ?? []),
      ...unreadWarnings(operations, profile),
    ],
  };
}
