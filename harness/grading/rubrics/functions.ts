/** The tests of a rubric that are the teacher's own functions, named as `FILE:NAME`. Pure. */
import { functionNamed } from '../../contract/functionName.ts';
import type { Rubric, RubricItem } from '../../contract/grading.ts';

type Items = Pick<Rubric, 'items'>;

export function isFunction(test: string | undefined): boolean {
  return functionNamed(test) !== undefined;
}

/** Such an item needs no model and no API. */
export function hasOnlyFunctions({ tests = [], random }: RubricItem): boolean {
  return random === undefined && tests.every(isFunction);
}

export function functionsOf({ items }: Items): readonly string[] {
  return [...new Set(items.flatMap(({ tests = [] }) => tests.filter(isFunction)))];
}

/** Those that a visible item lists. */
export function publicFunctions({ items }: Items): readonly string[] {
  return functionsOf({ items: items.filter(({ visibility = 'visible' }) => visibility === 'visible') });
}

export function hiddenFunctions(rubric: Items): readonly string[] {
  const published = publicFunctions(rubric);
  return functionsOf(rubric).filter((test) => !published.includes(test));
}
