/** The examples of own tests give the right verdicts: the inventory with and without its bug, and Patroni. */
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runTest } from '../../harness/index.ts';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { installProblem } from '../../harness/targets/database/installed.ts';
import { postgresql } from '../../harness/targets/database/postgresql/index.ts';
import { missingProgram } from '../programs.ts';
import { inTenSeeds } from './runs.ts';
import type { Unit } from './unit.ts';

const system = 'test/examples/inventory/inventory.ordeal.ts';

function inventory(sale: string, expected: boolean): readonly Unit[] {
  const unit = {
    name: `the inventory example ${expected ? 'holds' : 'oversells'} with sale=${sale}`,
    seconds: 16,
    lacking: () => [installProblem(postgresql), whyNoNamespaces()].filter((why) => why !== null),
  };
  return inTenSeeds(unit, (seeds) =>
    withTemporaryFolder(join(tmpdir(), 'ordeal-inventory-'), async (out) => {
      let matching = 0;
      for (const seed of seeds)
        if ((await runTest({ system, set: { sale }, timeLimit: 10, seed, out })).valid === expected)
          matching++;
      return { passed: matching === seeds.length, figure: `${matching} of ${seeds.length} seeds` };
    }),
  );
}

export const inventoryUnits: readonly Unit[] = [
  ...inventory('unlocked', false),
  ...inventory('locked', true),
];

/** Only a partition that outlasts the failover of its own shard shows the loss. */
export const valkeyUnit: Unit = {
  name: 'Valkey Cluster without WAIT loses writes under the default partitions',
  seconds: 80,
  isFurther: true,
  lacking: () => [...missingProgram('valkey-server'), ...[whyNoNamespaces()].filter((why) => why !== null)],
  run: () =>
    withTemporaryFolder(join(tmpdir(), 'ordeal-valkey-'), async (out) => {
      const system = 'test/examples/valkey-cluster/valkey-cluster.ordeal.ts';
      const { valid, reasons } = await runTest({ system, seed: 1, out });
      return { passed: valid === false, figure: reasons.join('; ') };
    }),
};

/** `.ci/install` does not install Patroni, so a release does not wait for it. */
export const patroniUnit: Unit = {
  name: 'Patroni with etcd loses no write under the default faults',
  seconds: 90,
  isFurther: true,
  lacking: () => [
    ...missingProgram('patroni'),
    ...missingProgram('etcd'),
    ...[installProblem(postgresql), whyNoNamespaces()].filter((why) => why !== null),
  ],
  run: () =>
    withTemporaryFolder(join(tmpdir(), 'ordeal-patroni-'), async (out) => {
      const { valid, operations, reasons } = await runTest({
        system: 'test/examples/patroni/patroni.ordeal.ts',
        seed: 1,
        out,
      });
      return {
        passed: valid === true,
        figure: [`${operations.ok} operations succeeded`, ...reasons].join('; '),
      };
    }),
};
