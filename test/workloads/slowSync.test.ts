/** Simulates replicas that sync every five seconds, as student programs often do. */
import assert from 'node:assert/strict';
import { runTrial, type Trial } from '../../harness/campaign/trials/trial.ts';
import { eventual } from '../../nodes/eventual/model.ts';
import { campaignOf } from '../../harness/campaign/campaign.ts';
import { withModel } from '../nodes/withModel.ts';

/** Node invariants are disabled, so bugs must be found from the client history alone. */
const model = { ...eventual, invariants: [] };

function trial(workload: string, bug: string | null, seed: number): Trial {
  const campaign = campaignOf({
    ...{ model: 'eventual', workload, set: ['syncInterval=5000'], ...(bug !== null && { bug }) },
    ...{ nodes: 3, concurrency: 10, rate: 150, timeLimit: 15, faults: 'partition', faultInterval: 5 },
  });
  return runTrial(withModel(campaign, model), seed);
}

describe('workloads on replicas that sync every five seconds', () => {
  for (const [workload, bug, kind] of [
    ['register', 'merge-keeps-local-clock', 'no-lost-writes'],
    ['register', 'missing-entry-as-equal', 'convergence'],
    ['deletion', 'tombstone-dropped', 'no-lost-writes'],
  ] as const)
    it(`${workload} finds ${bug} within three seeds`, () => {
      assert.ok([1, 2, 3].some((seed) => trial(workload, bug, seed).kind === kind));
    });

  for (const workload of ['register', 'deletion', 'session'])
    it(`${workload} accepts a correct system`, () => {
      const { kind, unknown } = trial(workload, null, 1);
      assert.deepEqual({ kind, unknown }, { kind: null, unknown: null });
    });
});
