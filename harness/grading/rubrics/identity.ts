/** How a gradebook identifies the rubric that produced a grade. */
import { createHash } from 'node:crypto';
import type { Rubric, RubricName } from '../../contract/grading.ts';
import { seedsOf } from '../trials/plan.ts';

export function rubricName(rubric: Rubric): RubricName {
  return { title: rubric.title, hash: rubricHash(rubric), seeds: seedsOf(rubric) };
}

export function rubricHash(rubric: Rubric): string {
  return createHash('sha256').update(JSON.stringify(rubric)).digest('hex');
}
