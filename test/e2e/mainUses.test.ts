/** One short run of `jepsen` and of `bench`, for `npm test`. Nothing here depends on the machine's speed. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchResults } from '../../harness/contract/bench.ts';
import { runCommand } from '../command.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

describe('the main uses', () => {
  const folder = folderOfCheckedRuns();
  const run = (line: string) => runCommand([...line.split(' '), '--seed', '1', '--out', folder()]);

  it('jepsen passes Raft when a node is cut off', async () => {
    const { code, stdout, stderr } = await run('jepsen --model raft --nodes 3 --test stale-read');
    assert.equal(code, 0, stdout + stderr);
  });

  it('jepsen reports the stale read of a follower', async () => {
    const { code, stdout, stderr } = await run(
      'jepsen --model raft --set reads=follower --nodes 3 --test stale-read',
    );
    assert.equal(code, 1, stdout + stderr);
    assert.match(readFileSync(join(folder(), 'latest', 'report.html'), 'utf8'), /stale read/);
  });

  it('bench measures a quorum store', async () => {
    const { code, stdout, stderr } = await run(
      'bench --sim --model quorum --nodes 1 --sweep r=1 --jobs 1 --json',
    );
    assert.equal(code, 0, stderr);
    assert.ok((JSON.parse(stdout) as BenchResults).subjects[0]?.sim);
  });
});
