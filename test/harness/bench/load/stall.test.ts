import assert from 'node:assert/strict';
import type { LoadPlan } from '../../../../harness/bench/load/loadPlan.ts';
import { LoadRun } from '../../../../harness/bench/load/loadRun.ts';
import { RunTimes } from '../../../../harness/bench/load/operationTimes.ts';
import { keyValueProfile } from '../../../../harness/client/profiles/keyValue.ts';
import { describeSystem } from '../../../../harness/contract/systemDescription.ts';
import { ToyRuntime } from '../../run/toyRuntime.ts';
import { defaultLoad } from './loadInSim.ts';

const everyMs = 3000;
const lastsMs = 2 * everyMs;

describe('a server that stalls for 400 ms every 3 s', () => {
  function p99At(pace: LoadPlan['pace']): number {
    const times = new RunTimes();
    const run = new LoadRun({
      description: describeSystem({ leaderless: true }, { options: {}, nodes: 1 }),
      profile: keyValueProfile,
      plan: { ...defaultLoad, pace, lastsMs },
      seed: 1,
      observer: { onOperation: (operation) => times.add(operation) },
    });
    new ToyRuntime({ nodes: 1, stalls: { everyMs, lastsMs: 400 } }).drive(run, 2 * lastsMs);
    return times.all.response.msAt(99);
  }

  it('has a high p99 in an open loop', () => {
    // One percent of the operations wait for more than 370 of the 400 ms.
    const p99 = p99At({ kind: 'open', perSecond: 1000, openMax: 1000 });
    assert.ok(p99 > 360 && p99 < 380, `p99 is ${p99} ms`);
  });

  it('has a low p99 in a closed loop (coordinated omission)', () => {
    // Each of the four clients waits once in 3 s, among thousands of responses.
    const p99 = p99At({ kind: 'closed', clients: 4 });
    assert.ok(p99 < 3, `p99 is ${p99} ms`);
  });
});
