/** A program that returns the same value for every read passes no directed test, whatever the value. */
import assert from 'node:assert/strict';
import { models } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { Json } from '../../../harness/base/json.ts';
import { stepsIn } from '../../../harness/directed/directedTest.ts';
import { directedTests, type DirectedTest } from '../../../harness/directed/index.ts';
import { showsUpdate } from '../../../harness/results/evidence/updates.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { itLongUnless } from '../../depth.ts';
import { play } from './simulated.ts';

/** Every operation succeeds, and every read returns `value`. */
const alwaysReturning = (model: NodeModel, value: Json): NodeModel => ({
  ...model,
  toWireResponse: () => ({ status: 200, body: { status: 'success', value } }),
});

/** The values that the test writes or waits for, which are the constants most likely to pass. */
function constantsFor({ steps }: DirectedTest): readonly Json[] {
  const operations = stepsIn({ steps }).filter((step) => 'ask' in step);
  // The first and the last stand for the hundreds of steps that only add volume.
  const between = operations.filter(({ isFiller }) => isFiller).slice(1, -1);
  const named = operations
    .filter((step) => !between.includes(step))
    .flatMap((step) => [step.value ?? null, step.until ?? null]);
  return [...new Map(named.map((value) => [JSON.stringify(value), value])).values()];
}

describe('a program that always returns the same value', () => {
  // Skip the leader workload: if no node reports a leader, no term has two.
  const tests = directedTests.filter(({ workload }) => workload !== 'leader');
  for (const test of tests)
    itLongUnless(test === tests.find(({ workload }) => workload === test.workload))(
      `does not pass ${test.name}`,
      () => {
        // Only the model's routes matter, since its responses are replaced.
        const model = models.find(({ name }) => name === test.models[0]);
        assert(model !== undefined);
        const passing = constantsFor(test).filter((value) => {
          const { results, history } = play(test, alwaysReturning(model, value));
          return results.valid === true && showsUpdate(History.of(history)) !== false;
        });
        assert.deepEqual(passing, []);
      },
    );
});
