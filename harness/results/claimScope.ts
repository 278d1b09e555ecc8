/** Says which part of a claim a run could not judge, because its clients moved between nodes. */
import type { Claim } from '../contract/claim.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { listOf, message, type Phrase } from '../contract/messages/index.ts';
import { roamingWarnings } from '../run/sessions.ts';
import { dependsOnSessions } from '../verdict/sessions.ts';
import type { LevelsFound } from '../verdict/strongest.ts';

/** A level that held needs no warning, and one that is in none of the lists does not apply to the workload. */
export function claimScopeWarnings(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  requested: Guarantee | null,
  { violated, undecided }: Pick<LevelsFound, 'violated' | 'undecided'>,
): readonly Phrase[] {
  if (roamingWarnings(claim, requested).length === 0) return [];
  const affected = claim.guarantees.filter(dependsOnSessions);
  const excused = affected.filter((level) => violated.includes(level));
  const open = affected.filter((level) => undecided.includes(level));
  return [
    ...(excused.length === 0 ? [] : [message('claim-excused', { excused: listOf(excused, 'and') })]),
    ...(open.length === 0 ? [] : roamingWarnings({ ...claim, guarantees: open }, requested)),
  ];
}
