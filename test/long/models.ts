/**
 * Every model satisfies its claim for ten consecutive seeds: on each of its workloads under its default faults, and
 * on its first workload under all the faults that it claims to survive.
 */
import { workloadsOf } from '../../harness/engine/workloadSupport.ts';
import { models } from '../../nodes/index.ts';
import { inTenSeeds, realRun, seededRuns, type RealRun } from './runs.ts';
import type { Unit } from './unit.ts';

const timeLimitSeconds = 8;

export const modelUnits: readonly Unit[] = models.flatMap((model) => [
  ...holds(['--model', model.name, '--faults', 'all', '--fault-interval', '1']),
  ...workloadsOf(model).flatMap(({ name }) => holds(['--model', model.name, '--workload', name])),
]);

/** Runs with these flags. */
export function holds(args: readonly string[]): readonly Unit[] {
  return inTenSeeds({ name: `holds: ${args.join(' ')}`, seconds: 14 }, async (seeds) => {
    const runs = await seededRuns(seeds, (seed) =>
      realRun([...args, '--seed', String(seed)], timeLimitSeconds),
    );
    const others = runs.filter(({ code }) => code !== 0);
    const operations = runs.reduce((sum, run) => sum + run.operations.ok, 0);
    const figure = [
      `${runs.length - others.length} of ${runs.length} seeds, ${operations} operations`,
      ...others.map(describe),
    ].join('; ');
    return { passed: others.length === 0, figure };
  });
}

function describe({ code, reasons, repro }: RealRun): string {
  return `exit ${code}: ${reasons.join(', ')} (${repro})`;
}
