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
import { inTenSeeds, realRun, seededRuns } from './runs.ts';
import { mochaUnit } from './tests.ts';
import type { Unit } from './unit.ts';

export interface Finding {
  readonly name: string;
  /** Flags of `jepsen`, without the seed. */
  readonly args: readonly string[];
  /** The expected verdict of each of the ten seeds. */
  readonly verdict: 'holds' | 'violated';
}

const timeLimitSeconds = 10;
const exitCodes = { holds: 0, violated: 1 } as const;

function unitsOf(system: string, { name, args, verdict }: Finding): readonly Unit[] {
  const unit = { name: `${system}: ${name}`, seconds: 22, lacking: () => missingFor(system) };
  return inTenSeeds(unit, async (seeds) => {
    const runs = await seededRuns(seeds, (seed) =>
      realRun(['--system', system, ...args, '--seed', String(seed)], timeLimitSeconds),
    );
    const matching = runs.filter(({ code }) => code === exitCodes[verdict]);
    const other = runs.find((run) => !matching.includes(run));
    const longest = Math.max(...runs.map(({ overSeconds }) => overSeconds)).toFixed(1);
    return {
      passed: matching.length === seeds.length,
      figure:
        `${verdict} in ${matching.length} of ${runs.length} seeds, ${longest} s over the time limit at most` +
        (other === undefined ? '' : `; not so: ${other.repro}`),
    };
  });
}

function missingFor(name: string): readonly string[] {
  const database = databases.find((one) => one.name === name);
  const lacking = [database && installProblem(database), whyNoNamespaces()];
  return lacking.filter((line) => typeof line === 'string');
}

export const databaseUnits: readonly Unit[] = [
  ...redisFindings.flatMap((finding) => unitsOf('redis', finding)),
  ...etcdFindings.flatMap((finding) => unitsOf('etcd', finding)),
  ...postgresqlFindings.flatMap((finding) => unitsOf('postgresql', finding)),
  ...mariadbFindings.flatMap((finding) => unitsOf('mariadb', finding)),
];

/** Debian has no MongoDB, so a release does not wait for it. */
export const mongodbUnit: Unit = {
  ...mochaUnit('the MongoDB example', 'test/long/databases/mongodb.spec.ts'),
  seconds: 120,
  isFurther: true,
  lacking: () => {
    const programs = [{ name: 'mongod', install: 'conda install -c conda-forge mongodb' }];
    return [installProblem({ programs }), whyNoNamespaces()].filter((line) => line !== null);
  },
};
