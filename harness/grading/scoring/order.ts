/** The order in which items take their turns. It follows from the rubric alone. */
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import { testsAvailability } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { needsPace } from '../trials/plan.ts';

/** The marker asks for the order several times after each trial. */
const orders = new WeakMap<readonly RubricItem[], readonly RubricItem[]>();

/** The rubric's order, but an item about availability or repair goes as early as its `requires` allow. */
export function runningOrder({ items }: Rubric): readonly RubricItem[] {
  const known = orders.get(items);
  if (known !== undefined) return known;
  const order: RubricItem[] = [];
  let waiting = items;
  while (waiting.length > 0) {
    const first = waiting[0]!;
    const isReady = ({ program, requires = [] }: RubricItem): boolean =>
      program === first.program && waiting.every(({ id }) => !requires.includes(id));
    const next = waiting.find((item) => goesEarly(item) && isReady(item)) ?? first;
    order.push(next);
    waiting = waiting.filter((item) => item !== next);
  }
  orders.set(items, order);
  return order;
}

/** Whether the item's result tells that other tests would wait in vain, or which item has to pay for their violations. */
function goesEarly({ tests = [], random }: RubricItem): boolean {
  if (random !== undefined) return false;
  const directed = tests.flatMap((name) => directedTestNamed(name) ?? []);
  const isAboutAvailability = directed.length === tests.length && directed.every(testsAvailability);
  return isAboutAvailability || directed.some(({ owns }) => owns === 'diverged');
}

/**
 * For each program, the item under whose settings its pace is measured: the first that needs the pace. Those settings decide
 * who can own a violation in the measurement, so an item without points is the last resort.
 */
export function measuredItems(rubric: Rubric, canRun: (item: RubricItem) => boolean): readonly RubricItem[] {
  const paced = runningOrder(rubric).filter((item) => needsPace(item) && canRun(item));
  const preferred = [...paced.filter(({ points }) => points > 0), ...paced];
  const programs = new Set(paced.map(({ program }) => program));
  return [...programs].map((program) => preferred.find((item) => item.program === program)!);
}
