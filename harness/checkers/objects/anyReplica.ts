/**
 * Histories that do not say which node answered. Checkers take all answers for those of one node, which a linearizable
 * store looks like; but replicas may lag behind where nobody forbids it. So a violation counts only if it also is one
 * when every operation is answered by a replica of its own.
 */
import { undecided } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import { Names, noName } from '../../history/columns/interner.ts';
import type { Checker } from '../checker.ts';

/** The same checker, which blames nobody for what a second replica explains. */
export function anyReplica(checker: Checker): Checker {
  return {
    ...checker,
    check: (history, budget) => {
      const verdict = checker.check(history, budget);
      if (verdict.valid !== false || history.events.nodeNames.size > 0) return verdict;
      const apart = checker.check(withReplicas(history), budget);
      if (apart.valid === false) return verdict;
      const [anomaly] = verdict.anomalies;
      return undecided(
        `the history does not record which node served each operation, and replication lag could explain this: ${anomaly?.explanation ?? ''}`,
      );
    },
  };
}

/** The history as if every operation had been answered by a node of its own. O(operations). */
function withReplicas(history: History): History {
  const { events, operations } = history;
  const nodeNames = new Names();
  const node = new Int32Array(events.length).fill(noName);
  for (let row = 0; row < operations.length; row++)
    node[operations.start[row] ?? 0] = nodeNames.idOf(`replica ${row}`);
  return history.answeredBy({ node, nodeNames });
}
