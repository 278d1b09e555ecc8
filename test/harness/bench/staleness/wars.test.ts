/** Predicted staleness, compared with the published results and with a direct implementation of the definition. */
import assert from 'node:assert/strict';
import type { Legs } from '../../../../harness/contract/latency.ts';
import { sampleUs } from '../../../../harness/latency/sample.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { wars, type Quorums } from '../../../../harness/bench/staleness/wars.ts';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';

function legsOf(network: string): Legs {
  const legs = networkNamed(network).between['anywhere']?.['anywhere'];
  assert(legs);
  return legs;
}

/** Whether a read that starts `afterUs` after a write's acknowledgement sees the write. */
function isFresh({ n, r, w }: Quorums, legs: Legs, afterUs: number, prng: Prng): boolean {
  const [writes, acknowledgements, reads, responses] = [legs.write, legs.other, legs.other, legs.other].map(
    (distribution) => Array.from({ length: n }, () => sampleUs(distribution, prng)),
  ) as [number[], number[], number[], number[]];
  const acknowledgedAt = writes.map((us, at) => us + (acknowledgements[at] ?? 0)).sort((a, b) => a - b);
  const readAt = (acknowledgedAt[w - 1] ?? NaN) + afterUs;
  return reads
    .map((us, at) => ({ asked: readAt + us, answered: us + (responses[at] ?? 0), at }))
    .sort((a, b) => a.answered - b.answered)
    .slice(0, r)
    .some(({ asked, at }) => (writes[at] ?? NaN) <= asked);
}

describe('predicted staleness (WARS)', () => {
  const published: [network: string, Quorums, fresh: Record<number, number>][] = [
    ['lnkd-disk', { n: 3, r: 1, w: 1 }, { 0: 0.439, 45.5: 0.999 }],
    ['lnkd-ssd', { n: 3, r: 1, w: 1 }, { 0: 0.974, 1.85: 0.999 }],
    ['ymmr', { n: 3, r: 1, w: 1 }, { 1364: 0.999 }],
    ['ymmr', { n: 3, r: 2, w: 1 }, { 202: 0.999 }],
  ];
  for (const [network, quorums, fresh] of published) {
    const { n, r, w } = quorums;
    it(`matches the published values for ${network}, n=${n} r=${r} w=${w}, within 0.005`, () => {
      const prediction = wars(quorums, legsOf(network), 200_000, createPrng('published'));
      for (const [afterMs, share] of Object.entries(fresh)) {
        const found = prediction.freshAt(Number(afterMs));
        assert(Math.abs(found - share) < 0.005, `${found} after ${afterMs} ms, not ${share}`);
      }
    });
  }

  it('matches the definition, trial by trial', () => {
    const prng = createPrng('definition');
    for (let round = 0; round < 12; round++) {
      const n = prng.int(1, 6);
      const quorums = { n, r: prng.int(1, n + 1), w: prng.int(1, n + 1) };
      const legs = legsOf(prng.pick(['lnkd-disk', 'ymmr', '2ms']));
      const prediction = wars(quorums, legs, 500, createPrng(round));
      for (const afterMs of [0, 0.5, 20]) {
        const draws = createPrng(round);
        const trials = Array.from({ length: 500 }, () => isFresh(quorums, legs, afterMs * 1000, draws));
        const expected = trials.filter((fresh) => fresh).length / 500;
        assert.equal(prediction.freshAt(afterMs), expected, JSON.stringify({ quorums, legs, afterMs }));
      }
    }
  });

  it('gives the delay for a share of fresh reads, and the read and write latencies', () => {
    const prediction = wars({ n: 3, r: 2, w: 3 }, legsOf('2ms'), 10, createPrng(1));
    assert.deepEqual([prediction.readMs(50), prediction.writeMs(99)], [4, 4]);
    assert.equal(prediction.freshAfterMs(1), 0);
    const slow = wars({ n: 3, r: 1, w: 1 }, legsOf('lnkd-disk'), 10_000, createPrng(1));
    const afterMs = slow.freshAfterMs(0.99);
    assert(slow.freshAt(afterMs) >= 0.99 && slow.freshAt(afterMs - 0.001) < 0.99);
  });
});
