/** Tells a workload's writes from its other operations. A write is an operation whose success proves a change of state. */
import type { Op } from '../contract/event.ts';
import { specOfWorkload, type Workload } from './workload.ts';

export type IsWrite = (invocation: Op) => boolean;

/**
 * A user's test need not declare its reads. Then operations without an argument do not count, unless the history has
 * no others.
 */
export function writesIn(
  history: readonly Op[],
  workload: Pick<Workload, 'spec' | 'custom' | 'mayWrite'>,
): IsWrite {
  const observers = specOfWorkload(workload)?.observers ?? [];
  const mayWrite: IsWrite = (op) => !observers.includes(op.f) && (workload.mayWrite?.(op) ?? true);
  if (workload.custom === undefined || observers.length > 0) return mayWrite;
  const hasArgument: IsWrite = (op) => op.value !== null && mayWrite(op);
  return history.some((op) => op.type === 'invoke' && hasArgument(op)) ? hasArgument : mayWrite;
}

/** Whether a write took effect. One that returned false failed its precondition. */
export function hasWritten(completion: Op | undefined): boolean {
  return completion?.type === 'ok' && completion.value !== false;
}
