/** The MongoDB example, run as a user would. */
import assert from 'node:assert/strict';
import { VerificationError, verify } from '../../../harness/index.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { processesWith } from '../../e2e/processes.ts';

const example = 'test/examples/mongodb/mongodb.ordeal.ts';
const schedule = 'test/samples/leader-cut-off.json';

describe('the MongoDB example', function () {
  this.timeout(300_000);
  const folder = temporaryFolder();
  const run = (w: string, repeat: number): ReturnType<typeof verify> =>
    verify(example, { set: { w }, schedule, timeLimit: 10, seed: 1, repeat, out: folder() });

  it('loses acknowledged writes with w=1', async () => {
    await assert.rejects(
      run('1', 3),
      (error) => error instanceof VerificationError && (error.result.figures?.lost ?? 0) > 0,
    );
  });

  it('loses none with w=majority', async () => {
    const { figures, faults } = await run('majority', 2);
    assert.deepEqual([figures?.lost, faults['partition']?.leaderHit], [0, 1]);
    assert.deepEqual(processesWith(folder()), []);
  });
});
