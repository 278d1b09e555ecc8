/** Check plans for histories that give the order within each process but no times. Real-time levels are unknown. */
import type { Guarantee } from '../../contract/guarantee.ts';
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

/** Whether a level compares the times of different processes. */
export function comparesTimes(level: Guarantee): boolean {
  return realTimeLevels.has(level);
}

/** The default level for a history without times. */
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
        ? 'this guarantee needs invocation times, which the file does not have'
        : plan.whyNot(level),
    // These also assume that event order is time order.
    always: [],
    measures: [],
  };
}
