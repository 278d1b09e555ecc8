import assert from 'node:assert/strict';
import { gradeJobProgram } from '../../../../harness/build/processes.ts';
import { textIn } from '../../../../harness/contract/grading.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { startWorker } from '../../../../harness/engine/poolWorker.ts';
import { leaderFollower, raft } from '../../../../harness/grading/rubrics/builtin/leaders.ts';
import { verdictOfList } from '../../../../harness/grading/scoring/seedList.ts';
import type { SimFinding, SimTask } from '../../../../harness/grading/simulation/tasks.ts';
import { trialsOf } from '../../../../harness/grading/trials/plan.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { editedRaft } from '../../campaign/editedRaft.ts';

describe("the sizes of a random item's seeds", () => {
  const folder = temporaryFolder();

  it('vary in the rubric raft, and in no rubric that does not ask for it', () => {
    const varies = (rubric: typeof raft) => trialsOf(rubric, rubric.items.at(-1)!).at(-1)!.variesSize;
    assert.deepEqual([varies(raft), varies(leaderFollower)], [true, undefined]);
  });

  it('are named by a failure, and by the command of a rubric that keeps one', async () => {
    const submission = editedRaft(folder(), ['2 * count > places.length', 'count >= 2']);
    const options = { submission, isolation: 'process', profile: 'rounds' } as const;
    const worker = startWorker<SimTask, SimFinding>(await gradeJobProgram());
    const findingOf = async (task: SimTask): Promise<SimFinding> => {
      const response = await worker.request(task);
      assert.ok('result' in response, JSON.stringify(response));
      return response.result;
    };
    try {
      const varied = await findingOf({ options, seed: 2, variesSize: true });
      assert.equal(varied.outcome, 'violated');
      assert.match(
        textIn(varied.why!, 'en'),
        /^This seed had 5 nodes, because the rubric states no "nodes"\. \S/,
      );
      const kept = await findingOf({ options, seed: 2 });
      assert.deepEqual([kept.outcome, kept.options.nodes], ['held', 3]);
    } finally {
      worker.kill();
    }
  });

  it('are not passed by a program that works only on three nodes', async () => {
    const submission = editedRaft(folder(), [
      '2 * count > places.length',
      'places.length === 3 && count >= 2',
    ]);
    const worker = startWorker<SimTask, SimFinding>(await gradeJobProgram());
    try {
      const response = await worker.request({
        options: { submission, isolation: 'process' },
        seed: 2,
        variesSize: true,
      });
      assert.ok('result' in response);
      const verdict = verdictOfList([response.result]);
      assert.ok(verdict.kind === 'undecided' && verdict.isSuspect);
      assert.match(inEnglish(verdict.why), /^no seed ran on 5 nodes/);
    } finally {
      worker.kill();
    }
  });
});
