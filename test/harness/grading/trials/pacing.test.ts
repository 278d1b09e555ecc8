import assert from 'node:assert/strict';
import { join } from 'node:path';
import { atPace, paceFrom, paceTrialOf } from '../../../../harness/grading/trials/pacing.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { item } from '../items.ts';

describe('a measured pace', () => {
  it('lengthens the times that the rubric sets, and never shortens them', () => {
    const rules = JSON.stringify({ pace: { failoverSeconds: 20, responseSeconds: 1 } });
    const measured = { failoverSeconds: 3, responseSeconds: 2, convergenceSeconds: 4 };
    const { program } = atPace({ program: { rules }, identity: [] }, measured);
    assert.deepEqual(JSON.parse(program.rules), {
      pace: { failoverSeconds: 20, responseSeconds: 2, convergenceSeconds: 4 },
    });
  });

  it('stretches the time limit of a trial as it stretches the run', () => {
    const { timeoutMs } = atPace({ program: {}, identity: [] }, { failoverSeconds: 8 });
    assert.equal(timeoutMs, 8 * 15 * 60_000);
  });

  it("comes from a failover only if the program's own tests demand one", () => {
    const submission = join(builtInUnitFolder('storage-node'), 'starter');
    const own = item('available', { program: 'storage', tests: ['follower-down'] });
    const measuredBeside = (program: string): string | undefined => {
      const items = [own, item('majority', { program, tests: ['no-majority'] })];
      return paceTrialOf({ title: 'Lab', items }, own, { submission })?.name;
    };
    assert.equal(measuredBeside('quorum'), 'one-node-silent');
    assert.equal(measuredBeside('storage'), 'one-node-down');
  });

  for (const [model, durable, expected] of [
    ['raft', true, 'one-node-down'],
    ['raft', false, 'one-node-cut-off'],
    ['quorum', false, 'one-node-silent'],
  ] as const)
    it(`comes from ${expected} for ${model} with durable: ${durable}`, () => {
      const own = item('majority', { tests: ['no-majority'] });
      const rules = JSON.stringify({ model, durable, options: {}, run: ['./node', '{port}', '{peers}'] });
      const program = { submission: 'test/submissions/quorum-python', rules };
      assert.equal(paceTrialOf({ title: 'Lab', items: [own] }, own, program)?.name, expected);
    });

  it('replaces a declared pace that the program does not need', () => {
    const fast = { submission: 'test/submissions/quorum-python' };
    const declared = { ...fast, rules: JSON.stringify({ pace: { failoverSeconds: 10 } }) };
    assert.deepEqual(paceFrom({ outcome: 'held' }, declared), {});
    assert.equal(paceFrom({ outcome: 'undecided' }, declared), undefined);
    assert.equal(paceFrom({ outcome: 'held' }, fast), undefined);
  });
});
