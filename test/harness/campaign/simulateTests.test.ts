import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { refusalCaveatOf } from '../../../harness/campaign/fallback.ts';
import type { SimOptions } from '../../../harness/campaign/simulate.ts';
import { simulateTests, type TestResult } from '../../../harness/campaign/simulateTests.ts';
import { itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { needs } from '../../programs.ts';
import { missingFor } from '../guests/native/running.ts';

/** Stops the tests once `count` have been reported. */
async function firstResults(count: number, options: SimOptions): Promise<readonly TestResult[]> {
  const stop = new AbortController();
  const results: TestResult[] = [];
  await simulateTests({ ...options, test: 'all', jobs: 1, signal: stop.signal }, (result) => {
    if (results.push(result) === count) stop.abort();
  });
  return results;
}

describe('all directed tests in virtual time', () => {
  const folder = temporaryFolder();

  it('are each reported before the next has run', async () => {
    const results = await firstResults(2, { model: 'quorum' });
    assert.deepEqual(
      results.map(({ test }) => test),
      ['write-and-read', 'forgets-after-kill'],
    );
  });

  it('end at their first failing seed, on any number of workers, unless the user names a number or a test', async () => {
    const chosen = [{ test: 'forgets-after-kill', title: 'forgets', seeds: 10 }];
    const counts: (readonly number[])[] = [];
    const count = ({ seeds, failures }: TestResult): unknown => counts.push([seeds, failures.length]);
    const options = { model: 'quorum', bug: 'ack-before-write', test: 'all', jobs: 1 };
    for (const flags of [{}, { jobs: 2 }, { seeds: 3 }, { test: 'forgets-after-kill' }])
      await simulateTests({ ...options, ...flags }, count, chosen);
    assert.deepEqual(counts, [
      [1, 1],
      [1, 1],
      [3, 3],
      [10, 10],
    ]);
  });

  it('name the first failure before it is stored, and store the others in order on several workers', async () => {
    const chosen = ['a', 'b', 'c'].map((title) => ({ test: 'forgets-after-kill', title }));
    const told: string[] = [];
    const tell = (what: string): unknown =>
      told.push(`${what}: ${readdirSync(folder()).filter((name) => /^\d/.test(name)).length}`);
    const options = { model: 'quorum', bug: 'ack-before-write', test: 'all', jobs: 2, out: folder() };
    await simulateTests(
      {
        ...options,
        shrink: true,
        shrinksOnlyFirst: true,
        onFirstFailedTest: (title) => tell(`first ${title}`),
      },
      (_result, _count, title) => tell(title),
      chosen,
    );
    assert.deepEqual(told, ['first a: 0', 'a: 1', 'b: 2', 'c: 3']);
  });

  itLong('fall back one by one', async function () {
    needs(this, await missingFor());
    this.timeout(240_000);
    const submission = join(folder(), 'spawns-after-restart');
    cpSync('test/submissions/quorum-node-forgets', submission, { recursive: true });
    appendFileSync(
      join(submission, 'quorum.mjs'),
      `import { execSync } from 'node:child_process';
      import { existsSync, writeFileSync } from 'node:fs';
      if (existsSync('started')) execSync('true');
      writeFileSync('started', '');`,
    );
    const restarts = [false, true, true, true, false];
    const results = await firstResults(restarts.length, { submission });
    assert.deepEqual(
      results.map((result) => refusalCaveatOf(result) !== undefined),
      restarts,
    );
    assert.match(results[1]!.failures[0]!.repro, / --native /);
  });
});
