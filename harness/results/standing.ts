/** Tells the kinds of unknown verdict apart. Campaigns count seeds by their standing, and grading maps it to points. */
import type { Gap, GapCode, GapOwner, Results } from '../contract/results.ts';
import type { Verdict } from '../contract/verdict.ts';

/**
 * What a run showed. All but `held` and `violated` have an unknown verdict.
 * - `broken`: the program could not be tested.
 * - `abandoned`: the runtime gave the run up.
 * - `vacuous`: some kind of operation never succeeded, and nothing else is wrong. In a short run, that may be bad luck.
 * - `stuck`: the program worked at first, and did not recover from its faults.
 * - `unresponsive`: a node never responded, or the program did not work even after the faults were healed.
 * - `undecided`: through no fault of the program. For example, no fault was injected, or a search ran out of budget.
 */
export type Standing =
  | 'held'
  | 'violated'
  | 'broken'
  | 'abandoned'
  | 'vacuous'
  | 'stuck'
  | 'unresponsive'
  | 'undecided';

/** The standing of a run that has only this gap, unless the gap names another owner. */
const standingOfCode: Readonly<Record<GapCode, Standing>> = {
  'no-end': 'abandoned',
  'no-success': 'vacuous',
  'no-final': 'stuck',
  'no-read': 'unresponsive',
  'no-write': 'stuck',
  'no-restart': 'stuck',
  'no-response': 'unresponsive',
  'no-fault': 'undecided',
  'no-situation': 'undecided',
  'no-failover': 'stuck',
  'unread-replies': 'undecided',
  unsettled: 'undecided',
  assumed: 'undecided',
  disturbed: 'undecided',
};

export function ownerOf({ code, owner }: Gap): GapOwner {
  return owner ?? (['abandoned', 'undecided'].includes(standingOfCode[code]) ? 'setup' : 'program');
}

export function standingOfGap(gap: Gap): Standing {
  return ownerOf(gap) === 'program' || gap.code === 'no-end' ? standingOfCode[gap.code] : 'undecided';
}

export function standingOf({ valid, problem, gaps }: Results): Standing {
  if (problem !== undefined) return 'broken';
  if (valid !== 'unknown') return valid ? 'held' : 'violated';
  const found = new Set(gaps.map(standingOfGap));
  if (found.has('abandoned')) return 'abandoned';
  if (found.has('stuck')) return found.has('vacuous') ? 'unresponsive' : 'stuck';
  if (found.has('unresponsive')) return 'unresponsive';
  return found.has('vacuous') ? 'vacuous' : 'undecided';
}

/** Whether a disturbance left the run without a verdict, so that it is worth repeating. */
export function isVoided({ gaps }: Pick<Results, 'gaps'>): boolean {
  return gaps.some(({ code }) => code === 'disturbed');
}

/** The checkers that decide the verdict, by name. The others measure, or check levels that nobody claimed. */
export function decidingVerdicts({ checkers, deciding }: Results): readonly (readonly [string, Verdict])[] {
  return Object.entries(checkers).filter(([name]) => deciding.includes(name));
}
