/**
 * Committed offsets of a log. Once a node has returned an offset and its commit is acknowledged, the node must not
 * return a lower one, unless a lower one may have been committed since. An acknowledged commit may be slow to appear,
 * as in a store with stale reads: at worst, consumers see messages again.
 *
 * A returned offset must also have been committed, or follow one that was: some logs return the next offset to read.
 * An offset up to that of the first message skips nothing, so it may stand for "none".
 */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import { describeValue } from '../../specs/describe.ts';
import { moved, offsetOf, type Offset } from '../../specs/offsets.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp } from '../conclude.ts';
import type { Findings } from './findings.ts';
import { nodeOf } from './rows.ts';

interface OffsetOp {
  readonly row: number;
  readonly offset: Offset;
}

/** The commits of a log that did not fail, and its responses to `committed`, in invocation order. */
interface Offsets {
  readonly commits: readonly OffsetOp[];
  readonly responses: readonly OffsetOp[];
}

/** Checks one log. If `firstOffset`, that of its first message, is given, then `rows` must have all its commits. */
export function reportCommitted(
  history: History,
  rows: Int32Array,
  firstOffset: Offset | undefined,
  budget: Budget,
  findings: Findings,
): void {
  const offsets = offsetsIn(history, rows, findings);
  if (offsets === undefined) return;
  if (firstOffset !== undefined) reportUncommitted(history, offsets, firstOffset, findings);
  reportDecreases(history, offsets, budget, findings);
}

function offsetsIn(
  { operations, events }: History,
  rows: Int32Array,
  findings: Findings,
): Offsets | undefined {
  const { f, outcome, input, output } = operations;
  const [commit, committed] = [events.fNames.find('commit'), events.fNames.find('committed')];
  const commits: OffsetOp[] = [];
  const responses: OffsetOp[] = [];
  for (const row of rows) {
    const isCommit = f[row] === commit && outcome[row] !== failOutcome;
    const isResponse = f[row] === committed && outcome[row] === okOutcome;
    if (!isCommit && !isResponse) continue;
    const value = events.values.get(isCommit ? input[row]! : output[row]!);
    // Without a committed offset, consumers start at 0.
    const offset = isResponse && value === null ? 0 : offsetOf(value);
    if (offset === undefined) {
      const name = events.fNames.get(f[row]!);
      findings.markUnknown(message('not-an-offset', { f: name, value: describeValue(value) }));
      // Such a commit could explain any response.
      if (isCommit) return undefined;
    } else (isCommit ? commits : responses).push({ row, offset });
  }
  return { commits, responses };
}

/** O(n). */
function reportUncommitted(
  history: History,
  { commits, responses }: Offsets,
  firstOffset: Offset,
  findings: Findings,
): void {
  const { start, end } = history.operations;
  /** Per offset: the invocation of its first commit. */
  const since = new Map(commits.toReversed().map(({ row, offset }) => [offset, start[row]!]));
  for (const { row, offset } of responses) {
    if (offset <= 0 || offset <= firstOffset) continue;
    const wasCommitted = (one: Offset): boolean => (since.get(one) ?? Infinity) < end[row]!;
    if (wasCommitted(offset) || wasCommitted(moved(offset, -1))) continue;
    findings.add(
      'never-committed',
      [row],
      (query) => `${query} returned ${offset}, but no commit of that offset could have taken effect by then`,
    );
  }
}

/** Compares each response with the node's previous one. O(n log n), plus O(commits) per decrease. */
function reportDecreases(
  history: History,
  { commits, responses }: Offsets,
  budget: Budget,
  findings: Findings,
): void {
  const { start, end, output } = history.operations;
  const ended = responses.toSorted((one, other) => (end[one.row] ?? 0) - (end[other.row] ?? 0));
  /** Per node: the latest-invoked query among those that have completed. */
  const last = new Map<number, OffsetOp>();
  let next = 0;
  for (const { row, offset } of responses) {
    for (let one = ended[next]; one && (end[one.row] ?? 0) < (start[row] ?? 0); one = ended[++next]) {
      const node = nodeOf(history, one.row);
      if ((last.get(node)?.row ?? -1) < one.row) last.set(node, one);
    }
    const before = last.get(nodeOf(history, row));
    if (before === undefined || offset >= before.offset) continue;
    if (!budget.spend(commits.length)) return findings.markUnknown(budgetUsedUp);
    // Without an acknowledged commit of the earlier offset, the log may have returned it merely as a fallback.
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
    const returned = history.events.values.get(output[row]!) === null ? 'no offset for that log' : offset;
    findings.add(
      'nonmonotonic-commit',
      [before.row, row],
      (one, other) => `${other} returned ${returned}, but the earlier ${one} had returned ${before.offset}`,
    );
  }
}
