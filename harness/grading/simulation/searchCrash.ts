/** What it means that a node has crashed by itself or hung in a generated run. */
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Op } from '../../contract/event.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import {
  inEveryLanguage,
  message,
  phraseOf,
  quotationsIn,
  withCoded,
} from '../../contract/messages/index.ts';
import type { InternalFailure } from '../../contract/results.ts';
import type { ItemPromise, SearchFault } from '../../contract/statement.ts';
import { exitWarning } from '../../faults/faultReports.ts';
import { tookNsOf } from '../../faults/intervals.ts';
import { exitIn } from '../../run/preflight/failureCause.ts';
import { mentionsShortage } from '../../text/errorLine.ts';
import type { StagedFailure } from '../blame/failure.ts';

type Crash = Pick<GradedTrial, 'outcome' | 'why' | 'crashOutput' | 'brokenPromise' | 'isAtLimit'>;

/** The node no longer responds, so it breaks the first promise `answered` that applies after the faults so far. */
export function searchCrashOf(
  crash: InternalFailure,
  promises: readonly ItemPromise[],
  history: readonly Op[],
): Crash {
  const faults = faultEventsIn(history).flatMap((event) => (event.kind === 'start' ? [event.fault] : []));
  const hasHappened = (name: SearchFault): boolean => faults.includes(name);
  const broken = promises.find(
    ({ rule, after, unless = [] }) =>
      rule === 'answered' && (after?.some(hasHappened) ?? true) && !unless.some(hasHappened),
  );
  const explanation = phraseOf(crash, crash.explanation);
  const ending = {
    crashOutput: quotationsIn(explanation),
    ...(crash.kind !== 'crash' && { isAtLimit: true as const }),
  };
  if (broken === undefined) return { outcome: 'undecided', why: inEveryLanguage(explanation), ...ending };
  const why = inEveryLanguage(message('promise.broken-by-crash', { explanation }));
  return { outcome: 'violated', why, ...ending, brokenPromise: { rule: broken.rule, item: broken.item } };
}

/**
 * The promise that a node broke by dying on real processes, if it did. A race need not show twice, so once is enough. But the
 * process must have ended by itself, and not at a limit of the sandbox or for want of anything.
 */
export function realCrashIn(
  history: readonly Op[],
  promises: readonly ItemPromise[],
  isOwnFault: (failure: StagedFailure) => boolean,
): Crash | undefined {
  const exit = exitIn(history);
  const failure = exit?.failures?.get(exit.node);
  if (exit === undefined || failure === undefined) return undefined;
  if (!['exit', 'signal'].includes(failure.ending.kind) || mentionsShortage(failure.output)) return undefined;
  if (!isOwnFault({ ...failure, stage: 'run' })) return undefined;
  const { node, timeNs, why } = exit;
  // A fault is recorded once it has taken effect.
  const before = history.filter((op) => op.timeNs - tookNsOf(op) <= timeNs);
  const died = withCoded({ kind: 'crash', node, timeNs, explanation: exitWarning(node, why) });
  const crash = searchCrashOf(died, promises, before);
  return crash.brokenPromise && crash;
}
