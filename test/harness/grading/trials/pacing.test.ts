import assert from 'node:assert/strict';
import { atPace } from '../../../../harness/grading/trials/pacing.ts';

describe('a measured pace', () => {
  it('lengthens the times that the rubric sets, and never shortens them', () => {
    const rules = JSON.stringify({ pace: { failoverSeconds: 20, responseSeconds: 1 } });
    const measured = { failoverSeconds: 3, responseSeconds: 2, convergenceSeconds: 4 };
    const { program } = atPace({ program: { rules }, identity: [] }, measured);
    assert.deepEqual(JSON.parse(program.rules), {
      pace: { failoverSeconds: 20, responseSeconds: 2, convergenceSeconds: 4 },
    });
  });
});
