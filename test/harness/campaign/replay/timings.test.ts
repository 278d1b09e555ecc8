import assert from 'node:assert/strict';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { otherTimings } from '../../../../harness/campaign/replay/timings.ts';
import type { Scenario } from '../../../../harness/campaign/trials/scenario.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';

const scenario: Scenario = {
  seed: 1,
  profile: 'crash',
  world: { stream: 'any', ...quietPersonality },
  timing: 3,
  options: [],
  script: { kind: 'schedule' },
  faults: [],
  nodes: 3,
  concurrency: 1,
  timeLimitMs: 1000,
  schedule: [{ id: 0, fault: 'kill', atMs: 400, durationMs: 3, params: {}, seed: '0' }],
  operations: [200_000, 900_000].map((atUs, value) => ({ f: 'write', key: 'k0', value, atUs, thread: 0 })),
  rate: null,
  hasFinalReads: false,
};

describe('the other timings of a scenario', () => {
  it('can be stored, end with final reads, and leave time for every step', () => {
    for (const timeLimitMs of [1000, 3_600_000])
      for (const other of otherTimings({ ...scenario, timeLimitMs }, 21)) {
        const file = { version: 2, options: { set: [], timeLimit: 1 }, scenario: other };
        assert.deepEqual(schemaProblems('scenario', file), []);
        assert.ok(
          other.hasFinalReads && other.operations?.every(({ atUs }) => atUs < 1000 * other.timeLimitMs),
        );
      }
  });

  it('differ even if there is no step to move', () => {
    const others = otherTimings({ ...scenario, schedule: [], operations: null }, 21);
    assert.equal(new Set([scenario, ...others].map(({ timing }) => timing)).size, 22);
    assert.ok(others.every(({ timeLimitMs }) => timeLimitMs === 1000));
  });

  it('use more clients, unless the user limited them', () => {
    assert.ok(otherTimings(scenario, 21).some(({ concurrency }) => concurrency === 2));
    assert.ok(otherTimings(scenario, 21, 1).every(({ concurrency }) => concurrency === 1));
  });
});
