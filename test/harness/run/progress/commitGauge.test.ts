import assert from 'node:assert/strict';
import { ClusterWatch } from '../../../../harness/run/progress/clusterWatch.ts';
import { commitGauge } from '../../../../harness/run/progress/commitGauge.ts';
import type { Lag } from '../../../../harness/run/progress/lag.ts';
import type { RuntimePort } from '../../../../harness/run/runtimePort.ts';

/** What the gauge finds once the followers' commit indexes have risen from 0 to these. */
function lagAt(commits: readonly number[]): Lag | undefined {
  const watch = new ClusterWatch({ nowNs: 0, inMs: () => 0 } as unknown as RuntimePort);
  const nodes = commits.map((_, at) => `n${at + 1}`);
  for (const [at, node] of nodes.entries())
    for (const commit of [0, commits[at]])
      watch.onView(node, { isLeader: false, term: 1, commit, describe: () => '' });
  const gauge = commitGauge({ watch, caveats: [] }, nodes);
  const step = gauge(0).next();
  assert.ok(step.done);
  return step.value;
}

describe('commit indexes', () => {
  it('show no lag if they are equal', () => assert.equal(lagAt([9, 9, 9]), undefined));

  for (const [commits, node, isProven] of [
    [[9, 9, 4], 'n3', true],
    [[9, 9, 9, 4, 4], 'n4', true],
    [[9, 4, 4], 'n2', false],
    [[9, 9, 4, 4], 'n3', false],
  ] as const)
    it(`prove a lag only if a majority is ahead: ${commits.join(', ')}`, () => {
      const lag = lagAt(commits);
      assert.deepEqual([lag.node, lag.entries, lag.isProven], [node, 5, isProven]);
    });
});
