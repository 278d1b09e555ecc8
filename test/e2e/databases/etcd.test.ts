/** `jepsen --system etcd`, with its real servers. */
import assert from 'node:assert/strict';
import type { Results } from '../../../harness/contract/results.ts';
import { etcd } from '../../../harness/targets/database/etcd/index.ts';
import { installProblem } from '../../../harness/targets/database/installed.ts';
import { runCommand } from '../../command.ts';
import { needsNamespaces } from '../../harness/runtime/netns/needsNamespaces.ts';
import { needs } from '../../programs.ts';
import { folderOfCheckedRuns } from '../checkedRuns.ts';
import { processesWith } from '../processes.ts';

describe('etcd under test', () => {
  const folder = folderOfCheckedRuns();
  before(function () {
    needsNamespaces(this);
    const line = installProblem(etcd);
    needs(this, line === null ? [] : [line]);
  });

  it('serves stale serializable reads from a partitioned node, and leaves no process behind', async () => {
    const { code, stdout, stderr } = await runCommand([
      ...['jepsen', '--system', 'etcd', '--set', 'reads=serializable', '--guarantee', 'linearizable'],
      ...['--schedule', 'test/samples/primary-cut-off.json', '--time-limit', '3', '--seed', '1'],
      ...['--out', folder(), '--json'],
    ]);
    assert.equal(code, 1, stdout + stderr);
    const { figures } = JSON.parse(stdout) as Results;
    assert.ok((figures?.staleReads?.stale ?? 0) > 0, JSON.stringify(figures));
    assert.deepEqual(processesWith(folder()), []);
  });
});
