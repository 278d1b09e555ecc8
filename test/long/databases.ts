/**
 * Reproduces known behaviours of real databases: each row of the tables in harness/docs/databases.md, in ten seeds.
 */
import { databases } from '../../harness/targets/database/index.ts';
import { installProblem } from '../../harness/targets/database/installed.ts';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { etcdFindings } from './databases/etcd.ts';
import { mariadbFindings } from './databases/mariadb.ts';
import { postgresqlFindings } from './databases/postgresql.ts';
import { redisFindings } from './databases/redis.ts';
import { realRun, seededRuns } from './runs.ts';
import { mochaUnit } from './tests.ts';
import type { Unit } from './unit.ts';

export interface Finding {
  readonly name: string;
  /** Flags of `jepsen`, without the seed. */
  readonly args: readonly string[];
  /** The expected verdict of each of the ten seeds. */
  readonly verdict: 'holds' | 'violated';
}

const seeds = 10;
const timeLimitSeconds = 10;
const exitCodes = { holds: 0, violated: 1 } as const;

function unitOf(system: string, { name, args, verdict }: Finding): Unit {
  return {
    name: `${system}: ${name}`,
    seconds: 130,
    lacking: () => missingFor(system),
    run: async () => {
      const runs = await seededRuns(seeds, (seed) =>
        realRun(['--system', system, ...args, '--seed', String(seed)], timeLimitSeconds),
      );
      const matching = runs.filter(({ code }) => code === exitCodes[verdict]);
      const other = runs.find((run) => !matching.includes(run));
      const longest = Math.max(...runs.map(({ overSeconds }) => overSeconds)).toFixed(1);
      return {
        passed: matching.length === seeds,
        figure:
          `${verdict} in ${matching.length} of ${runs.length} seeds, ${longest} s over the time limit at most` +
          (other === undefined ? '' : `; not so: ${other.repro}`),
      };
    },
  };
}

function missingFor(name: string): readonly string[] {
  const database = databases.find((one) => one.name === name);
  const lacking = [database && installProblem(database), whyNoNamespaces()];
  return lacking.filter((line) => typeof line === 'string');
}

/** The findings of each database, the most important first. */
export const databaseUnits: readonly (readonly Unit[])[] = [
  redisFindings.map((finding) => unitOf('redis', finding)),
  etcdFindings.map((finding) => unitOf('etcd', finding)),
  postgresqlFindings.map((finding) => unitOf('postgresql', finding)),
  mariadbFindings.map((finding) => unitOf('mariadb', finding)),
];

/** Debian has no MongoDB, so this unit is not in CI's fixed set. */
export const mongodbUnit: Unit = {
  ...mochaUnit('the MongoDB example', 'test/long/databases/mongodb.spec.ts'),
  seconds: 120,
  lacking: () => {
    const programs = [{ name: 'mongod', install: 'conda install -c conda-forge mongodb' }];
    return [installProblem({ programs }), whyNoNamespaces()].filter((line) => line !== null);
  },
};
