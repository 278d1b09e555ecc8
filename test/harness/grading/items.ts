/** Small rubric items, and their grades in one line. */
import type { ItemGrade, RubricItem } from '../../../harness/contract/grading.ts';

export function item(id: string, rest: Partial<RubricItem>): RubricItem {
  return { id, title: id, points: 1, ...rest };
}

export const durable = item('durable', { tests: ['forgets-after-kill'] });

/** The item's id and status, then the runtime and outcome of each trial. */
export function lineOf({ id, status, trials }: ItemGrade): string {
  return [`${id} ${status}`, ...trials.map(({ runtime, outcome }) => `${runtime} ${outcome}`)].join(', ');
}
