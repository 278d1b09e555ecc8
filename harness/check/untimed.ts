/** Check plans for histories that give the order within each process but no times. Real-time levels are unknown. */
import type { Guarantee } from '../contract/guarantee.ts';
import { message } from '../contract/messages/index.ts';
import { comparesTimes, defaultLevels, type Subject } from '../verdict/levels.ts';
import { checkPlanOf, type CheckPlan } from '../verdict/checkPlan.ts';

/** The default level for a history without times. */
export function untimedLevel({ spec }: Subject): Guarantee {
  return defaultLevels(spec).includes('strict-serializable') ? 'serializable' : 'sequential';
}

export function untimedPlan(subject: Subject, levels: readonly Guarantee[]): CheckPlan {
  const plan = checkPlanOf(subject, levels);
  return {
    ...plan,
    checkerOf: (level) => (comparesTimes(level) ? null : plan.checkerOf(level)),
    whyNot: (level) => (comparesTimes(level) ? message('check.needs-times') : plan.whyNot(level)),
    // These assume that event order is time order.
    always: levels.some(comparesTimes) ? [] : plan.always,
    measures: [],
  };
}
