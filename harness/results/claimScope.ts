/** Says which part of a claim a run could not judge, because its clients moved between nodes. */
import { listed } from '../checkers/describe.ts';
import type { Claim } from '../contract/claim.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { roamingWarnings } from '../run/sessions.ts';
import type { LevelsFound } from '../verdict/strongest.ts';

/** A level that held needs no warning, and one that is in none of the lists does not apply to the workload. */
export function claimScopeWarnings(
  claim: Pick<Claim, 'guarantees' | 'sessions'>,
  requested: Guarantee | null,
  { violated, undecided }: Pick<LevelsFound, 'violated' | 'undecided'>,
): readonly string[] {
  if (roamingWarnings(claim, requested).length === 0) return [];
  const excused = claim.guarantees.filter((level) => violated.includes(level));
  const open = claim.guarantees.filter((level) => undecided.includes(level));
  return [
    ...(excused.length === 0
      ? []
      : [
          `violating ${listed(excused, 'and')} does not break the system's claim: it applies only to clients that stay on one node, and these clients moved`,
        ]),
    ...(open.length === 0 ? [] : roamingWarnings({ ...claim, guarantees: open }, requested)),
  ];
}
