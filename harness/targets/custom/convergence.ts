/** `guarantee: 'convergence'` in a user's test: `final` is repeated at every node until the results agree. */
import type { ConvergenceTiming } from '../../contract/claim.ts';
import { UsageError } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { defineSpec } from '../../specs/index.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { quietIntervals } from '../../../workloads/settlingReads.ts';
import type { CustomTest, TestDefinition } from './defineTest.ts';

const convergeSecondsDefault = 5;
/** Results that still change get this many times as long, and then the verdict is unknown. */
const deadlineFactor = 4;

/** How long results must stay the same before a difference is a violation. */
export function quietMsOf({ convergeSeconds = convergeSecondsDefault }: TestDefinition): number {
  return 1000 * convergeSeconds;
}

export function convergenceTiming(test: TestDefinition): ConvergenceTiming {
  const quietMs = quietMsOf(test);
  return { intervalMs: quietMs / quietIntervals, deadlineMs: deadlineFactor * quietMs };
}

export function convergenceAssumptions(test: TestDefinition): readonly Phrase[] {
  if (test.guarantee !== 'convergence' || test.convergeSeconds !== undefined) return [];
  return [message('converge-seconds', { seconds: convergeSecondsDefault })];
}

/**
 * The test's own spec, with `final` as a read. Without one, it is a spec that says only that, and against which no other
 * guarantee may be checked. Throws UsageError.
 */
export function specForConvergence({ final }: CustomTest, own: SequentialSpec | undefined): SequentialSpec {
  if (typeof final !== 'object') throw new UsageError(message('convergence-needs-final'));
  const spec = own ?? defineSpec({ name: 'replicated-object', init: null, step: () => null });
  return { ...spec, observers: [...new Set([...spec.observers, final.f])] };
}
