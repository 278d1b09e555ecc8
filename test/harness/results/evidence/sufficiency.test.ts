/** The evidence suffices: under every workload and guarantee, a correct system passes and the useless ones do not. */
import assert from 'node:assert/strict';
import type { Claim } from '../../../../harness/contract/claim.ts';
import { guarantees, type Guarantee } from '../../../../harness/contract/guarantee.ts';
import type { Recorded } from '../../../../harness/contract/recorded.ts';
import type { Results } from '../../../../harness/contract/results.ts';
import type { Workload } from '../../../../harness/generator/workload.ts';
import type { TestDefinition } from '../../../../harness/targets/custom/defineTest.ts';
import { claimOf } from '../../../../harness/targets/custom/workload.ts';
import { implies } from '../../../../harness/verdict/levels.ts';
import { workloads } from '../../../../workloads/index.ts';
import { correct, resultsOfRun, runOn, uselessSystems, type System } from './uselessSystems.ts';

type SystemName = keyof typeof uselessSystems;

/** An omitted list stands for all. */
interface RightPass {
  readonly why: string;
  readonly systems?: readonly SystemName[];
  readonly workloads?: readonly string[];
  readonly levels?: readonly Guarantee[];
}

const rightPasses: readonly RightPass[] = [
  { why: 'these workloads store nothing', workloads: ['echo', 'leader'] },
  {
    why: 'every operation of these workloads is an update, which the node passes on',
    systems: ['leaves one node behind'],
    workloads: ['queue', 'lock', 'unique-ids'],
  },
  {
    why: 'these levels restrict what a client may see, and do not promise that an update ever reaches another node',
    systems: ['shares nothing', 'leaves one node behind'],
    levels: guarantees.filter(
      (level) =>
        level === 'never-oversold' ||
        ['ccv', 'cm', 'transactional-causal'].some((top) => implies(top as Guarantee, level)),
    ),
  },
  {
    why: 'a transaction that only reads may see a snapshot of any age',
    systems: ['leaves one node behind'],
    levels: ['serializable', 'snapshot-isolation'],
  },
  {
    why: 'a node that never saw the accounts being opened moves no money, and shows the snapshot before that',
    systems: ['shares nothing'],
    workloads: ['bank'],
    levels: ['serializable', 'snapshot-isolation'],
  },
  {
    why: 'the other nodes have every write',
    systems: ['leaves one node behind'],
    levels: ['no-lost-writes'],
  },
  {
    why: 'every product sells out, and the node that never had any agrees',
    systems: ['leaves one node behind'],
    workloads: ['inventory'],
    levels: ['convergence'],
  },
];

function reasonToPass(system: SystemName, workload: Workload, level: Guarantee): RightPass | undefined {
  return rightPasses.find(
    (row) =>
      (row.systems?.includes(system) ?? true) &&
      (row.workloads?.includes(workload.name) ?? true) &&
      (row.levels?.includes(level) ?? true),
  );
}

const claimTo = (guarantee: Guarantee): Claim => claimOf({ guarantee } as TestDefinition, undefined);

/** Without faults, a guarantee changes only how a run ends, so most guarantees can share one. */
function judgeOf(system: System, workload: Workload): (level: Guarantee) => Results {
  const runs = new Map<string, Recorded>();
  return (level) => {
    const claim = claimTo(level);
    const ending = JSON.stringify([claim.converges, implies(level, 'no-lost-writes')]);
    if (!runs.has(ending)) runs.set(ending, runOn(system, workload, claim));
    return resultsOfRun(runs.get(ending)!, workload, claim);
  };
}

/** The guarantees that a test of this workload may state. If it has a checker for none, they all mean the same. */
function levelsOf(workload: Workload): readonly Guarantee[] {
  const levels = guarantees.filter(
    (level) => workload.checker(level) !== null || workload.isTestOf?.(level) === true,
  );
  return levels.length > 0 ? levels : ['linearizable'];
}

describe('the evidence for a pass', function () {
  this.timeout(60_000);
  const used = new Set<RightPass>();
  const tried = new Set<Workload>();

  for (const workload of workloads) {
    const levels = levelsOf(workload);

    it(`lets a correct system pass ${workload.name}, unless that cannot check the guarantee`, () => {
      const resultsFor = judgeOf(correct, workload);
      const hasLevels = guarantees.some((level) => workload.checker(level) !== null);
      for (const level of guarantees) {
        const { valid, reasons } = resultsFor(level);
        const isChecked = levels.includes(level) || !hasLevels;
        assert.equal(valid, isChecked ? true : 'unknown', `${level}: ${reasons.join()}`);
        if (isChecked) continue;
        const able = workloads.find((other) => other.checker(level) !== null)!;
        assert.ok(reasons.join().includes(`workloads that have one: ${able.name}`), reasons.join());
      }
    });

    it(`lets no useless system pass ${workload.name} without a reason`, () => {
      const wrong: string[] = [];
      for (const name of Object.keys(uselessSystems) as SystemName[]) {
        const resultsFor = judgeOf(uselessSystems[name], workload);
        for (const level of levels.filter((one) => resultsFor(one).valid === true)) {
          const reason = reasonToPass(name, workload, level);
          if (reason === undefined) wrong.push(`${name}: ${level}`);
          else used.add(reason);
        }
      }
      tried.add(workload);
      assert.deepEqual(wrong, []);
    });
  }

  after('every listed reason is needed', () => {
    if (tried.size === workloads.length)
      assert.deepEqual(
        rightPasses.filter((row) => !used.has(row)),
        [],
      );
  });
});
