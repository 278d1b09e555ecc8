/**
 * Repeats the final reads while they lack acknowledged writes. A store that applies writes in the background, as
 * behind a queue, has not lost them. The earlier reads stay in the history, so they still count against a guarantee
 * that forbids stale reads.
 */
import type { NodeId } from '../base/ids.ts';
import { nodeBudget } from '../checkers/budget.ts';
import type { Op } from '../contract/event.ts';
import { mapOperations, type Generator } from '../generator/index.ts';
import { History } from '../history/columns/history.ts';
import { implies } from '../verdict/levels.ts';
import { pauseUntil, type FinishedRun, type Step } from './followUp.ts';
import { lossCheckerOf, writeOrderOf } from './lossChecker.ts';
import type { RunnerOptions } from './runnerOptions.ts';

/** The pause before each repetition, as a share of the timeout for final reads: 0.25 s to 4 s by default. */
const pauses = [0.025, 0.05, 0.1, 0.2, 0.4];

/** The check is near-linear, so only an unusual history uses this up. Its final reads are then not repeated. */
const budgetPerEvent = 1000;

export function* lateWrites(run: FinishedRun, { description }: RunnerOptions): Iterable<Step> {
  const { history, workload, levels, clients, port, timings, hasFinalReads } = run;
  const order = writeOrderOf(description.claim, run.config, run.faults.leaderWatch.observed);
  const checker = lossCheckerOf(workload, order.value);
  if (!hasFinalReads || checker === null || !levels.some((level) => implies(level, 'no-lost-writes'))) return;
  const endNs = port.inMs(timings.finalReadsTimeoutMs);
  for (const pause of pauses) {
    const startNs = port.inMs(pause * timings.finalReadsTimeoutMs);
    if (startNs >= endNs) return;
    const { anomalies } = checker.check(History.of(history), nodeBudget(budgetPerEvent * history.length));
    // No later read can undo what a cas has shown.
    if (anomalies.every(({ kind }) => kind === 'rolled-back')) return;
    yield pauseUntil(startNs);
    clients.startFinalReads({ adapt: (reads) => atSameNodes(reads, history) });
    yield { endNs, dispatch: (nowNs) => clients.dispatch(nowNs) };
  }
}

/** Sends each read to the node that last served its key. A failed read at another node would leave a real loss in doubt. */
function atSameNodes(reads: Generator, history: readonly Op[]): Generator {
  const servers = new Map<string | undefined, NodeId | undefined>();
  for (const { type, key, node } of history) if (type === 'ok') servers.set(key, node);
  return mapOperations((op) => {
    const node = op.node ?? servers.get(op.key);
    return node === undefined ? op : { ...op, node };
  }, reads);
}
