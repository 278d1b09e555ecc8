import assert from 'node:assert/strict';
import { createPrng } from '../../../harness/base/prng.ts';
import type { OptionValues } from '../../../harness/contract/system.ts';
import { legsBetween, networkNamed } from '../../../harness/latency/networks.ts';
import { exceededMs, sampleUs } from '../../../harness/latency/sample.ts';
import { derivedOptions, lightRate, roundTripOf } from '../../../harness/latency/timeouts.ts';
import { modelNamed } from '../../../nodes/index.ts';

function derived(model: string, latency: string, given: OptionValues = {}): OptionValues {
  return derivedOptions(modelNamed(model)!, given, roundTripOf(networkNamed(latency)));
}

describe('what follows from a network', () => {
  it('rests on quantiles that its samples have', () => {
    const prng = createPrng(1);
    for (const name of [
      'uniform:5ms',
      'exponential:5ms',
      'lnkd-disk',
      'ymmr',
      'wan',
      'percentiles:p50=1,p99=8',
    ]) {
      const { write } = legsBetween(networkNamed(name), 'n1', 'n2');
      const delaysMs = Array.from({ length: 50_000 }, () => sampleUs(write, prng) / 1000);
      for (const above of [0.5, 0.001]) {
        const [limitMs, expected] = [exceededMs(write, above), above * delaysMs.length];
        const longer = delaysMs.filter((ms) => ms > limitMs).length;
        assert(
          Math.abs(longer - expected) < 4 * Math.sqrt(expected),
          `${name}: ${longer} above ${limitMs} ms`,
        );
      }
    }
  });

  it('lengthens only the defaults that are too short', () => {
    assert.deepEqual(derived('raft', 'lnkd-disk'), {});
    assert.deepEqual(derived('raft', '200ms'), { heartbeatMs: 800, electionTimeoutMs: 3200 });
  });

  it('yields to the options of the user, and keeps heartbeats below their timeout', () => {
    assert.deepEqual(derived('quorum', '200ms', { requestTimeoutMs: 5 }), { resendAfterMs: 1200 });
    assert.deepEqual(derived('raft', '200ms', { heartbeatMs: 20 }), { electionTimeoutMs: 3200 });
    assert.deepEqual(derived('raft', '200ms', { electionTimeoutMs: 700 }), {});
  });

  it('offers about one operation per round trip', () =>
    assert.deepEqual(
      ['5ms', '100ms', '10s'].map((name) => lightRate(roundTripOf(networkNamed(name)))),
      [100, 5, 1],
    ));
});
