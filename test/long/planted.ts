/**
 * Every planted bug that clients can observe is found on real processes within ten seeds, from the history alone,
 * without invariants. The seed that found it passes with the same flags and without the bug.
 */
import { withoutFailure } from '../../harness/results/internalFailure.ts';
import { models } from '../../nodes/index.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { plantedBugs, type Detection } from './plantedBugs.ts';
import { describeSearch, searchSeeds, realRun, timeLimitSeconds } from './runs.ts';
import type { Outcome, Unit } from './unit.ts';

export const plantedUnits: readonly Unit[] = models.flatMap((model) =>
  plantableBugs(model).flatMap(({ name }) => {
    const detection = plantedBugs[model.name]?.[name];
    return detection === undefined || 'unseen' in detection ? [] : [isFound(model.name, name, detection)];
  }),
);

function isFound(model: string, bug: string, detection: Extract<Detection, { flags: string }>): Unit {
  const args = ['--model', model, ...detection.flags.split(' ')];
  return {
    name: `planted: ${model} ${bug}`,
    seconds: 60,
    run: async (): Promise<Outcome> => {
      const outcome = await searchSeeds(
        [...args, '--bug', bug],
        (run) => withoutFailure(run).valid === false,
      );
      const figure = describeSearch(outcome);
      const [first] = outcome.found;
      if (first === undefined) return { passed: false, figure };
      const clean = await realRun([...args, '--seed', String(first.seed)], timeLimitSeconds);
      const without = `without it exit ${clean.code}${clean.code === 0 ? '' : `: ${clean.reasons.join(', ')}`}`;
      return { passed: clean.code === 0, figure: `${figure}; ${without}` };
    },
  };
}
