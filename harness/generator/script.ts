/** Records the operations that a workload generated, and replays an edited list of them. Shrinking is built on this. */
import type { Op } from '../contract/event.ts';
import { mapRest, pending, type Generator, type Invocation } from './generator.ts';
import type { Workload } from './workload.ts';

export interface ScriptedOperation extends Invocation {
  /** The earliest time of its invocation. It waits while its thread is busy or its precondition does not hold. */
  readonly atUs: number;
  readonly thread: number;
}

/** Wraps a generator so that each operation is also passed to `record`. */
export function recording(generator: Generator, record: (invocation: Invocation) => void): Generator {
  return {
    next(context) {
      const step = generator.next(context);
      if (step.kind === 'op') record(step.op);
      return mapRest(step, (rest) => recording(rest, record));
    },
    update: (context, event) => recording(generator.update(context, event), record),
  };
}

/** A script never reports that it is exhausted, because that would end the run before its time limit. */
const idleNs = 3600e9;

/** `operations` are sorted by time. O(n) per event. */
export function scripted(
  operations: readonly ScriptedOperation[],
  precondition: Workload['precondition'],
  acknowledged: readonly Op[] = [],
): Generator {
  return {
    next({ timeNs, free }) {
      for (const [at, op] of operations.entries()) {
        if (op.atUs * 1000 > timeNs) return pending(this, op.atUs * 1000);
        if (free.includes(op.thread) && (precondition?.(op, acknowledged) ?? true))
          return { kind: 'op', op, rest: scripted(operations.toSpliced(at, 1), precondition, acknowledged) };
      }
      return pending(this, timeNs + idleNs);
    },
    update(_, event) {
      const isNeeded = precondition !== undefined && event.type === 'ok';
      return isNeeded ? scripted(operations, precondition, [...acknowledged, event]) : this;
    },
  };
}
