import assert from 'node:assert/strict';
import { freshnessOf } from '../../../../harness/bench/simulated/freshness.ts';
import { plainQuorums, systemNamed } from './systems.ts';

/** `test/long/staleness.ts` measures more quorum sizes, more precisely. */
const effort = { afterMs: [0, 10], readsPerRun: 1000, errorMax: 1 };

describe('measured freshness', () => {
  for (const [r, w, network] of [
    [1, 1, 'lnkd-disk'],
    [1, 2, 'lnkd-disk'],
    [2, 1, 'lnkd-disk'],
    [1, 1, '5ms'],
  ] as const) {
    it(`matches the prediction within sampling error: r=${r} w=${w} on ${network}`, async () => {
      for (const { afterMs, fresh, reads, predicted } of (
        await freshnessOf(plainQuorums(r, w, network), effort)
      ).fresh) {
        assert(predicted !== null && reads > 900);
        const deviation = Math.sqrt((predicted * (1 - predicted)) / reads);
        const found = `${fresh} after ${afterMs} ms, expected ${predicted}`;
        assert(Math.abs(fresh - predicted) <= 4 * deviation + 0.001, found);
      }
    });
  }

  it('takes more probes while a lucky sample contradicts the prediction', async () => {
    const few = { afterMs: [10], readsPerRun: 30, errorMax: 1 };
    const [lucky] = (await freshnessOf(plainQuorums(2, 1, 'lnkd-disk'), few)).fresh;
    const [settled] = (await freshnessOf(plainQuorums(2, 1, 'lnkd-disk'), { ...few, readsMax: 6000 })).fresh;
    assert.equal(lucky?.fresh, 1);
    assert(settled && settled.fresh < 0.999, `${settled?.fresh}`);
  });

  it('takes a single run if no probe succeeds', async () => {
    const system = systemNamed('quorum', '50ms', ['r=3', 'w=1', 'timestamps=wall', 'requestTimeoutMs=10']);
    let runs = 0;
    const simulate: typeof system.simulate = (setup) => {
      runs++;
      return system.simulate(setup);
    };
    const few = { afterMs: [0], readsPerRun: 20, errorMax: 1, doubtingReads: 100 };
    const { fresh } = await freshnessOf({ ...system, simulate }, few);
    assert.deepEqual([fresh, runs], [[], 1]);
  });

  it('is 1 with overlapping quorums', async () => {
    const { fresh, freshAfterMs } = await freshnessOf(plainQuorums(2, 2, 'lnkd-disk'), effort);
    assert.deepEqual(
      fresh.map((found) => [found.fresh, found.predicted]),
      [
        [1, 1],
        [1, 1],
      ],
    );
    assert.deepEqual(freshAfterMs, { measured: 0, predicted: 0 });
  });
});
