import assert from 'node:assert/strict';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { noLostWrites } from '../../../../harness/checkers/objects/index.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { register } from '../../../../harness/specs/register.ts';
import { parseDrawing } from '../notation.ts';

/** The verdict for a history whose failed reads have this error. */
function verdictOf(drawing: string, error: string): Verdict {
  const { history } = parseDrawing(drawing);
  const ops = history.map((op) => (op.type === 'fail' ? { ...op, error } : op));
  return noLostWrites(register).check(History.of(ops), unlimited);
}

const allFail = `
p0@n1  |- x: write 1 -|  |- x: read -x
p1@n2  |- y: write 1 -|  |- x: read -x  |- y: read -> 1 -|
p2@n1                                   |- y: read -> 1 -|`;

describe('a key whose final reads all fail', () => {
  it('is lost if all nodes return 404 for it while serving other keys', () => {
    const { valid, anomalies } = verdictOf(allFail, '404');
    assert.equal(valid, false);
    assert.match(
      anomalies[0]?.explanation ?? '',
      /write 1 on x .* was acknowledged, but .* n1 and n2 returned 404/,
    );
  });

  it('is lost if several nodes return 404 and no other key is readable', () => {
    const forgotten = `
p0@n1  |- x: write 1 -|  |- x: read -> 1 -|  |- x: write 2 -|  |- x: read -x
p1@n2                    |- x: read -> 1 -|                    |- x: read -x`;
    assert.equal(verdictOf(forgotten, '404').valid, false);
    assert.equal(verdictOf(forgotten, '503').valid, 'unknown');
    assert.equal(verdictOf(forgotten.replaceAll('@n2', '@n1'), '404').valid, 'unknown', 'a single front end');
  });

  it('is unknown if the reads fail with other errors', () => {
    for (const error of ['503 no quorum', 'timeout', '4040'])
      assert.equal(verdictOf(allFail, error).valid, 'unknown', error);
  });

  it('is unknown if a node was not queried, or no read ever succeeded', () => {
    const oneFails = allFail.replace('p1@n2  |- y: write 1 -|  |- x: read -x', 'p1@n2  |- y: write 1 -|');
    assert.equal(verdictOf(oneFails, '404').valid, 'unknown');
    assert.equal(verdictOf(allFail.replaceAll('y: read -> 1 -|', 'y: read -x'), '404').valid, 'unknown');
  });
});
