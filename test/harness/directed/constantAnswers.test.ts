/** A program that answers every read with the same value passes no directed test, whichever value that is. */
import assert from 'node:assert/strict';
import { models } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { stepsIn } from '../../../harness/directed/directedTest.ts';
import { directedTests, type DirectedTest } from '../../../harness/directed/index.ts';
import { sawWritten } from '../../../harness/grading/trials/outcome.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { play } from './simulated.ts';

/** Everything succeeds, and every read shows this. */
const answering = (model: NodeModel, value: Json): NodeModel => ({
  ...model,
  toAnswer: () => ({ status: 200, body: { status: 'success', value } }),
});

/** What the test writes or waits for: who knew that would come closest. */
function constantsFor({ steps }: DirectedTest): readonly Json[] {
  const named = stepsIn({ steps }).flatMap((step) =>
    'ask' in step ? [step.value ?? null, step.until ?? null] : [],
  );
  return [...new Map(named.map((value) => [JSON.stringify(value), value])).values()];
}

describe('a constant answer', () => {
  // No client writes who leads: where nobody is said to, no term has two leaders.
  for (const test of directedTests.filter(({ workload }) => workload !== 'leader'))
    it(`does not pass ${test.name}`, () => {
      // Nothing of the model is left but its routes.
      const model = models.find(({ name }) => name === test.models[0]);
      assert(model !== undefined);
      const passing = constantsFor(test).filter((value) => {
        const { results, history } = play(test, answering(model, value));
        return results.valid === true && sawWritten(History.of(history)) !== false;
      });
      assert.deepEqual(passing, []);
    });
});
