/** The pruned grid of a large cluster against the whole one, with latencies that grow with the quorums. */
import assert from 'node:assert/strict';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';
import { selectSubjects } from '../../../../harness/bench/plan/selection.ts';
import { gridOf, setupOf } from '../../../../harness/bench/plan/setup.ts';
import type { Profile } from '../../../../harness/decision/profile.ts';
import { ranked } from '../../../../harness/decision/ranking.ts';
import { withDefaults } from '../../../../harness/decision/requirements.ts';
import { abd, toleranceOf } from '../../../reports/bench/profiles.ts';

/** At index k: the time until k replicas have responded. Small steps make ties. */
function roundMs(n: number, prng: Prng): readonly number[] {
  const times = [1];
  while (times.length <= n) times.push(times.at(-1)! * prng.pick([1.001, 1.02, 1.1, 1.5]));
  return times;
}

function wholeGrid(n: number, prng: Prng): readonly Profile[] {
  const [queryMs, storeMs] = [roundMs(n, prng), roundMs(n, prng)];
  const sizes = Array.from({ length: n }, (_, at) => at + 1);
  return sizes.flatMap((r) =>
    sizes.flatMap((w): Profile[] => {
      const twoRounds = abd(n, r, w, queryMs[Math.max(r, w)]!, queryMs[r]! + storeMs[w]!);
      const oneRound = { ...abd(n, r, w, queryMs[r]!, storeMs[w]!), tolerance: toleranceOf(n, r, w, w) };
      return [
        { ...twoRounds, name: `quorum r=${r} w=${w}` },
        { ...oneRound, name: `quorum one-round r=${r} w=${w}`, staleness: 100 },
      ];
    }),
  );
}

describe('the candidates of a large cluster', () => {
  it('lead to the same recommendation as the whole grid', () => {
    const winners: string[] = [];
    for (let seed = 0; seed < 40; seed++) {
      const prng = createPrng(seed);
      const nodes = prng.pick([8, 9, 12, 15]);
      const failures = prng.chance(0.5) ? prng.int(0, Math.ceil(nodes / 2)) : undefined;
      const lostDisks = prng.chance(0.4) ? prng.int(0, nodes - 2) : undefined;
      const setup = setupOf({
        ...{ sim: true, set: [], sweep: [], seed, nodes },
        ...(failures !== undefined && { surviveNodes: failures }),
        ...(lostDisks !== undefined && { surviveDisks: lostDisks }),
      });
      const names = new Set(selectSubjects(setup, gridOf(setup)).subjects.map(({ name }) => name));
      const whole = wholeGrid(nodes, prng);
      const pruned = whole.filter(({ name }) => names.has(name));
      for (const guarantee of ['linearizable', 'none'] as const)
        for (const readPercent of [0, 5, 50, 95, 100]) {
          const given = {
            ...{ guarantee, readPercent, nines: prng.pick([0, 0, 5, 9]) },
            ...(failures !== undefined && { failures }),
            ...(lostDisks !== undefined && { lostDisks }),
          };
          const [found, best] = [pruned, whole].map((all) => ranked(all, withDefaults(given, [nodes]), 1)[0]);
          assert.equal(found?.name, best?.name, `${nodes} nodes, ${JSON.stringify(given)}`);
          if (best !== undefined) winners.push(best.name);
        }
    }
    const inOneRound = winners.filter((name) => name.includes('one-round')).length;
    assert(inOneRound > 100 && winners.length - inOneRound > 100, `${inOneRound} of ${winners.length}`);
  });
});
