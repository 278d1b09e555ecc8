import assert from 'node:assert/strict';
import { nodeIds, type NodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { parseOptions } from '../../../harness/contract/options.ts';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { planScenario } from '../../../harness/campaign/trials/planScenario.ts';
import { recordSeed } from '../../../harness/campaign/trials/trialPlan.ts';
import { runTrial } from '../../../harness/campaign/trials/trial.ts';
import { regionOf } from '../../../nodes/quorum/levels.ts';
import { levels, type Level } from '../../../nodes/quorum/messages.ts';
import { quorum } from '../../../nodes/quorum/model.ts';
import { sizedOptions } from '../../../nodes/quorum/options.ts';
import { Ring } from '../../../nodes/quorum/ring.ts';

/** Cassandra's definitions, on the regions of the replicas that responded and of all replicas. */
function suffices(level: Level, size: number, some: readonly string[], all: readonly string[]): boolean {
  const count = (list: readonly string[], region: string): number =>
    list.filter((one) => one === region).length;
  const hasMajority = (region: string): boolean => 2 * count(some, region) > count(all, region);
  return {
    ONE: some.length > 0,
    QUORUM: some.length >= size,
    ALL: some.length === all.length,
    // The coordinator may be in any region.
    LOCAL_ONE: some.length > 0,
    LOCAL_QUORUM: all.some(hasMajority),
    EACH_QUORUM: all.every(hasMajority),
  }[level];
}

describe('quorum: regions and levels', () => {
  it('claims linearizability exactly if no split of the replicas gives a read and a write quorum', () => {
    const prng = createPrng('levels');
    for (let round = 0; round < 300; round++) {
      const nodes = nodeIds(prng.int(1, 8));
      const regions = nodes.map(() => prng.pick(['a', 'b', 'c']));
      const n = prng.int(new Set(regions).size, nodes.length + 1);
      const [r, w] = [prng.int(1, n + 1), prng.int(1, n + 1)];
      const [readLevel, writeLevel] = [prng.pick(levels), prng.pick(levels)];
      const { holders } = new Ring(nodes, n, regions);
      const layouts = new Set(
        holders.map((list) =>
          list
            .map((node) => regionOf(regions, node))
            .sort()
            .join(),
        ),
      );
      const canSplit = [...layouts].some((layout) => {
        const all = layout.split(',');
        const side = (bits: number): string[] => all.filter((_, at) => (bits >> at) & 1);
        return Array.from({ length: 2 ** n }).some(
          (_, bits) => suffices(readLevel, r, side(bits), all) && suffices(writeLevel, w, side(~bits), all),
        );
      });
      const options = sizedOptions({ n, r, w, readLevel, writeLevel, regions: regions.join() }, nodes.length);
      assert.equal(
        quorum.claim(options).guarantees.includes('linearizable'),
        !canSplit,
        JSON.stringify(options),
      );
    }
  });

  it('keeps that claim under faults with LOCAL_QUORUM reads and EACH_QUORUM writes', () => {
    const set = ['regions=a,b', 'readLevel=LOCAL_QUORUM', 'writeLevel=EACH_QUORUM'];
    const campaign = campaignOf({ model: 'quorum', nodes: 6, set, timeLimit: 3, guarantee: 'linearizable' });
    for (let seed = 1; seed <= 4; seed++) assert.equal(runTrial(campaign, seed).kind, null);
  });

  it('spreads every key over the regions', () => {
    const regions = ['a', 'a', 'a', 'a', 'b', 'b', 'c'];
    const layoutOf = (replicas: readonly NodeId[]): string =>
      replicas
        .map((node) => regionOf(regions, node))
        .sort()
        .join('');
    for (const layout of ['abc', 'aabbc', 'aaabbc'])
      assert.deepEqual(
        [...new Set(new Ring(nodeIds(7), layout.length, regions).holders.map(layoutOf))],
        [layout],
      );
  });

  it('takes the regions from the network, also in a scenario', () => {
    const campaign = campaignOf({
      model: 'quorum',
      nodes: 3,
      set: [],
      timeLimit: 1,
      latency: 'wan:tokyo,seoul',
    });
    const scenario = recordSeed(campaign, 1).scenarioOf([]);
    assert.equal(planScenario(campaign, scenario).config.options['regions'], 'tokyo,seoul,tokyo');
  });

  it('says what is wrong with the options', () => {
    assert.throws(() => parseOptions(quorum, ['r=LOCAL_QUORUM']), /did you mean readLevel=LOCAL_QUORUM/);
    assert.throws(() => parseOptions(quorum, ['regions=a,,b']), /REGION,REGION/);
    assert.throws(
      () => sizedOptions({ n: 2, level: 'LOCAL_ONE', regions: 'a,b,c' }, 3),
      /each of the 3 regions/,
    );
  });
});
