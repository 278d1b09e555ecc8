/** Whole JavaScript programs on Node's own network stacks, in worker processes. */
import assert from 'node:assert/strict';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { itLong, itLongUnless } from '../../depth.ts';

const quick = { seed: 1, seeds: 2, jobs: 1, timeLimit: 1, shrink: false };

describe('a simulated JavaScript store', () => {
  for (const name of ['eventual-grpc', 'eventual-node'])
    itLongUnless(name === 'eventual-grpc')(
      `passes, with one hash whether or not its seeds share a process: ${name}`,
      async () => {
        const options = { ...quick, submission: `test/submissions/${name}` };
        const [together, apart] = [await simulate(options), await simulate({ ...options, jobs: 2 })];
        assert.deepEqual(together.failures, []);
        assert(together.operations > 30);
        assert.equal(apart.hash, together.hash);
      },
    );

  it('does not crash if an HTTP/2 session writes while its socket shuts down', async () => {
    const submission = 'test/submissions/eventual-grpc';
    const { failures, passed } = await simulate({
      submission,
      profile: 'rounds',
      seed: 20,
      seeds: 1,
      jobs: 1,
    });
    assert.deepEqual([failures, passed], [[], 1]);
  }).timeout(120_000);

  itLong('is caught losing writes over gRPC', async () => {
    const submission = 'test/submissions/eventual-grpc-wrong';
    const { failures } = await simulate({ ...quick, submission, seeds: 1, timeLimit: 2 });
    assert.equal(failures[0]?.kind, 'no-lost-writes');
  });
});
