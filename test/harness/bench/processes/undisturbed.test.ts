import assert from 'node:assert/strict';
import { capacityOf } from '../../../../harness/bench/processes/capacity.ts';
import { afterDisturbed, type LoadOnce } from '../../../../harness/bench/processes/loadOnce.ts';
import { ofVerdict, undisturbed } from '../../../../harness/bench/processes/undisturbed.ts';
import { WarmClusters, type Clusters } from '../../../../harness/bench/processes/warmClusters.ts';
import { longEffort } from '../../../../harness/bench/plan/effort.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { inEnglish, type Phrase } from '../../../../harness/contract/messages/index.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { processesWith } from '../../../e2e/processes.ts';
import { systemFor } from './systemFor.ts';

describe('a disturbed measurement', function () {
  this.timeout(90_000);
  const folder = temporaryFolder();
  let warnings: string[];
  const warn = (text: Phrase) => void warnings.push(inEnglish(text));
  const workspace = () => ({ folder: folder(), signal: new AbortController().signal });
  beforeEach(() => (warnings = []));

  /** Returns the number of its attempt. In the first `kills` of them, a node gets SIGKILL while a second cluster starts. */
  function killedIn(kills: number) {
    let attempts = 0;
    const system = { cluster: { watch: () => undefined } };
    return async ({ watch }: Clusters) => {
      const failure = { ending: { kind: 'signal', signal: 'SIGKILL' }, output: '' } as const;
      await watch!.follow(() => Promise.resolve(system));
      await watch!.follow((watcher) => {
        if (++attempts <= kills) watcher.onExited(nodeId(2), '', failure);
        return Promise.resolve(system);
      });
      return attempts;
    };
  }

  it('is repeated once, and then has no result', async () => {
    assert.equal(await undisturbed({ measure: killedIn(0) }, workspace(), warn), 1);
    assert.deepEqual(warnings, []);
    assert.equal(await undisturbed({ measure: killedIn(1) }, workspace(), warn), 2);
    assert.match(warnings.join(), /n2 was killed by a SIGKILL.*is repeated/);
    await assert.rejects(undisturbed({ measure: killedIn(2) }, workspace(), warn), /twice.*n2.*SIGKILL/);
  });

  it('keeps a violation, but none of its figures', async () => {
    assert.equal(await undisturbed({ measure: killedIn(2), stands: () => true }, workspace(), warn), 1);
    const once = (block: number, valid: boolean | 'unknown') =>
      ({ run: { block }, verdict: { valid, linearizable: valid, runs: 0 } }) as LoadOnce;
    assert.deepEqual(afterDisturbed(once(1, false), once(2, true)), once(2, false));
    assert.deepEqual(afterDisturbed(once(1, 'unknown'), once(2, true)), once(2, true));
  });

  it('checks a weak claim again, and keeps a violation of linearizability', async () => {
    const attempt = killedIn(1);
    const measure = async (clusters: Clusters) =>
      (await attempt(clusters)) === 1
        ? ({ valid: 'unknown', linearizable: false, runs: 1 } as const)
        : ({ valid: true, linearizable: 'unknown', runs: 1 } as const);
    const verdict = await undisturbed({ ...ofVerdict, measure }, workspace(), warn);
    assert.deepEqual(verdict, { valid: true, linearizable: false, runs: 1 });
  });

  it('passes on an error that nothing disturbed', async () => {
    const measure = () => Promise.reject(new Error('no leader'));
    await assert.rejects(undisturbed({ measure }, workspace(), warn), /no leader/);
    assert.deepEqual(warnings, []);
  });

  itLong('finds the throughput on a new cluster, after a node of the warm one was killed', async () => {
    const system = systemFor('quorum', 3, 'r=2', 'w=2');
    const warm = new WarmClusters(workspace());
    const capacity = { warmUpMs: 50, settleMs: 10, stepMs: 50 };
    const effort = { ...longEffort, real: { ...longEffort.real, capacity } };
    try {
      await warm.of(system);
      const [node] = processesWith(folder());
      process.kill(node!.pid, 'SIGKILL');
      const measure = (clusters: Clusters) =>
        capacityOf(system, { ...clusters, effort, seed: 1, readShare: 1 });
      const { steps } = await undisturbed({ measure }, { ...workspace(), warm }, warn);
      assert.match(warnings.join(), /killed by a SIGKILL/);
      assert.equal(steps[0]!.errors, 0);
    } finally {
      await warm.close();
    }
  });
});
