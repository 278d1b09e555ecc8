/** The partitions that cuts add up to, against a plain set of links. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../harness/base/prng.ts';
import { Playground } from '../../../harness/playground/playground.ts';

describe('the partitions of a session', () => {
  for (const [nodes, proxy] of [
    [2, 'off'],
    [5, 'off'],
    [7, 'off'],
    [3, 'on'],
  ] as const) {
    it(`cut exactly the chosen links, in both directions, among ${nodes} nodes with proxy=${proxy}`, () => {
      const playground = new Playground({
        setup: { model: 'raft', nodes, set: [`proxy=${proxy}`], seed: 1 },
      });
      const {
        roster: { all },
        simulation,
      } = playground.run;
      const prng = createPrng(nodes);
      const cut = new Set<string>();
      for (let round = 0; round < 50; round++) {
        const kind = prng.chance(0.6) ? 'cut' : 'heal';
        const [one, other] = [all.filter(() => prng.chance(0.4)), all.filter(() => prng.chance(0.5))];
        playground.act({ kind, between: [one, other] });
        for (const link of one.flatMap((a) => other.flatMap((b) => (a === b ? [] : [a + b, b + a]))))
          cut[kind === 'cut' ? 'add' : 'delete'](link);
        const blocked = all.flatMap((a) =>
          all.filter((b) => simulation.cluster.network.ruleOf(a, b).mode !== 'pass').map((b) => a + b),
        );
        assert.deepEqual(new Set(blocked), cut);
      }
    });
  }

  it('name a node that was isolated link by link', () => {
    const playground = new Playground({ setup: { model: 'raft', nodes: 4, set: [], seed: 1 } });
    const {
      roster: { all },
      cuts,
    } = playground.run;
    for (const other of all.slice(1)) playground.act({ kind: 'cut', between: [all.slice(0, 1), [other]] });
    assert.deepEqual(cuts.partitions(), [{ nodes: ['n1'] }]);
  });
});
