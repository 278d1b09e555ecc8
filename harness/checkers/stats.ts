/** Counts the outcomes of client operations. */
import type { History } from '../history/columns/history.ts';
import { okOutcome, failOutcome } from '../history/columns/operations.ts';

export interface Outcomes {
  ok: number;
  fail: number;
  /** Operations with no response, or with a response that leaves the outcome unknown. */
  info: number;
}

/** The outcomes of the client operations, by f, in the order of first use. O(operations). */
export function outcomesByF({ operations, events }: History): Map<string, Outcomes> {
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
