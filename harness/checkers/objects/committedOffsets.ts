/**
 * Committed offsets of a log: a node that has answered one answers no lesser one after the acknowledgement of it, unless a lesser one
 * may have been committed since. What was acknowledged may take its time to show, as where a store answers from the past: that makes consumers
 * see messages again, no worse.
 */
import type { History } from '../../history/columns/history.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import { offsetOf, type Offset } from '../../specs/offsets.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp } from '../undecided.ts';
import type { Findings } from './findings.ts';
import { nodeOf } from './rows.ts';

interface Told {
  readonly row: number;
  readonly offset: Offset;
}

/** Judges the rows of one log, each answer by the last one before it. O(n log n), and O(commits) for each that is less. */
export function reportCommitted(
  history: History,
  rows: Int32Array,
  budget: Budget,
  findings: Findings,
): void {
  const { operations, events } = history;
  const { f, outcome, input, output, start, end } = operations;
  const [commit, committed] = [events.fNames.find('commit'), events.fNames.find('committed')];
  const commits: Told[] = [];
  const answers: Told[] = [];
  for (const row of rows) {
    const asked = offsetOf(events.values.get(input[row] ?? 0));
    if (f[row] === commit && outcome[row] !== failOutcome && asked !== undefined)
      commits.push({ row, offset: asked });
    // Without one, consumers begin at 0.
    if (f[row] === committed && outcome[row] === okOutcome)
      answers.push({ row, offset: offsetOf(events.values.get(output[row] ?? 0)) ?? 0 });
  }
  const ended = answers.toSorted((one, other) => (end[one.row] ?? 0) - (end[other.row] ?? 0));
  /** By node: the answer that was asked for last of those that were given. */
  const last = new Map<number, Told>();
  let next = 0;
  for (const { row, offset } of answers) {
    for (let one = ended[next]; one && (end[one.row] ?? 0) < (start[row] ?? 0); one = ended[++next]) {
      const node = nodeOf(history, one.row);
      if ((last.get(node)?.row ?? -1) < one.row) last.set(node, one);
    }
    const before = last.get(nodeOf(history, row));
    if (before === undefined || offset >= before.offset) continue;
    if (!budget.spend(commits.length)) return findings.leaveOpen(budgetUsedUp);
    // What nobody had surely committed, a log may have answered for want of anything better.
    const since = commits.find(
      (one) => one.offset === before.offset && (end[one.row] ?? 0) < (start[row] ?? 0),
    )?.row;
    if (since === undefined) continue;
    const isExplained = commits.some(
      (other) =>
        other.offset <= offset &&
        (start[other.row] ?? 0) < (end[row] ?? 0) &&
        (end[other.row] ?? 0) > (start[since] ?? 0),
    );
    if (isExplained) continue;
    findings.add(
      'nonmonotonic-commit',
      [before.row, row],
      (one, other) => `${other} returned ${offset}, but the earlier ${one} had returned ${before.offset}`,
    );
  }
}
