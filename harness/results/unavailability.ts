/** Tells a run that fell short only because requests were not served from one with a wrong response. */
import { expectations } from '../checkers/expectations.ts';
import type { Results } from '../contract/results.ts';
import { situationCauses } from './evidence/situation.ts';
import { isUnreadUpdate } from './evidence/updates.ts';
import { decidingVerdicts, standingOf } from './standing.ts';

export function isOnlyUnavailable(results: Results): boolean {
  const { internalFailure, checkers, gaps } = results;
  const standing = standingOf({ ...results, gaps: gaps.filter((gap) => !isUnreadUpdate(gap)) });
  if (standing === 'violated') {
    const anomalies = decidingVerdicts(results).flatMap(([, verdict]) => verdict.anomalies);
    return internalFailure === undefined && anomalies.every(({ kind }) => kind === 'unanswered');
  }
  if (standing === 'stuck') return true;
  // A directed test could not be completed: a step that it depends on never succeeded.
  const hasStalled = gaps.some(
    ({ code, error }) => code === 'no-situation' && error === situationCauses.stalled.text,
  );
  const { stats } = checkers[expectations.name] ?? {};
  return hasStalled || (standing !== 'broken' && stats?.['unserved'] !== undefined);
}
