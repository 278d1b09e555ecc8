/**
 * Compares the replicas behind a proxy, which may never read from the one that has diverged. Once the reads through
 * the proxy are over, the nodes are asked whether they serve that read themselves (replicaSurvey.ts). The final reads
 * are then repeated at the proxies and at the nodes that do. If they do not, a run that takes each node away also
 * repeats them through the proxy without each node (absences/readsWithout.ts).
 */
import { replicasEventOf } from '../checkers/objects/behindProxy.ts';
import { isOfAbsences } from '../faults/heldFault.ts';
import { readWithoutEachNode } from './absences/readsWithout.ts';
import type { FinishedRun, Step } from './followUp.ts';
import { hasWholeRoster } from './progress/finalDemand.ts';
import { surveyReplicas } from './replicaSurvey.ts';
import type { RunnerOptions } from './runnerOptions.ts';

export function* replicaReads(run: FinishedRun, options: RunnerOptions): Iterable<Step> {
  const { roster, levels, settling, workload, clients, port, timings, hasFinalReads, history } = run;
  if (!roster.isProxied || roster.nodes.length < 2 || !hasFinalReads) return;
  const mayCut = cutsEachNode(options) && hasWholeRoster(history);
  if (!levels.includes('convergence') || workload.checker('convergence') === null || settling === undefined) {
    // A claim of fresh reads is broken by the copy to which the proxy falls back, too.
    if (mayCut) yield* readWithoutEachNode(run);
    return;
  }
  const isPartlyReplicated = Number(run.config.options['n']) < roster.nodes.length;
  const serving = isPartlyReplicated ? [] : yield* surveyReplicas(run);
  const direct = serving === null || serving.length < 2 ? [] : serving;
  const isIntact = serving !== null;
  const isComparedThroughProxy =
    direct.length === 0 && mayCut && isIntact && (yield* readWithoutEachNode(run));
  const compared = isComparedThroughProxy ? roster.nodes : direct;
  const hidden = roster.nodes.filter((node) => !compared.includes(node));
  clients.recordNemesis(replicasEventOf(compared, hidden, isComparedThroughProxy), port.nowNs);
  if (direct.length === 0) return;
  clients.startFinalReads({ members: [...direct, ...roster.fronts] });
  const endNs = port.inMs(timings.finalReadsTimeoutMs + settling.deadlineMs);
  yield { endNs, dispatch: (nowNs) => clients.dispatch(nowNs) };
}

/** Whether the run takes each node away with a partition. */
export function cutsEachNode({ config }: RunnerOptions): boolean {
  return config.schedule.some((entry) => isOfAbsences(entry) && entry.fault === 'partition');
}
