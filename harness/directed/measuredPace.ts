/** Reads a program's pace from the history of a directed test that is made to show it. */
import { expectedIn } from '../checkers/expectations.ts';
import { operationsOf, type Op } from '../contract/event.ts';
import { ordinaryPace, paceSecondsMax, type Pace } from '../contract/pace.ts';

/** The first of these that applies to a program measures it. */
export const paceTests: readonly string[] = [
  'one-node-down',
  'one-node-cut-off',
  'one-node-silent',
  'missed-twice',
  'additions-missed-twice',
];

/**
 * Holds only the times that are longer than usual, in whole seconds, so that noise seldom changes it. If there are none,
 * it is undefined, unless a request was never served: the empty pace then keeps later tests from waiting as long. It would not
 * shorten a wait for repair. O(events).
 */
export function measuredPace(history: readonly Op[]): Pace | undefined {
  const expected = expectedIn(history);
  const longestMs = { failoverSeconds: 0, responseSeconds: 0, convergenceSeconds: 0 };
  const note = (name: keyof Pace, ms: number): void => {
    longestMs[name] = Math.max(longestMs[name], ms);
  };
  for (const { invocation, completion } of operationsOf(history))
    if (completion?.type === 'ok') note('responseSeconds', (completion.timeNs - invocation.timeNs) / 1e6);
  let hasWaitedInVain = false;
  for (const { outcome, tookMs } of expected.values()) {
    if (tookMs !== undefined) note(outcome === 'repair' ? 'convergenceSeconds' : 'failoverSeconds', tookMs);
    else if (outcome !== 'repair') hasWaitedInVain = true;
  }
  const slow = Object.entries(longestMs)
    .filter(([name, ms]) => ms > 1000 * ordinaryPace[name as keyof Pace])
    .map(([name, ms]) => [name, Math.min(paceSecondsMax, Math.ceil(ms / 1000))] as const);
  return slow.length > 0 || hasWaitedInVain ? Object.fromEntries(slow) : undefined;
}
