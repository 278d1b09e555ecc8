/**
 * A level that implies durability, such as linearizability, cannot be confirmed if acknowledged data cannot be read
 * back. A search for an order misses this, because it ignores failed reads. Errors and timeouts both count as
 * failures. But a node that is merely down has not lost anything, so failed reads count only if one went to a
 * responsive node, or if no node responds any more.
 */
import type { History } from '../../history/columns/history.ts';
import { noEvent, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Checker } from '../checker.ts';
import { idsOf, nodeOf } from './rows.ts';
import { unreadKeys, unreadReason } from './unreadKeys.ts';

/** Reads fail occasionally, so a key counts as unreadable only after this many attempts. */
const attemptsMin = 3;

/** Wraps a checker so that valid becomes unknown if a key with acknowledged data repeatedly failed to be read. */
export function unlessUnread(checker: Checker, spec: SequentialSpec): Checker {
  return {
    ...checker,
    check: (history, budget) => {
      const verdict = checker.check(history, budget);
      if (verdict.valid !== true) return verdict;
      const { keys, isAnyRead } = unreadKeys(history, spec);
      if (keys.length === 0) return verdict;
      const { start } = history.operations;
      // Ignore reads before the last update. A run that was cut short has no final reads.
      const endsAfter = lastUpdateStart(history, spec);
      const alive = respondingAfter(history, endsAfter);
      const unreadable = keys.filter(({ tries }) => {
        const late = tries.filter((row) => (start[row] ?? 0) > endsAfter);
        const isConclusive = alive.size === 0 || late.some((row) => alive.has(nodeOf(history, row)));
        return late.length >= attemptsMin && isConclusive;
      });
      if (unreadable.length === 0) return verdict;
      return { ...verdict, valid: 'unknown', reason: unreadReason({ keys: unreadable, isAnyRead }) };
    },
  };
}

/** The index of the last invocation of any update. */
function lastUpdateStart(history: History, { observers }: SequentialSpec): number {
  const observerIds = idsOf(history, observers);
  const { f, start } = history.operations;
  return f.reduce((last, id, row) => (observerIds.has(id) ? last : Math.max(last, start[row] ?? 0)), noEvent);
}

/** The nodes that responded, even with an error status, to any request invoked after this event. */
function respondingAfter(history: History, event: number): ReadonlySet<number> {
  const { outcome, start, completion } = history.operations;
  const hasStatus = (row: number): boolean =>
    /^\d{3}\b/.test(history.events.errors.of(completion[row] ?? noEvent) ?? '');
  const nodes = new Set<number>();
  outcome.forEach((ended, row) => {
    if ((start[row] ?? 0) > event && (ended === okOutcome || hasStatus(row))) nodes.add(nodeOf(history, row));
  });
  return nodes;
}
