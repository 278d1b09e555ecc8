/** What `sim .` and `jepsen .` demand in the hand-out of a unit. No program runs here. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { campaignFor, withDefaults } from '../../../../harness/campaign/campaign.ts';
import { planTrial } from '../../../../harness/campaign/trials/trialPlan.ts';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import type { RunSettings } from '../../../../harness/contract/runOptions.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import { gradedManifest } from '../../../../harness/grading/rubrics/gradedManifest.ts';
import { changedFields } from '../../../../harness/grading/trials/programOptions.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { lossCheckerOf } from '../../../../harness/run/lossChecker.ts';
import { upgradedFromHandout } from '../../../../harness/targets/submission/earlierHandouts.ts';
import { readSubmission } from '../../../../harness/targets/submission/manifest.ts';
import { withoutRandomRuns } from '../../../../harness/targets/submission/randomRuns.ts';
import { models } from '../../../../nodes/index.ts';
import { parseDrawing } from '../../checkers/notation.ts';

const starterOf = (unit: string): string => join(builtInUnitFolder(unit), 'starter');
const manifestOf = (unit: string): Manifest => readSubmission(starterOf(unit), models).manifest;
const planOf = (unit: string, settings: RunSettings = {}) =>
  planTest({ submission: starterOf(unit), seed: 1, ...settings });

const eventual = ['convergence', 'no-lost-writes'];
const statements = [
  ['g-counter', ['partition'], eventual],
  ['vector-clocks', ['partition'], eventual],
  ['read-write-quorums', ['partition', 'pause'], ['regular']],
  ['storage-node', ['partition', 'kill', 'pause'], eventual],
  ['election', ['partition', 'kill', 'pause', 'slow'], eventual],
] as const;

describe('random runs in a hand-out', () => {
  for (const [unit, faults, guarantees] of statements) {
    it(`keep to the statement of ${unit}`, async () => {
      const real = await planOf(unit);
      const campaign = campaignFor(real.target, withDefaults({}), false);
      const simulated = Array.from({ length: 40 }, (_, seed) => planTrial(campaign, seed));
      const configs = [real, ...simulated].map(({ config }) => config);
      assert.deepEqual(new Set(configs.flatMap((config) => config.faults)), new Set(faults));
      assert.deepEqual(new Set(configs.map(({ concurrency }) => concurrency)), new Set([5]));
      const claimed = real.model.claim(real.config.options).guarantees;
      assert.deepEqual(
        claimed.filter((level) => real.workload.checker(level) !== null),
        guarantees,
      );
    });

    it(`are the same in an earlier hand-out of ${unit}, but not in another program`, () => {
      const earlier = withoutRandomRuns(manifestOf(unit));
      assert.deepEqual(upgradedFromHandout(earlier), manifestOf(unit));
      assert.equal(upgradedFromHandout({ ...earlier, name: 'mine' }).random, undefined);
    });
  }

  it('stop a node instead of killing it, if only that is listed', async () => {
    const rules = JSON.stringify({ random: { faults: ['partition', 'stop'] } });
    assert.deepEqual((await planOf('storage-node', { rules })).config.faults, ['partition', 'stop']);
  });

  it('follow the flags', async () => {
    const { config } = await planOf('g-counter', { faults: 'pause', concurrency: 9 });
    assert.deepEqual([config.faults, config.concurrency], [['pause'], 9]);
  });

  it("make neither a directed test nor a rubric's item easier", async () => {
    const { config } = await planOf('storage-node', { test: 'stale-read' });
    assert.deepEqual(config.submission?.manifest, withoutRandomRuns(manifestOf('storage-node')));
    const item = { id: 'random', title: 'Random', points: 1, random: {} };
    const own = manifestOf('storage-node');
    const rules = JSON.stringify(changedFields(gradedManifest(own, {}, item), own));
    const graded = await planOf('storage-node', { rules });
    assert(graded.model.claim(graded.config.options).guarantees.includes('linearizable'));
  });

  it('need no rule for a single proxy, which is the default', () => {
    const own = manifestOf('election');
    const withCount = (count: number): Manifest => ({ ...own, proxy: { ...own.proxy!, count } });
    assert.deepEqual(changedFields(withCount(1), own), {});
    assert.deepEqual(changedFields(withCount(2), own), { proxy: withCount(2).proxy });
  });

  it('reject unknown names', async () => {
    const rules = JSON.stringify({ random: { faults: ['cut'], guarantees: ['safe?'], options: { x: 1 } } });
    await assert.rejects(
      planOf('election', { rules }),
      /random\.faults: 'cut'.*random\.guarantees.*random\.options/s,
    );
  });

  it('let an older write win only if a proxy may have repeated it', async () => {
    const { history: ops } = parseDrawing('p0@n1  |- x: write 1 -|  |- x: write 2 -|  |- x: read -> 1 -|');
    const isValid = async (unit: string, writeMs: number) => {
      const { workload, model, config } = await planOf(unit);
      const history = History.of(ops.map((op, at) => ({ ...op, timeNs: at * writeMs * 1e6 })));
      return lossCheckerOf(workload, model.claim(config.options).writeOrder)!.check(history, unlimited).valid;
    };
    assert.equal(await isValid('election', 1500), true);
    assert.equal(await isValid('election', 10), false);
    assert.equal(await isValid('storage-node', 1500), false);
  });
});
