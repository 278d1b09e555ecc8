/**
 * Counts outcomes. If no operation of some kind succeeded, the run did not test that kind, and the result is unknown.
 */
import { listed } from './describe.ts';
import type { History } from '../history/columns/history.ts';
import { okOutcome, failOutcome } from '../history/columns/operations.ts';
import type { Checker } from './checker.ts';
import type { Verdict } from '../contract/verdict.ts';
import { conclude } from './conclude.ts';

export interface Outcomes {
  ok: number;
  fail: number;
  /** Operations with no response, or with a response that leaves the outcome unknown. */
  info: number;
}

/** The outcomes of the client operations, by f, in the order of first use. O(operations). */
function outcomesByF({ operations, events }: History): Map<string, Outcomes> {
  const counts = new Map<number, Outcomes>();
  for (let row = 0; row < operations.length; row++) {
    const f = operations.f[row] ?? 0;
    let outcomes = counts.get(f);
    if (!outcomes) counts.set(f, (outcomes = { ok: 0, fail: 0, info: 0 }));
    if (operations.outcome[row] === okOutcome) outcomes.ok++;
    else if (operations.outcome[row] === failOutcome) outcomes.fail++;
    else outcomes.info++;
  }
  return new Map([...counts].map(([f, outcomes]) => [events.fNames.get(f), outcomes]));
}

/** The total outcomes of all client operations. */
export function outcomesOf(history: History): Outcomes {
  const total = { ok: 0, fail: 0, info: 0 };
  for (const { ok, fail, info } of outcomesByF(history).values()) {
    total.ok += ok;
    total.fail += fail;
    total.info += info;
  }
  return total;
}

function check(history: History): Verdict {
  const counts = outcomesByF(history);
  const stats = Object.fromEntries(
    [...counts].flatMap(([f, outcomes]) =>
      Object.entries(outcomes).map(([outcome, count]) => [`${f} ${outcome}`, count as number]),
    ),
  );
  return conclude([], stats, reasonOf(counts));
}

function reasonOf(counts: ReadonlyMap<string, Outcomes>): string | undefined {
  if (counts.size === 0) return 'nothing to check: the history has no operations';
  const neverSucceeded = [...counts].filter(([, { ok }]) => ok === 0);
  if (neverSucceeded.length === 0) return undefined;
  const tried = neverSucceeded.map(([f, { fail, info }]) => `${f} (${fail} failed, ${info} unknown)`);
  return `too little to check: no ${listed(tried, 'or')} ever succeeded`;
}

export const stats: Checker = {
  name: 'stats',
  meaning: 'at least one operation of every kind succeeded',
  check,
};
