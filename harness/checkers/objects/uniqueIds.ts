/** Unique ids (Jepsen's `unique-ids`): no id is generated twice. */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { nullId } from '../../history/columns/interner.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { describeValue } from '../../specs/describe.ts';
import type { Checker } from '../checker.ts';
import type { Findings } from './findings.ts';
import { objectChecker, type Stats } from './objectChecker.ts';

/** Checks that all generated ids are distinct. O(operations). */
export function uniqueIds(): Checker {
  return objectChecker(
    { name: 'unique-ids', evidence: ['success'], meaning: message('checks-unique-ids') },
    check,
  );
}

function check(history: History, findings: Findings): Stats {
  const { events, operations } = history;
  const { length, f, outcome, output } = operations;

  const generate = events.fNames.find('generate');

  const firstRow = new Int32Array(events.values.size).fill(-1);
  let acknowledged = 0;
  let missing = 0;
  for (let row = 0; row < length; row++) {
    const id = output[row] ?? nullId;
    if (f[row] !== generate || outcome[row] !== okOutcome) continue;
    if (id === nullId) {
      missing++;
      continue;
    }
    acknowledged++;
    const first = firstRow[id] ?? -1;
    if (first === -1) firstRow[id] = row;
    else
      findings.add('duplicate-id', [first, row], (one, other) => {
        const value = describeValue(events.values.get(id));
        return `${one} and ${other} both returned the id ${value}`;
      });
  }
  if (acknowledged === 0) findings.markUnknown(message('no-ids'));
  else if (missing > 0) findings.markUnknown(message('missing-ids', { count: missing }));
  return { acknowledged, duplicated: findings.count('duplicate-id') };
}
