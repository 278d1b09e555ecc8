/** Identifies the rubric that produced a grade. Rewording a rubric does not change its identity. */
import { createHash } from 'node:crypto';
import type { Rubric, RubricName } from '../../contract/grading.ts';
import { seedsOf } from '../trials/plan.ts';
import { functionsOf } from './functions.ts';

/** `filesHash` is that of the teacher's files. */
export function rubricName(rubric: Rubric, filesHash?: string): RubricName {
  const { public: publicSeeds = [], hidden = [] } = rubric.seeds ?? {};
  const seeds = { seeds: seedsOf(rubric), ...(hidden.length > 0 && { publicSeeds }) };
  const name = { title: rubric.title, hash: rubricHash(rubric), ...seeds };
  const hasFiles = rubric.overlay !== undefined || functionsOf(rubric).length > 0;
  return hasFiles && filesHash !== undefined ? { ...name, filesHash } : name;
}

/** Covers everything except titles, hints, the starter, the solution, an export's packages and the order of fields. */
export function rubricHash(rubric: Rubric): string {
  const items = rubric.items.map((item) => ({ ...item, title: undefined, hints: undefined }));
  const untitled = Object.entries(rubric.programs ?? {}).map(
    ([name, rules]) => [name, { ...rules, title: undefined }] as const,
  );
  const programs = rubric.programs && Object.fromEntries(untitled);
  const uncovered = { title: undefined, packages: undefined, starter: undefined, solution: undefined };
  const text = JSON.stringify({ ...rubric, ...uncovered, programs, items }, sortFields);
  return createHash('sha256').update(text).digest('hex');
}

function sortFields(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}
