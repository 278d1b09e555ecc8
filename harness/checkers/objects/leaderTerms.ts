/** Checks that clients observe at most one leader per term (election safety, Raft §5.2). */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { nullId } from '../../history/columns/interner.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { describeValue } from '../../specs/describe.ts';
import { leader as leaderSpec, observationOf } from '../../specs/leader.ts';
import type { Checker } from '../checker.ts';
import type { Findings } from './findings.ts';
import { objectChecker } from './objectChecker.ts';
import { rowsByKey } from './rows.ts';

/** Checks `leader` operations, which return `{leader, term}`. A null leader is ignored. O(operations). */
export function leaderTerms(): Checker {
  return objectChecker(
    { name: 'leader-terms', evidence: ['success'], meaning: message('checks-leader-terms') },
    (history, findings) => {
      let terms = 0;
      for (const rows of rowsByKey(history, leaderSpec)) terms += checkGroup(history, rows, findings);
      if (terms === 0) findings.markUnknown(message('no-leader-named'));
      return { terms, violated: findings.count('two-leaders') };
    },
  );
}

/** The number of terms in which a leader was seen. */
function checkGroup(history: History, rows: Int32Array, findings: Findings): number {
  const { events, operations } = history;
  const { values, fNames } = events;
  const f = fNames.find('leader');
  /** Per term: the first row that returned its leader. */
  const firstRow = new Map<number, number>();
  const leaderAt = (row: number): number => {
    const observation = observationOf(values.get(operations.output[row] ?? 0));
    return observation ? values.idOf(observation.leader) : nullId;
  };
  const contradicted = new Set<number>();
  for (const row of rows) {
    if (operations.f[row] !== f || operations.outcome[row] !== okOutcome) continue;
    const observation = observationOf(values.get(operations.output[row] ?? 0));
    if (!observation) continue;
    const term = values.idOf(observation.term);
    const first = firstRow.get(term);
    if (first === undefined) firstRow.set(term, row);
    else if (leaderAt(first) !== leaderAt(row) && !contradicted.has(term)) {
      contradicted.add(term);
      const [one, other] = [leaderAt(first), leaderAt(row)].map((id) => describeValue(values.get(id)));
      findings.add(
        'two-leaders',
        [first, row],
        (earlier, later) =>
          `term ${describeValue(observation.term)} has two leaders: ${earlier} returned ${one}, and ${later} returned ${other}`,
      );
    }
  }
  return firstRow.size;
}
