import assert from 'node:assert/strict';
import { knownPrograms } from '../../../../harness/grading/calibration/knownPrograms.ts';
import { gradeJobProgram } from '../../../../harness/build/processes.ts';
import { WorkerPool } from '../../../../harness/engine/workerPool.ts';
import type { SimFinding, SimTask } from '../../../../harness/grading/simulation/tasks.ts';
import { trialsOf } from '../../../../harness/grading/trials/plan.ts';
import { rubrics } from '../../../../harness/grading/rubrics/builtin/index.ts';
import { models } from '../../../../nodes/index.ts';
import { combineOptions } from '../../../../harness/grading/trials/trialOptions.ts';

/** The item of the default rubric that should catch each bug. */
const named: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  quorum: {
    'ack-before-write': 'durable',
    'hint-lost-on-crash': 'durable',
    'hint-overwrites-newer': 'versions',
    'hints-count-as-writes': 'read-repair',
    'no-write-back': 'read-repair',
    'no-timestamp-query': 'versions',
    'quorum-of-live-nodes': 'majority',
    'definite-error-after-write': 'read-repair',
    'counts-same-replica-twice': 'majority',
    'last-range-skipped': 'catches-up',
  },
  eventual: {
    'first-key-tie-break': 'conflicts',
    'merge-keeps-local-clock': 'newer-wins',
    'receive-ticks-clock': 'newer-wins',
    'counter-not-durable': 'durable',
    'tombstone-dropped': 'newer-wins',
    'missing-entry-as-equal': 'conflicts',
    'put-ignores-context': 'newer-wins',
    'unreachable-peer-given-up': 'catches-up',
  },
  crdt: {
    'merge-adds': 'once',
    'decrements-in-same-map': 'sum',
    'counter-not-durable': 'durable',
    'remove-unseen': 'sum',
    'dot-reused-after-restart': 'durable',
    'lww-by-arrival': 'sum',
    'mv-keeps-dominated': 'sum',
    'escrow-without-transfer-record': 'sum',
    'delta-dropped-on-loss': 'catches-up',
  },
};

describe('the default rubric', () => {
  const workers = new WorkerPool<SimTask, SimFinding>({ program: gradeJobProgram, workers: 1 });
  after(() => workers.close());

  for (const [name, items] of Object.entries(named))
    it(`for ${name} catches each planted bug in the item meant for it`, async () => {
      const model = models.find((one) => one.name === name);
      const rubric = rubrics[name];
      assert(model !== undefined && rubric !== undefined);
      const wrong = knownPrograms({ model, rubric, runs: 0 });
      assert.deepEqual(wrong.map((program) => program.name).sort(), Object.keys(items).sort());
      for (const program of wrong) {
        const item = program.rubric.items.find(({ id }) => id === items[program.name]);
        assert(item !== undefined, `${program.name} has no item ${items[program.name]}`);
        const outcomes: (string | undefined)[] = [];
        for (const trial of trialsOf(rubric, item)) {
          const { seed = 1, ...options } = combineOptions(program.plan(item, true).program, trial.options);
          outcomes.push((await workers.add({ options, seed, hidesState: true }).result()).outcome);
          if (outcomes.includes('violated')) break;
        }
        assert(outcomes.includes('violated'), `${program.name}: ${outcomes.join()}`);
      }
    });
});
