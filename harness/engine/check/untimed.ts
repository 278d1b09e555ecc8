/**
 * What can be asked of a history that says in which order each process did things, but not when: the levels that look at
 * nothing else. Whatever compares times stays undecided.
 */
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import { defaultLevels, type Subject } from '../../verdict/levels.ts';
import { checkPlanOf, type CheckPlan } from '../../verdict/checkPlan.ts';

const realTimeLevels: ReadonlySet<Guarantee> = new Set([
  'strict-serializable',
  'strong-snapshot-isolation',
  'linearizable',
  'regular',
  'convergence',
  'no-lost-writes',
  'never-oversold',
  'mutual-exclusion',
]);

/** Whether a level looks at what happened before what in different processes. */
export function comparesTimes(level: Guarantee): boolean {
  return realTimeLevels.has(level);
}

/** The level that is judged unless another one is asked: it needs no times. */
export function untimedLevel({ spec }: Subject): Guarantee {
  return defaultLevels(spec).includes('strict-serializable') ? 'serializable' : 'sequential';
}

export function untimedPlan(subject: Subject, levels: readonly Guarantee[]): CheckPlan {
  const plan = checkPlanOf(subject, levels);
  return {
    ...plan,
    checkerOf: (level) => (comparesTimes(level) ? null : plan.checkerOf(level)),
    whyNot: (level) =>
      comparesTimes(level)
        ? 'the file does not say when operations were invoked; levels that need no such times are judged'
        : plan.whyNot(level),
    // They too take the order of the events for that of time.
    always: [],
    measures: [],
  };
}
