/**
 * Collects the evidence that a verdict still lacks after the final reads. Each follow-up looks at the history so far,
 * and does nothing if that already has what it would add.
 */
import type { NodeId } from '../base/ids.ts';
import type { Phrase } from '../contract/messages/index.ts';
import { readsWithoutMs } from './absences/readsWithout.ts';
import type { Next } from './director.ts';
import { edgeCases } from './edgeCases.ts';
import type { FinishedRun, FollowUp, Step } from './followUp.ts';
import { lateWrites } from './lateWrites.ts';
import { missedReads } from './missedReads.ts';
import { catchUp, firstCommitMs } from './progress/catchUp.ts';
import { demandAtEnd, finalDemand } from './progress/finalDemand.ts';
import { canCutFollower } from './progress/missedWrite.ts';
import { steadyLeader, steadyLeaderMs } from './progress/steadyLeader.ts';
import { recoveryWrite } from './recoveryWrite.ts';
import { cutsEachNode, replicaReads } from './replicaReads.ts';
import { surveyMs } from './replicaSurvey.ts';
import type { RunParts } from './runParts.ts';
import { checkedLevels, recoveryWriteMs, type RunnerOptions } from './runnerOptions.ts';
import { viewProbe } from './viewProbe.ts';

/** The writes come last, because they could repair what the reads should show. */
const followUps: readonly FollowUp[] = [
  missedReads,
  lateWrites,
  replicaReads,
  recoveryWrite,
  finalDemand,
  viewProbe,
  catchUp,
  steadyLeader,
  edgeCases,
];

/** The longest that all of them can take, with any wait before the final reads. */
export function followUpsMs(
  { timings, progress, settling, catchUpMs, recovery }: RunParts,
  options: RunnerOptions,
): number {
  const { description, config } = options;
  const { finalReadsTimeoutMs } = timings;
  const { isProxied } = description.roster;
  // The timing of replicas that may be read directly.
  const behindProxy = isProxied ? settling : undefined;
  const replicasMs = behindProxy && surveyMs(timings) + finalReadsTimeoutMs + behindProxy.deadlineMs;
  const demandMs = demandAtEnd(options) === undefined ? 0 : 2 * progress.limitMs;
  const withoutMs = isProxied && cutsEachNode(options) ? readsWithoutMs(config.nodes, timings) : 0;
  const progressMs = demandMs + (catchUpMs === 0 ? 0 : catchUpMs + firstCommitMs + steadyLeaderMs);
  const edgeCasesMs = options.asksEdgeCases === true ? finalReadsTimeoutMs : 0;
  // Missed reads, late writes and the view's probe each get the time of the final reads.
  return (
    3 * finalReadsTimeoutMs +
    recovery.quietMs +
    edgeCasesMs +
    (replicasMs ?? 0) +
    withoutMs +
    recoveryWriteMs(timings) +
    progressMs
  );
}

export class FollowUps {
  readonly warnings: Phrase[] = [];
  readonly observed: { viewChanged?: boolean } = {};
  private readonly steps: Iterator<Step, void>;
  private step: Step | void;

  constructor(parts: RunParts, options: RunnerOptions, hasFinalReads: boolean) {
    const { port, clients, faults, requests, progress, director, profile, timings, settling } = parts;
    const { config, description, workload, stalls, leader } = options;
    const { roster } = description;
    const run: FinishedRun = {
      port,
      clients,
      faults,
      requests,
      progress,
      director,
      profile,
      timings,
      settling,
      config,
      workload,
      stalls,
      roster,
      hasFinalReads,
      history: parts.history,
      catchUpMs: parts.catchUpMs,
      rejectedKinds: parts.responses.rejectedKinds,
      levels: checkedLevels(options),
      isAllDown: faults.nodes.every((node) => faults.down.includes(node)),
      fixedLeader: leader ?? (config.submission?.manifest.leader && roster.nodes[0]),
      canCutFollower: canCutFollower(options),
      warn: (warning) => this.warnings.push(warning),
      onViewProbed: (hasChanged) => (this.observed.viewChanged = hasChanged),
    };
    this.steps = stepsOf(run, options);
    this.step = this.steps.next().value;
  }

  get isProbing(): boolean {
    return this.step?.isProbing === true;
  }

  get isInEpilogue(): boolean {
    return this.step?.isEpilogue === true;
  }

  dispatch(nowNs: number): Next {
    for (; this.step !== undefined; this.step = this.steps.next().value) {
      const { endNs } = this.step;
      const next = nowNs < endNs ? this.step.dispatch(nowNs) : 'done';
      if (next !== 'done') return { untilNs: Math.min(next.untilNs ?? endNs, endNs) };
    }
    return 'done';
  }

  /** Returns false if the current step leaves the exit to be recorded as usual. */
  onExited(node: NodeId, why: string): boolean {
    this.step?.onExited?.(node, why);
    return this.step?.onExited !== undefined;
  }
}

function* stepsOf(run: FinishedRun, options: RunnerOptions): Generator<Step, void> {
  for (const followUp of followUps) yield* followUp(run, options);
}
