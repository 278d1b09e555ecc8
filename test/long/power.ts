/** Power loss on real databases, and many more seeds of its property test. */
import { missingForPowerLoss } from '../../harness/runtime/power/unplug.ts';
import { mochaUnit } from './tests.ts';
import type { Unit } from './unit.ts';

const databases = ['PostgreSQL', 'etcd', 'SQLite', 'built-in'].map((name) =>
  mochaUnit(`power loss: ${name}`, 'test/long/databases/power.spec.ts', { MOCHA_OPTIONS: `--grep ${name}` }),
);
const random = mochaUnit('power loss: random file operations', 'test/harness/runtime/power/disks.test.ts', {
  POWER_SEEDS: '100',
});

export const powerUnits: readonly Unit[] = [random, ...databases].map((unit) => ({
  ...unit,
  seconds: 70,
  cores: 1,
  lacking: missingForPowerLoss,
}));
