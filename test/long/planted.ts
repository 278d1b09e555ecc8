/**
 * Every planted bug that clients can observe is found on real processes within ten seeds, from the history alone,
 * without invariants. A further unit checks that the seed which found it passes with the same flags and without the bug.
 */
import { withoutFailure } from '../../harness/results/internalFailure.ts';
import { models } from '../../nodes/index.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { plantedBugs } from './plantedBugs.ts';
import { describeSearch, searchSeeds, realRun, timeLimitSeconds, type SeedSearch } from './runs.ts';
import type { Outcome, Unit } from './unit.ts';

export const plantedUnits: readonly Unit[] = models.flatMap((model) =>
  plantableBugs(model).flatMap(({ name }) => {
    const detection = plantedBugs[model.name]?.[name];
    return detection === undefined || 'unseen' in detection ? [] : unitsOf(model.name, name, detection.flags);
  }),
);

function unitsOf(model: string, bug: string, flags: string): readonly Unit[] {
  const args = ['--model', model, ...flags.split(' ')];

  function search(): Promise<SeedSearch> {
    return searchSeeds([...args, '--bug', bug], (run) => withoutFailure(run).valid === false);
  }

  async function isFound(): Promise<Outcome> {
    const outcome = await search();
    return { passed: outcome.found.length > 0, figure: describeSearch(outcome) };
  }

  async function isCleanWithout(): Promise<Outcome> {
    const outcome = await search();
    const figure = describeSearch(outcome);
    const [first] = outcome.found;
    if (first === undefined) return { passed: false, figure };
    const clean = await realRun([...args, '--seed', String(first.seed)], timeLimitSeconds);
    const without = `without it exit ${clean.code}${clean.code === 0 ? '' : `: ${clean.reasons.join(', ')}`}`;
    return { passed: clean.code === 0, figure: `${figure}; ${without}` };
  }

  const name = `planted: ${model} ${bug}`;
  return [
    { name: `${name} is found`, seconds: 22, cores: 1, run: isFound },
    { name: `${name} is the cause`, seconds: 36, cores: 1, isFurther: true, run: isCleanWithout },
  ];
}
