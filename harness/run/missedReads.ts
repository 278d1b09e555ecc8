/**
 * Repeats the final reads of replicas that the rounds left unanswered (workloads/settlingReads.ts). A round asks for all keys at
 * once and in the same order, so a node that limits its rate may reject the same ones until the deadline. Here each read is
 * retried by itself, with pauses. A node that served no final read at all is not asked again.
 */
import type { NodeId } from '../base/ids.ts';
import { appendTo } from '../checkers/graph/groups.ts';
import { operationsOf, type Op } from '../contract/event.ts';
import { concat, delay, limit, perKeyGroups, repeat, untilOk, type Generator } from '../generator/index.ts';
import { specOfWorkload } from '../generator/workload.ts';
import { nameOfValue } from '../specs/describe.ts';
import type { FinishedRun, Step } from './followUp.ts';

/** The final reads of one key at one node. */
interface Asked {
  readonly invocation: Op;
  /** The name of the last value that it returned. */
  readonly served: string | undefined;
  /** The failures since then. */
  readonly failures: number;
}

/** Reads fail occasionally. */
const failuresMin = 3;
const attemptsMax = 20;
const retryMs = 250;

export function* missedReads(run: FinishedRun): Iterable<Step> {
  const { history, workload, settling, hasFinalReads, clients, port, timings, config } = run;
  if (settling === undefined || !hasFinalReads) return;
  const missed = missedIn(finalReadsIn(history, specOfWorkload(workload)?.observers ?? []));
  if (missed.size === 0) return;
  const keys = [...missed.keys()];
  const reads = perKeyGroups({
    groups: config.concurrency,
    key: (index) => keys[index] ?? null,
    generator: (key) => concat(missed.get(key)!.map(untilServed)),
  });
  clients.startFinalReads({ adapt: () => reads });
  yield { endNs: port.inMs(timings.finalReadsTimeoutMs), dispatch: (nowNs) => clients.dispatch(nowNs) };
}

/** By key and node. */
function finalReadsIn(history: readonly Op[], observers: readonly string[]): Map<string, Map<NodeId, Asked>> {
  const startIndex = history.findLastIndex(({ process }) => process === 'nemesis');
  const byKey = new Map<string, Map<NodeId, Asked>>();
  for (const { invocation, completion } of operationsOf(history)) {
    const { index, f, key, node } = invocation;
    if (index < startIndex || !observers.includes(f) || key === undefined || node === undefined) continue;
    const byNode = byKey.get(key) ?? new Map<NodeId, Asked>();
    const { served, failures = 0 } = byNode.get(node) ?? {};
    const asked =
      completion?.type === 'ok'
        ? { invocation, served: nameOfValue(completion.value), failures: 0 }
        : { invocation, served, failures: failures + 1 };
    byKey.set(key, byNode.set(node, asked));
  }
  return byKey;
}

/** The reads that kept failing, of the keys on which not all nodes have been seen to agree. */
function missedIn(
  byKey: ReadonlyMap<string, ReadonlyMap<NodeId, Asked>>,
): ReadonlyMap<string, readonly Op[]> {
  const serving = new Set<NodeId>();
  for (const byNode of byKey.values())
    for (const [node, { served }] of byNode) if (served !== undefined) serving.add(node);
  const missed = new Map<string, Op[]>();
  for (const [key, byNode] of byKey) {
    const values = new Set([...byNode.values()].map(({ served }) => served));
    if (values.size === 1 && !values.has(undefined)) continue;
    for (const [node, { invocation, failures }] of byNode)
      if (serving.has(node) && failures >= failuresMin) appendTo(missed, key, invocation);
  }
  return missed;
}

/** The next read may go to another node, which a sticky session must not. */
function untilServed({ f, value, node }: Op): Generator {
  const read = { f, value, node: node!, endsSession: true };
  return untilOk(limit(attemptsMax, delay(retryMs, repeat(read))));
}
