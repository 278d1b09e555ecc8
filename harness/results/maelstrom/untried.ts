/** Tells the author of a program that fails here, but may pass under Maelstrom, what this run did in addition. Pure. */
import type { RunConfig } from '../../contract/config.ts';
import { wrongRefusalKind, type Op } from '../../contract/event.ts';
import { listOf, message, type Phrase } from '../../contract/messages/index.ts';
import type { Results } from '../../contract/results.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import { decidingVerdicts } from '../standing.ts';
import type { FinalReads } from './finalReads.ts';

interface FailedRun {
  readonly config: RunConfig;
  readonly history: readonly Op[];
  readonly finalReads: FinalReads | undefined;
}

const offsetKinds = new Set(['nonmonotonic-commit', 'never-committed']);
/** The challenges of these workloads have two clients for each node, and the others one. */
const withTwoClients = new Set(['kafka', 'rw-register']);

export function untriedWarnings(results: Results, run: FailedRun): readonly Phrase[] {
  const check = untriedCheck(results, run);
  if (check !== undefined) return [message('maelstrom.untried', { why: check })];
  if (run.config.maelstrom?.challenge === undefined) return [];
  return [
    ...unnoticedNodes(results, run).map((why) => message('maelstrom.untried', { why })),
    ...harderConditions(results, run).map((why) => message('maelstrom.harder', { why })),
  ];
}

/** Maelstrom's checker of sets (Jepsen's `set-full`) counts a value as lost only if the very last read lacks it. */
function unnoticedNodes({ internalFailure }: Results, { config, finalReads }: FailedRun): readonly Phrase[] {
  if (config.workload !== 'set' || finalReads?.wrong === undefined) return [];
  if (internalFailure !== undefined && internalFailure.kind !== 'stale-final-read') return [];
  const { right, all } = finalReads.nodes;
  return right > 0 ? [message('maelstrom.untried-nodes', { complete: right, all })] : [];
}

/** Set if every violation was found by a check that Maelstrom lacks. */
function untriedCheck(results: Results, { config, history, finalReads }: FailedRun): Phrase | undefined {
  if (results.internalFailure !== undefined) return undefined;
  const violated = decidingVerdicts(results).filter(([, { valid }]) => valid === false);
  const anomalies = violated.flatMap(([, verdict]) => verdict.anomalies);
  if (anomalies.length === 0) return undefined;
  if (anomalies.every(({ kind }) => offsetKinds.has(kind))) return message('maelstrom.untried-offsets');
  if (config.workload === 'register' && anomalies.every((anomaly) => restsOnError(anomaly, history)))
    return message('maelstrom.untried-errors');
  if (violated.every(([name]) => name === 'edge-cases')) return message('maelstrom.untried-edge-case');
  if (finalReads !== undefined && finalReads.wrong === undefined) return message('maelstrom.untried-reads');
  return undefined;
}

/** A read that gets error 20 is recorded as one of null. */
function restsOnError(anomaly: Anomaly, history: readonly Op[]): boolean {
  const isEmptyRead = ({ f, type, value }: Op): boolean => f === 'read' && type === 'ok' && value === null;
  return anomaly.kind === wrongRefusalKind || anomaly.ops.some((index) => isEmptyRead(history[index]!));
}

/** Nothing shows whether the failure depends on them. */
function harderConditions({ faults }: Results, { config, history }: FailedRun): readonly Phrase[] {
  const others = Object.keys(faults).filter((name) => name !== 'partition' && faults[name]!.injected > 0);
  const perNode = withTwoClients.has(config.workload) ? 2 : 1;
  const most = config.concurrency > perNode * config.nodes ? mostRequestsAtANode(history) : 0;
  return [
    ...(others.length > 0 ? [message('maelstrom.untried-faults', { faults: listOf(others, 'and') })] : []),
    ...(most > perNode ? [message('maelstrom.untried-clients', { most, perNode })] : []),
  ];
}

function mostRequestsAtANode(history: readonly Op[]): number {
  const open = new Map<Op['process'], Op['node']>();
  let most = 0;
  for (const { process, type, node } of history) {
    if (type !== 'invoke') {
      open.delete(process);
      continue;
    }
    open.set(process, node);
    most = Math.max(most, [...open.values()].filter((other) => other === node).length);
  }
  return most;
}
