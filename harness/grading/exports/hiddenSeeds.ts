/** Keeps a rubric's hidden seeds out of what students read while they can still submit. Pure. */
import type { GradedTrial, RubricName } from '../../contract/grading.ts';
import { searchName } from '../../contract/statement.ts';
import { seedsPerSeed } from '../trials/plan.ts';

/** How trials are named, in either language. */
const namedSeeds = /\b(seeds?|semillas?) (\d+)(?:–\d+)?/gi;

export function withoutHiddenSeeds(text: string, rubric: RubricName): string {
  return text.replace(namedSeeds, (whole, word: string, first: string) =>
    isPublic(Number(first), rubric) ? whole : `${word} …`,
  );
}

/** Whether its command has another seed than a public one. Those of a search are computed from all the rubric's seeds. */
export function revealsSeed({ name, repeat }: GradedTrial, rubric: RubricName): boolean {
  if (rubric.publicSeeds === undefined) return false;
  const [, seed] = / --seed (\d+)/.exec(repeat) ?? [];
  return name === searchName || (seed !== undefined && !isPublic(Number(seed), rubric));
}

/** `seed` is one of the rubric's, or a simulated one. */
function isPublic(seed: number, { seeds, publicSeeds }: RubricName): boolean {
  if (publicSeeds === undefined) return true;
  return publicSeeds.includes(seeds.includes(seed) ? seed : Math.floor(seed / seedsPerSeed));
}
