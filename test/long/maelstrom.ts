/**
 * Example programs for Maelstrom's workloads: the correct ones pass ten seeds, and the buggy ones fail within five.
 */
import { npmRun } from '../command.ts';
import { describeSearch, inTenSeeds, realRun, seededRuns, seedRange, type RealRun } from './runs.ts';
import type { Unit } from './unit.ts';

/** Each program in test/submissions/maelstrom-…, with a bug that it can enable. */
const examples: readonly (readonly [name: string, mistake: string])[] = [
  ['echo', 'shared'],
  ['broadcast', 'once'],
  ['counter', 'overwrite'],
  ['kafka', 'overwrite'],
  ['raft', 'local-reads'],
];

const buggySeeds = seedRange(1, 5);
const timeLimitSeconds = 15;

function runOf(name: string, flags: readonly string[] = [], args: readonly string[] = []) {
  const submission = ['--submission', `test/submissions/maelstrom-${name}`, ...flags];
  return (seed: number): Promise<RealRun> =>
    realRun([...submission, '--seed', String(seed)], timeLimitSeconds, args);
}

/** Runs under all the faults that the program claims to survive. */
function holds(name: string): readonly Unit[] {
  return inTenSeeds({ name: `maelstrom-${name} holds`, seconds: 25 }, async (seeds) => {
    const runs = await seededRuns(seeds, runOf(name));
    const other = runs.find(({ code }) => code !== 0);
    const figure = `in ${runs.filter(({ code }) => code === 0).length} of ${runs.length} seeds`;
    return { passed: other === undefined, figure: figure + (other ? `; not so: ${other.repro}` : '') };
  });
}

function isFound(name: string, mistake: string): Unit {
  return {
    name: `maelstrom-${name} --mistake ${mistake} is found`,
    seconds: 25,
    cores: 1,
    run: async () => {
      const run = runOf(name, ['--faults', 'partition'], ['--mistake', mistake]);
      const runs = await seededRuns(buggySeeds, run, ({ code }) => code === 1);
      const found = runs.filter(({ code }) => code === 1);
      return { passed: found.length > 0, figure: describeSearch({ runs, found }) };
    },
  };
}

/** Tests only that the benchmark runs. Its numbers are not asserted, because machines are noisy. */
const benchmark: Unit = {
  name: 'messages of Maelstrom nodes',
  seconds: 30,
  run: async () => {
    const { code, stdout } = await npmRun('bench:maelstrom', [], 120);
    return { passed: code === 0, figure: stdout.trim().split(/\n\s*/).join('; ') };
  },
};

export const maelstromUnits: readonly Unit[] = [
  ...examples.map(([name, mistake]) => isFound(name, mistake)),
  ...examples.flatMap(([name]) => holds(name)),
  benchmark,
];
