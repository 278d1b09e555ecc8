/**
 * Fencing tokens: every acquisition gets a larger token than all that were acknowledged before it began. Together with
 * no token being given out twice that is exact: then the order of the tokens is an order in which the acquisitions can
 * have taken effect.
 */
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { fencedLock, tokenOf } from '../../specs/fencedLock.ts';
import { Findings } from './findings.ts';
import { inOrderOfEnd, rowsByKey } from './rows.ts';
import type { Verdict } from '../../contract/verdict.ts';

/** Judges the tokens that acquisitions answered; one below `least` says that there was none. O(n log n) in operations. */
export function checkTokens(history: History, least = -Infinity): Verdict {
  const findings = new Findings(history);
  let tokens = 0;
  for (const rows of rowsByKey(history, fencedLock)) tokens += checkLock(history, rows, findings, least);
  if (tokens === 0) findings.leaveOpen('nothing to check: no acquire returned a fencing token');
  return findings.verdict({
    tokens,
    regressions: findings.count('token-regression'),
    reused: findings.count('token-reused'),
  });
}

/** How many tokens were given out. */
function checkLock(history: History, rows: Int32Array, findings: Findings, least: number): number {
  const { operations, events } = history;
  const { f, outcome, output, start, end } = operations;
  const acquire = events.fNames.find('acquire');
  const tokenAt = (row: number): number | undefined => tokenOf(events.values.get(output[row] ?? 0));
  const fenced = [...rows].filter(
    (row) =>
      f[row] === acquire &&
      outcome[row] === okOutcome &&
      (tokenAt(row) ?? -Infinity) >= least &&
      tokenAt(row) !== undefined,
  );
  const tokens = fenced.map((row) => tokenAt(row) ?? 0);
  const firstWith = new Map<number, number>();
  const byEnd = inOrderOfEnd(operations, fenced);
  let next = 0;
  /** The position of the largest token that was acknowledged before the current acquisition began. */
  let largest: number | undefined;
  fenced.forEach((row, at) => {
    const token = tokens[at] ?? 0;
    for (; next < byEnd.length; next++) {
      const earlier = byEnd[next] ?? 0;
      if ((end[fenced[earlier] ?? 0] ?? 0) >= (start[row] ?? 0)) break;
      if (largest === undefined || (tokens[earlier] ?? 0) > (tokens[largest] ?? 0)) largest = earlier;
    }
    const same = firstWith.get(token);
    firstWith.set(token, same ?? row);
    if (same !== undefined)
      findings.add(
        'token-reused',
        [same, row],
        (one, other) => `${one} and ${other} both returned fencing token ${token}`,
      );
    else if (largest !== undefined && token < (tokens[largest] ?? 0)) {
      const larger = tokens[largest] ?? 0;
      findings.add(
        'token-regression',
        [fenced[largest] ?? 0, row],
        (earlier, later) =>
          `${later} returned fencing token ${token}, but ${earlier} had returned ${larger} before it started`,
      );
    }
  });
  return fenced.length;
}
