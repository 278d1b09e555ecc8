import assert from 'node:assert/strict';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import { unlessUnread } from '../../../../harness/checkers/objects/index.ts';
import type { Validity } from '../../../../harness/contract/verdict.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { casRegister } from '../../../../harness/specs/register.ts';
import { parseDrawing } from '../notation.ts';

const checker = unlessUnread(
  { name: 'easy', meaning: 'all is well', check: () => ({ valid: true, anomalies: [], stats: {} }) },
  casRegister,
);

/** The validity of a history whose failed reads have this error. */
function validityOf(drawing: string, error = 'timeout'): Validity {
  const history = parseDrawing(drawing).history.map((op) => (op.type === 'fail' ? { ...op, error } : op));
  return checker.check(History.of(history), nodeBudget(1000)).valid;
}

describe('a level that implies durability', () => {
  const tries = (count: number): string => '|- x: read -x  '.repeat(count);
  const alone = (end: string): string => `p0@n1  |- x: write 1 -|  ${end}  |- y: read -> null -|`;

  it('is unknown if every read of acknowledged data fails or times out', () => {
    for (const error of ['timeout', '503 no quorum', 'connection refused'])
      assert.equal(validityOf(alone(tries(3)), error), 'unknown', error);
    assert.equal(validityOf(`p0@n1  |- x: write 1 -|  ${tries(3)}`), 'unknown', 'no node responds');
  });

  it('holds if reads fail only occasionally, or the run is cut short', () => {
    assert.equal(validityOf(alone(tries(2))), true);
    assert.equal(validityOf(alone(`${tries(3)}|- x: read -> 1 -|`)), true);
    assert.equal(validityOf(alone(`${tries(3)}|- y: write 1 -|`)), true);
  });

  it('holds if the failed reads all went to a node that is down while others respond', () => {
    const readingAt = (node: string): string => `
p0@n1  |- x: write 1 -|                                    |- y: read -> null -|
p1@${node}                   ${tries(3)}`;
    assert.equal(validityOf(readingAt('n1')), 'unknown');
    assert.equal(validityOf(readingAt('n2')), true);
  });
});
