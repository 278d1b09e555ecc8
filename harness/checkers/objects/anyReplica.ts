/**
 * Handles histories that do not record which node responded. Checkers then attribute all responses to one node, which
 * is right for a linearizable store but not for replicas that may lag. A violation therefore counts only if it
 * remains when every operation is assigned to its own replica.
 */
import { unknownVerdict } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import { Names, noName } from '../../history/columns/interner.ts';
import type { Checker } from '../checker.ts';

/** Wraps a checker so that a violation that replication lag could explain becomes `unknown`. */
export function anyReplica(checker: Checker): Checker {
  return {
    ...checker,
    check: (history, budget) => {
      const verdict = checker.check(history, budget);
      if (verdict.valid !== false || history.events.nodeNames.size > 0) return verdict;
      const perReplica = checker.check(withReplicas(history), budget);
      if (perReplica.valid === false) return verdict;
      const [anomaly] = verdict.anomalies;
      return unknownVerdict(
        `the history does not record which node served each operation, and replication lag could explain this: ${anomaly?.explanation ?? ''}`,
      );
    },
  };
}

/** The history with every operation assigned to its own node. O(operations). */
function withReplicas(history: History): History {
  const { events, operations } = history;
  const nodeNames = new Names();
  const node = new Int32Array(events.length).fill(noName);
  for (let row = 0; row < operations.length; row++)
    node[operations.start[row] ?? 0] = nodeNames.idOf(`replica ${row}`);
  return history.answeredBy({ node, nodeNames });
}
