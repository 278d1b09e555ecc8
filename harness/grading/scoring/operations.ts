/** Tells apart the reads and writes in a directed test's history, and finds the write that a read returned. */
import type { Operation } from '../../contract/event.ts';

/** An operation that was acknowledged. */
export type Success = Required<Operation>;

export function isSuccess(operation: Operation): operation is Success {
  return operation.completion?.type === 'ok';
}

export function isRead({ invocation: { f } }: Operation): boolean {
  return f === 'read' || f === 'get';
}

/** The last of `writes` that has the read's key and value, and began before the read ended. */
export function sourceOf(
  { invocation: { key }, completion }: Success,
  writes: readonly Operation[],
): Operation | undefined {
  return writes.findLast(
    ({ invocation }) =>
      invocation.key === key && invocation.value === completion.value && invocation.index < completion.index,
  );
}
