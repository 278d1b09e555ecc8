/** Simulates replicas that sync every five seconds, as student programs often do. */
import assert from 'node:assert/strict';
import { runTrial, type Trial } from '../../harness/runtime/sim/trial.ts';
import { eventual } from '../../nodes/eventual/model.ts';
import { named } from './detection.ts';

/** Node invariants are disabled, so bugs must be found from the client history alone. */
const model = { ...eventual, invariants: [] };

function trial(workload: string, bug: string | null, seed: number): Trial {
  return runTrial(
    {
      model,
      workload: named(workload),
      profile: null,
      nodes: 3,
      concurrency: 10,
      rate: 150,
      timeLimitSeconds: 15,
      faults: ['partition'],
      faultIntervalSeconds: 5,
      options: { syncInterval: 5000 },
      guarantee: null,
      bug,
    },
    seed,
  );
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
