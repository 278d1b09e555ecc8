/** If only a failed operation wrote a value that was read, every checker must name that operation. */
import assert from 'node:assert/strict';
import { unlimited } from '../../../harness/checkers/budget.ts';
import type { Checker } from '../../../harness/checkers/checker.ts';
import { causal } from '../../../harness/checkers/causal/causal.ts';
import { linearizable } from '../../../harness/checkers/linearizable/linearizable.ts';
import { onlyWritten } from '../../../harness/checkers/objects/onlyWritten.ts';
import { regular } from '../../../harness/checkers/staleness/regular.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { casRegister } from '../../../harness/specs/register.ts';
import { parseDrawing } from './notation.ts';

const checkers: readonly Checker[] = [
  linearizable(casRegister),
  causal('ccv', casRegister),
  regular(casRegister),
  onlyWritten(casRegister),
];

function explanations(drawing: string): readonly string[] {
  const history = History.of(parseDrawing(drawing).history);
  return checkers.map((checker) => {
    const { valid, anomalies } = checker.check(history, unlimited);
    assert.equal(valid, false, checker.name);
    return anomalies[0]?.explanation ?? '';
  });
}

describe('a value written only by a failed operation', () => {
  it('is attributed to the failed write, failed cas or mismatched cas', () => {
    for (const [drawing, name] of [
      ['p0  |- write 7 -x  |- read -> 7 -|', 'write 7'],
      ['p0  |- write 1 -|  |- cas [1,7] -x  |- read -> 7 -|', 'cas [1,7]'],
      ['p0  |- write 1 -|  |- cas [2,7] -> false -|  |- read -> 7 -|', 'cas [2,7]'],
    ] as const)
      for (const explanation of explanations(drawing)) {
        assert.match(explanation, /failed/, drawing);
        assert(explanation.includes(name), explanation);
      }
  });

  it('is not attributed to a write that started after the read', () => {
    for (const explanation of explanations('p0  |- read -> 7 -|  |- write 7 -x'))
      assert.doesNotMatch(explanation, /failed/);
  });
});
