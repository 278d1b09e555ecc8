/**
 * Fencing tokens: every acquisition must get a larger token than all acquisitions acknowledged before it started, and
 * no token may be issued twice. This check is exact: if both hold, token order is a valid order of the acquisitions.
 */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { fencedLock, tokenOf } from '../../specs/fencedLock.ts';
import { Findings } from './findings.ts';
import { inOrderOfEnd, rowsByKey } from './rows.ts';
import type { Verdict } from '../../contract/verdict.ts';

/**
 * Checks the tokens that acquisitions returned. A token below `least` counts as no token. O(n log n) in operations.
 */
export function checkTokens(history: History, least = -Infinity): Verdict {
  const findings = new Findings(history);
  let tokens = 0;
  for (const rows of rowsByKey(history, fencedLock)) tokens += checkLock(history, rows, findings, least);
  if (tokens === 0) findings.markUnknown(message('no-tokens'));
  return findings.verdict({
    tokens,
    regressions: findings.count('token-regression'),
    reused: findings.count('token-reused'),
  });
}

/** Returns the number of tokens issued. */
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
  /** The position of the largest token that was acknowledged before the current acquisition started. */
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
