/** Ordeal's own clients accuse no healthy database: without faults, and with replicas that lag, each keeps its strongest guarantee. */
import assert from 'node:assert/strict';
import { databaseOf } from '../../../harness/targets/database/index.ts';
import { installProblem } from '../../../harness/targets/database/installed.ts';
import { runCommand } from '../../command.ts';
import { itFurther } from '../../depth.ts';
import { needsNamespaces } from '../../harness/runtime/netns/needsNamespaces.ts';
import { needs } from '../../programs.ts';
import { folderOfCheckedRuns } from '../checkedRuns.ts';

interface Setting {
  readonly system: string;
  readonly flags: string;
  /** The workloads that CI runs. The others use the same calls of the client. */
  readonly inCi: readonly string[];
  /** Without one, the database's claim is checked. */
  readonly guaranteeOf?: (workload: string) => string;
}

/** The strongest level that these workloads can check. */
const sqlLevels: Readonly<Record<string, string>> = { register: 'linearizable', bank: 'snapshot-isolation' };
const sqlLevel = (workload: string): string => sqlLevels[workload] ?? 'serializable';

const settings: readonly Setting[] = [
  {
    system: 'redis',
    flags: '--latency 50ms --concurrency 15',
    inCi: ['register', 'set', 'counter', 'queue', 'lock'],
    guaranteeOf: (workload) => (workload === 'queue' ? 'no-lost-writes' : 'linearizable'),
  },
  { system: 'etcd', flags: '--latency 10ms', inCi: ['register', 'lock'] },
  { system: 'etcd', flags: '--latency 10ms --set reads=serializable', inCi: ['bank'] },
  {
    system: 'postgresql',
    flags: '--latency 50ms --set standby=asynchronous --set isolation=serializable',
    inCi: ['register'],
    guaranteeOf: sqlLevel,
  },
  { system: 'mariadb', flags: '--set isolation=serializable', inCi: ['register'], guaranteeOf: sqlLevel },
];

describe('a database without faults', function () {
  this.timeout(120_000);
  const folder = folderOfCheckedRuns();

  for (const { system, flags, inCi, guaranteeOf } of settings) {
    const database = databaseOf(system)!;
    for (const workload of database.workloads) {
      const guarantee = guaranteeOf === undefined ? '' : ` --guarantee ${guaranteeOf(workload)}`;
      const args = `--system ${system} --workload ${workload} ${flags}${guarantee}`;
      (inCi.includes(workload) ? it : itFurther)(`passes ${args}`, async function () {
        needsNamespaces(this);
        needs(
          this,
          [installProblem(database)].filter((line) => line !== null),
        );
        const run = `jepsen ${args} --faults none --time-limit 2 --rate 200 --seed 1`;
        const { code, stdout, stderr } = await runCommand([...run.split(' '), '--out', folder()]);
        assert.equal(code, 0, stdout + stderr);
      });
    }
  }
});
