/** Random sessions of every model. */
import assert from 'node:assert/strict';
import { sessionLimits } from '../../../harness/campaign/session/session.ts';
import { Playground } from '../../../harness/playground/playground.ts';
import { models } from '../../../nodes/index.ts';
import { itDeeper, itLong, itLongUnless } from '../../depth.ts';
import { assertRepeatable, randomSession } from './randomSession.ts';

const seeds = [1, 2, 3, 4, 5, 6];

describe('a session that floods the network', () => {
  itLong('ends at the limit on events', () => {
    const playground = new Playground({
      setup: { model: 'raft', nodes: 7, set: ['heartbeatMs=1'], seed: 1 },
    });
    playground.seek(sessionLimits.timeUs);
    assert.deepEqual(
      [playground.run.simulation.scheduler.count, playground.isFull],
      [sessionLimits.events, true],
    );
  });
});

describe('a random session', () => {
  for (const model of models) {
    itDeeper(
      `of ${model.name} never violates its claim, and is the same however it is played`,
      async (isDeep) => {
        const played = (isDeep ? seeds : seeds.slice(0, 3)).map((seed) => randomSession(model, seed));
        for (const { verdict, setup } of played)
          assert(
            verdict.valid !== false && verdict.isFinal,
            JSON.stringify([setup, verdict.results.reasons]),
          );
        assert(played.some(({ verdict }) => verdict.valid === true));
        for (const playground of played.slice(0, isDeep ? 2 : 1)) await assertRepeatable(playground);
      },
      itLongUnless(['raft', 'crdt'].includes(model.name)),
    );
  }

  for (const [name, fixed, isInternal] of [
    ['eventual', { guarantee: 'linearizable' }, false],
    ['raft', { bug: 'vote-not-persisted', set: [] }, true],
  ] as const) {
    itDeeper(
      `that ends in ${isInternal ? 'a broken invariant' : 'a violation'} is the same however it is played`,
      async (isDeep) => {
        const model = models.find((one) => one.name === name);
        assert(model);
        let failures = 0;
        for (const seed of seeds) {
          const playground = randomSession(model, seed, { nodes: 4, workload: 'register', ...fixed });
          const { verdict, run } = playground;
          if (verdict.valid !== false || (run.simulation.failure !== null) !== isInternal) continue;
          failures++;
          await assertRepeatable(playground);
          if (!isDeep) break;
        }
        assert(failures > 0);
      },
    );
  }
});
