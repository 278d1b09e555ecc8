/**
 * The marker: a pure function from a rubric and the trials so far to the grades, or to the trials that they still need.
 * It keeps nothing between calls, and the order of the trials does not matter.
 *
 * It works in five steps, of which the first four may ask for more trials:
 *
 * 1. The directed tests and random runs give every item a grade (markTests.ts).
 * 2. A search checks the promises of the items that have earned points, and charges the most costly that breaks (promises.ts).
 * 3. A failed test that explains other failures gives back no more points than it costs (proofs.ts).
 * 4. Failures that need a restart cost no more than a lack of durability (durability.ts).
 * 5. While a disturbance leaves a trial without a result, what the program has earned is withheld (disturbed.ts).
 *
 * The first two try to charge each mistake once. The next two keep that leniency from breaking a law: one more failed trial or
 * broken promise never raises the mark.
 */
import { withheldAfterVoidTrials } from './disturbed.ts';
import { withLimitedCostOfRestarts } from './durability.ts';
import { markTests } from './markTests.ts';
import type { Marking, Paper, TrialRecord } from './paper.ts';
import { withSearches } from './promises.ts';
import { withoutGainsFromProofs } from './proofs.ts';

/** Marks one submission. Every record that the paper plans counts, whether or not the marker asked for it. */
export function mark(paper: Paper, records: readonly TrialRecord[]): Marking {
  const marking = markAllTrials(paper, records, { shrinks: true });
  if ('needed' in marking) return marking;
  const limited = withLimitedCostOfRestarts(paper, records, marking.grades, (supposed) =>
    markAllTrials(paper, supposed, { shrinks: false }),
  );
  return 'needed' in limited ? limited : { grades: withheldAfterVoidTrials(paper, records, limited.grades) };
}

/** Steps 1 to 3. `shrinks` is false if only the points are of interest, and not the steps of a broken promise. */
function markAllTrials(
  paper: Paper,
  records: readonly TrialRecord[],
  options: { readonly shrinks: boolean },
): Marking {
  const tested = markTests(paper, records);
  if ('needed' in tested) return tested;
  const searched = withSearches(paper, records, tested.grades, options);
  if ('needed' in searched) return searched;
  return withoutGainsFromProofs(paper, records, searched.grades, (supposed) => markTests(paper, supposed));
}
