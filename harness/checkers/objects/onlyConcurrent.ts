/**
 * Siblings (`{values}`) must come from concurrent writes. A write replaces the values in its client's context: those
 * that the process's latest response for the key returned or acknowledged. So if a client saw a value at the node
 * that then accepted its write, the two must never appear as siblings at any node.
 *
 * The node must be the same, because a node that has not received a value may be unable to replace it. The check is
 * made only for a `siblings` claim, under which writes carry a context, and only while the client is sure to have kept it.
 * It covers only values with a single writer, since other values cannot be traced to one write.
 */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { never } from '../../history/columns/operations.ts';
import { describeValue } from '../../specs/describe.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesOf, noValue, readAccess, writeAccess, type Accesses } from '../accesses.ts';
import type { Budget, Checker } from '../checker.ts';
import { reference } from '../describe.ts';
import { budgetUsedUp, notAccesses } from '../conclude.ts';
import { storedData } from '../evidence.ts';
import { Writers, noWriter } from '../writers.ts';
import { siblingIds } from './responseNames.ts';
import type { Findings } from './findings.ts';
import { objectChecker, type Stats } from './objectChecker.ts';
import { contextSources, noSource } from './contextSources.ts';

/** Checks registers. O(n), plus O(s²) for each distinct response with s siblings. */
export function onlyConcurrent(spec: SequentialSpec): Checker {
  return objectChecker(
    {
      name: 'only-concurrent',
      evidence: storedData,
      meaning: message('checks-only-concurrent'),
    },
    (history, findings, budget) => check(accessesOf(history, spec), findings, budget),
  );
}

function check(accesses: Accesses | undefined, findings: Findings, budget: Budget): Stats | Phrase {
  if (!accesses) return notAccesses;
  const { history, length, row, kind, key, keyCount, seen, end } = accesses;
  const writers = new Writers(accesses);
  const contexts = contextSources(accesses);
  const checked = new Set<number>();
  /** Pairs of a write and a value that it replaced. */
  const reported = new Set<string>();
  const report = (read: number, write: number, source: number, older: number): void => {
    const replaced = writers.onlyOf(key[read] ?? 0, older);
    if (replaced === noWriter || reported.has(`${write} ${older}`)) return;
    reported.add(`${write} ${older}`);
    const shown = describeValue(history.events.values.get(older));
    const learned = kind[source] === readAccess ? 'read' : 'written';
    const where = reference(history.operation(row[source] ?? 0));
    findings.add(
      'replaced-sibling',
      [row[read] ?? 0, row[write] ?? 0, row[source] ?? 0, row[replaced] ?? 0],
      (reader, writer) =>
        `${reader} returned both ${shown} and the value of ${writer}. That write should have replaced ${shown}, because its process had already ${learned} ${shown} at the node that accepted the write (${where})`,
    );
  };
  let readsWithSiblings = 0;
  for (let read = 0; read < length; read++) {
    const result = (seen[read] ?? 0) * keyCount + (key[read] ?? 0);
    if (kind[read] !== readAccess || checked.has(result)) continue;
    checked.add(result);
    const values = valuesOf(accesses, read);
    if (values.length < 2) continue;
    readsWithSiblings++;
    const siblings = new Set(values);
    for (const value of values) {
      const write = writers.onlyOf(key[read] ?? 0, value);
      const source = kind[write] === writeAccess && end[write] !== never ? contexts[write]! : noSource;
      if (source === noSource) continue;
      const known = valuesOf(accesses, source);
      if (!budget.spend(known.length)) return budgetUsedUp;
      for (const older of known)
        if (older !== value && siblings.has(older)) report(read, write, source, older);
    }
  }
  return { answersWithSiblings: readsWithSiblings, replaced: findings.count('replaced-sibling') };
}

/** The value that an access wrote, or else the values that it read. */
function valuesOf({ history, seen, left }: Accesses, at: number): readonly number[] {
  const [written = noValue, read = noValue] = [left[at], seen[at]];
  if (written !== noValue) return [written];
  return read === noValue ? [] : siblingIds(history, read);
}
