import assert from 'node:assert/strict';
import { UsageError } from '../../../harness/contract/exit.ts';
import { simReproLine } from '../../../harness/campaign/campaign.ts';
import { simulate, type SimOptions, type SimProgress } from '../../../harness/campaign/simulate.ts';

const short = { model: 'raft', timeLimit: 2, seed: 1, jobs: 1 };

describe('simulate', () => {
  it('runs campaigns concurrently, reports every seed, and leaves the exit code alone', async () => {
    const { exitCode } = process;
    const progress: SimProgress[] = [];
    const [clean, buggy] = await Promise.all([
      simulate({ ...short, seeds: 3, onProgress: (report) => progress.push(report) }),
      simulate({ ...short, seeds: 8, bug: 'log-not-persisted' }),
    ]);
    assert.deepEqual([clean.valid, clean.seeds, clean.failures], [true, 3, []]);
    assert.deepEqual(
      progress.map(({ done }) => done),
      [0, 1, 2, 3],
    );
    assert.equal(buggy.valid, false);
    assert.match(buggy.failures[0]?.repro ?? '', /--seeds 1 --seed \d+ .*--bug log-not-persisted$/);
    assert.equal(process.exitCode, exitCode);
  });

  it('returns the finished seeds when it is aborted', async () => {
    const controller = new AbortController();
    const onProgress = ({ done }: SimProgress): void => {
      if (done > 0) controller.abort();
    };
    const options = { ...short, seeds: 1_000_000, signal: controller.signal, onProgress };
    assert.equal((await simulate(options)).seeds, 8);
    const { valid, seeds } = await simulate(options);
    assert.deepEqual({ valid, seeds }, { valid: 'unknown', seeds: 0 });
  });

  it('rejects with the error that onProgress throws', async () => {
    const onProgress = ({ done }: SimProgress): void => assert.equal(done, 0, 'from the caller');
    await assert.rejects(simulate({ ...short, seeds: 1, onProgress }), /from the caller/);
  });

  it('quotes file names in the command that reproduces a failure', () => {
    const line = simReproLine(
      { ...short, set: [], schedule: 'my $faults.json' },
      { seed: 1, profile: 'crash' },
    );
    assert.match(line, / --schedule 'my \$faults\.json'$/);
  });

  it('rejects invalid options with UsageError', async () => {
    const cases: [SimOptions, RegExp][] = [
      [{ model: 'rft' }, /raft/],
      [{ seeds: 0 }, /^seeds must be an integer from 1/],
      [{ jobs: 1.5 }, /^jobs must be an integer/],
      [{ timeLimit: Number.NaN }, /^timeLimit must be above 0/],
      [{ shard: { number: 4, of: 3 } }, /^shard\.number must be an integer from 1 to 3/],
    ];
    for (const [options, message] of cases)
      await assert.rejects(simulate({ ...short, ...options }), { name: UsageError.name, message });
  });
});
