/**
 * Definitions shared by the models with a replicated log: their client API, and their claims when reads may be stale.
 */
import type { Claim, ConvergenceTiming } from '../../harness/contract/claim.ts';
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { NodeModel } from '../kernel/model.ts';
import { checkedMachine, machineOf } from '../machines/index.ts';

export const logModel = {
  workloads: ['register'],
  api: 'key-value',
  sized: checkedMachine,
  servedApi: (options) => (machineOf(options) === 'sql' ? 'sql' : 'key-value'),
} satisfies Partial<NodeModel>;

/**
 * These hold whichever node serves reads, as long as the log loses nothing: updates take effect in log order, and a read
 * sees a prefix of the log. Locks and stock are decided in the log, never by a read.
 */
export const logGuarantees: readonly Guarantee[] = [
  'serializable',
  'no-lost-writes',
  'mutual-exclusion',
  'never-oversold',
];

/**
 * The claim when any node serves reads from local state. Without `converges`, a node that lags during the final reads
 * would appear to have lost writes. Proxies spread reads over the nodes, which rules out session guarantees.
 */
export function localReadsClaim(isProxied: boolean, converges: ConvergenceTiming): Claim {
  if (isProxied) {
    return {
      guarantees: ['convergence', ...logGuarantees],
      because: 'proxies spread reads over nodes that may lag, but no node loses a committed write',
      converges,
    };
  }
  return {
    guarantees: [
      'monotonic-reads',
      'monotonic-writes',
      'writes-follow-reads',
      'convergence',
      ...logGuarantees,
    ],
    because:
      "each node serves reads from its own copy of the committed log, which never shrinks and eventually catches up, but may lack the client's latest writes",
    sessions: 'reads-at-one-node',
    converges,
  };
}

/** Replication may have to wait for an election, which takes up to twice the shortest timeout. */
export function logConvergence(timeoutMs: number, heartbeatMs: number): ConvergenceTiming {
  return { intervalMs: 2 * timeoutMs + 2 * heartbeatMs, deadlineMs: 10_000 + 20 * timeoutMs };
}
