/** Gives one simulated run the outcome by which it counts among many (results/manyRuns.ts). */
import { budgetUsedUp, memoryUsedUp } from '../../checkers/conclude.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Recorded } from '../../contract/recorded.ts';
import { isAssumed, type Gap, type Results } from '../../contract/results.ts';
import { hasCrossing } from '../../results/evidence/crossings.ts';
import { lacksService } from '../../results/evidence/service.ts';
import { isVacuous, type RunOutcome } from '../../results/manyRuns.ts';
import { decidingVerdicts, standingOf, standingOfGap } from '../../results/standing.ts';

interface Circumstances {
  /** Some fault took effect. */
  readonly hasFault: boolean;
  /** It is a run of a search. Its steps are drawn at random, so it may lack any evidence by chance. */
  readonly isGenerated: boolean;
}

/** A run that may be a violation, or in which a value crossed a cut, is never vacuous, since a pass can do without those. */
export function outcomeOfRun(results: Results, recorded: Recorded, circumstances: Circumstances): RunOutcome {
  const outcome = outcomeOfStanding(results, recorded, circumstances);
  const isNeeded = isAssumed(results) || hasCrossing(results);
  return isNeeded && (isVacuous(outcome) || outcome === 'missed') ? 'undecided' : outcome;
}

function outcomeOfStanding(
  results: Results,
  recorded: Recorded,
  { hasFault, isGenerated }: Circumstances,
): RunOutcome {
  const { gaps, ledger = {} } = results;
  const standing = standingOf(results);
  if ((standing === 'vacuous' || standing === 'undecided') && hasRunOut(results)) return 'undecided';
  switch (standing) {
    case 'held':
      return 'passed';
    case 'violated':
      return 'failed';
    case 'vacuous':
      return lacksService(ledger) ? 'unserved' : 'vacuous';
    case 'stuck':
    case 'unresponsive':
      return isGenerated || (hasFault && isSilentOnlyInOutage(gaps, recorded)) ? 'unserved' : 'stuck';
    case 'undecided':
      if (gaps.some(({ code }) => code === 'unread-replies' || code === 'unsettled')) return 'undecided';
      return isGenerated ? 'vacuous' : 'missed';
    case 'abandoned':
    case 'broken':
      return 'undecided';
  }
}

/** Whether a check ran out of time or memory, and so may have missed a violation. */
function hasRunOut(results: Results): boolean {
  return decidingVerdicts(results).some(([, { reason = '' }]) =>
    [budgetUsedUp, memoryUsedUp].some(({ text }) => reason.includes(text)),
  );
}

/**
 * Whether a run would be vacuous but for nodes that responded to no client, and that recovered after the faults. Faults can keep
 * a correct cluster without a leader for a whole seed, and a node that waits for one then responds to nobody.
 */
function isSilentOnlyInOutage(gaps: readonly Gap[], { history, observed }: Recorded): boolean {
  const unrecovered = faultEventsIn(history).findLast((event) => event.kind === 'no-answer')?.nodes ?? [];
  const hasRecovered = (node: string): boolean =>
    observed?.lastResponses?.toProbe[node] !== undefined && !unrecovered.includes(node);
  const others = gaps.filter(({ code, nodes }) => code !== 'no-response' || !nodes?.every(hasRecovered));
  return others.length > 0 && others.every((gap) => standingOfGap(gap) === 'vacuous');
}
