/**
 * Finds the operations of a user's test that are meant to be rejected, such as an overdraft, and so owe no success. A bank that
 * rejects every transfer looks much the same. A spec tells the two apart, since it says whether the operation could have taken
 * effect. Without one, the rest of the history has to show a system at work.
 */
import { inOrderOfEnd, rowsByKey } from '../../checkers/objects/rows.ts';
import { outcomesByF } from '../../checkers/stats.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Verdict } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { nameOfValue } from '../../specs/describe.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesIn } from './accesses.ts';
import type { Scene } from './scene.ts';

/** Two results may be no more than a key before and after its setup. */
const resultsMin = 3;

/** The kinds of operation that were `Rejected`, never succeeded, and were not meant to. O(n log n) in operations. */
export function expectedRejections({
  history,
  spec,
  plan,
  run,
}: Pick<Scene, 'history' | 'spec' | 'plan' | 'run'>): readonly string[] {
  const { rejectedKinds = [] } = run?.observed ?? {};
  if (rejectedKinds.length === 0) return [];
  const outcomes = outcomesByF(history);
  const kinds = rejectedKinds.filter((f) => outcomes.get(f)?.ok === 0);
  if (kinds.length === 0) return [];
  // A test without a spec of its own has a placeholder, against which nothing is checked.
  if (spec === undefined || plan.checkerOf('linearizable') === null) return isAtWork(history) ? kinds : [];
  return kinds.filter((f) => !couldHaveApplied(history, spec, f));
}

/** Says which operations a pass excused. `verdict` is that of the checker `stats`, which holds only if all others succeeded. */
export function rejectionWarnings(verdict: Verdict | undefined): readonly Phrase[] {
  if (verdict?.valid !== true) return [];
  const suffix = ' ok';
  return Object.entries(verdict.stats)
    .filter(([name, count]) => name.endsWith(suffix) && count === 0)
    .map(([name]) => message('always-rejected', { f: name.slice(0, -suffix.length) }));
}

/** Whether a failed operation of this kind would have changed the state that the successes before it had left. */
function couldHaveApplied(history: History, spec: SequentialSpec, kind: string): boolean {
  const { operations, events } = history;
  try {
    for (const group of rowsByKey(history, spec)) {
      const rows = [...group];
      let state = spec.init();
      for (const at of inOrderOfEnd(operations, rows)) {
        const row = rows[at]!;
        const input = {
          f: events.fNames.get(operations.f[row]!),
          value: events.values.get(operations.input[row]!),
        };
        if (operations.outcome[row] === okOutcome) {
          // Concurrent operations may have taken effect in another order.
          const next = spec.step(state, input, { value: events.values.get(operations.output[row]!) });
          if (next !== 'inconsistent') state = next;
        } else if (input.f === kind) {
          const next = spec.step(state, input, 'unknown');
          if (next !== 'inconsistent' && spec.nameOf(next) !== spec.nameOf(state)) return true;
        }
      }
    }
    return false;
  } catch {
    // A spec that throws has not said that the operation must fail.
    return true;
  }
}

/** Whether, on some key, one kind of operation kept returning new results, or acknowledged an update more than once. */
function isAtWork(history: History): boolean {
  const results = new Map<string, Set<string>>();
  const acknowledged = new Set<string>();
  for (const { key, f, outcome, argument, result } of accessesIn(history, undefined)) {
    if (outcome !== 'ok') continue;
    const subject = JSON.stringify([key, f]);
    if (argument !== null && (result === null || result === true)) {
      if (acknowledged.has(subject)) return true;
      acknowledged.add(subject);
    }
    const seen = results.get(subject) ?? new Set();
    results.set(subject, seen.add(nameOfValue(result)));
    if (seen.size >= resultsMin) return true;
  }
  return false;
}
