/** Compares measured read freshness with the prediction, for all quorums of three nodes and some of five. */
import { freshnessOf } from '../../harness/bench/simulated/freshness.ts';
import { plainQuorums } from '../harness/bench/simulated/systems.ts';
import type { Unit } from './unit.ts';

const sizes = [1, 2, 3];
const threeNodeQuorums = sizes.flatMap((r) => sizes.map((w) => ({ nodes: 3, r, w })));
const fiveNodeQuorums = [
  [1, 1],
  [1, 3],
  [2, 1],
  [2, 2],
  [3, 3],
].map(([r = 1, w = 1]) => ({ nodes: 5, r, w }));

/** The largest difference that is allowed; it is more than seven standard errors. */
const differenceMax = 0.02;
const effort = { afterMs: [0, 1, 10, 100], readsPerRun: 12000, errorMax: 0.0026 };

export const stalenessUnits: readonly Unit[] = ['lnkd-disk', '5ms'].map((network) => ({
  name: `reads are as fresh as predicted on ${network}`,
  seconds: 210,
  cores: 1,
  isFurther: true,
  run: async () => {
    let passed = true;
    const lines: string[] = [];
    for (const { nodes, r, w } of [...threeNodeQuorums, ...fiveNodeQuorums]) {
      const { fresh } = await freshnessOf(plainQuorums(r, w, network, nodes), effort);
      const differences = fresh.map((found) => Math.abs(found.fresh - (found.predicted ?? NaN)));
      const largest = Math.max(...differences);
      // Overlapping quorums never miss a write.
      const isRight = r + w > nodes ? fresh.every((found) => found.fresh === 1) : largest <= differenceMax;
      passed &&= isRight;
      lines.push(`n=${nodes} r=${r} w=${w}: ${largest.toFixed(4)}${isRight ? '' : ' (!)'}`);
    }
    return { passed, figure: `largest difference: ${lines.join('; ')}` };
  },
}));
