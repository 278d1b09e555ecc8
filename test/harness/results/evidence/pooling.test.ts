/** What a campaign takes from the ledger of each seed. */
import assert from 'node:assert/strict';
import type { Gap, Ledger } from '../../../../harness/contract/results.ts';
import {
  evidenceOfSeed,
  notInjectedIn,
  pooledGaps,
  pooledIn,
  seedFaults,
} from '../../../../harness/results/evidence/campaign.ts';
import { sumOf } from '../../../../harness/results/evidence/ledger.ts';
import { modelNamed } from '../../../../nodes/index.ts';
import { described } from '../../run/described.ts';
import { fault, historyOf } from './runs.ts';
import { config } from './scenes.ts';

describe('the ledger of a seed', () => {
  const seen = [{ seen: 1, due: 1 }];

  it('is pooled only for the witnesses that it may lack by chance', () => {
    const pooled = { 'update-seen': seen, 'usable-read': seen, failover: seen };
    assert.deepEqual(pooledIn({ ...pooled, success: seen }), pooled);
    assert.deepEqual(pooledIn({ failover: [] }), {});
  });

  it('takes a default fault out of the plan if the nodes do not use their links', () => {
    const faults = ['partition', 'kill'];
    const plan = described({
      model: modelNamed('raft')!,
      config: { ...config, faults },
      defaultFaults: faults,
    });
    const history = historyOf(faults.map((name) => fault(name)));
    const expected = { requested: faults, planned: ['kill'], due: ['kill'], injected: ['kill'] };
    assert.deepEqual(seedFaults(plan, history, { 'links-used': [{ seen: 0, due: 0 }] }), expected);
  });

  it('may be absent, as may its faults', () => {
    const evidence = evidenceOfSeed();
    assert.deepEqual([pooledGaps(evidence), notInjectedIn(evidence)], [[], []]);
  });
});

describe('the sum of two sightings', () => {
  const plain = (text: string): Gap => ({ code: 'no-situation', text });
  const specific = (text: string): Gap => ({ ...plain(text), faults: ['kill'] });
  const ledger = (count: number, otherwise: Gap | undefined): Ledger => ({
    failover: [{ seen: count, due: 2 * count, ...(otherwise && { otherwise }) }],
  });
  for (const [title, kept, other] of [
    ['may have no gap', undefined, undefined],
    ['keeps the only gap', plain('a'), undefined],
    ['prefers a gap that names faults', specific('b'), plain('a')],
    ['chooses by text if neither does', plain('a'), plain('b')],
    ['chooses by text if both do', specific('a'), specific('b')],
  ] as const)
    it(title, () => {
      assert.deepEqual(sumOf(ledger(1, kept), ledger(2, other)), ledger(3, kept));
      assert.deepEqual(sumOf(ledger(2, other), ledger(1, kept)), ledger(3, kept));
    });
});
