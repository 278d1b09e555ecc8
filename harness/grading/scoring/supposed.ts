/** Marks a program under a supposition: that some trials had ended otherwise than they did. Nothing is run for that. */
import type { ItemGrade, TrialOutcome } from '../../contract/grading.ts';
import type { Marking, TrialId, TrialRecord } from './paper.ts';

/** Marks the trials of one submission. */
export type Marker = (records: readonly TrialRecord[]) => Marking;

/** A trial that did not run, and thus has no command. It shows as much of the nodes' state as the `actual` ones did. */
export function supposedRecord(
  id: TrialId,
  outcome: TrialOutcome,
  actual: readonly TrialRecord[],
): TrialRecord {
  const sampled = actual.flatMap(({ runs }) => runs).filter(({ invariants }) => invariants !== undefined);
  const state = sampled.length > 0 && {
    invariants: [...new Set(sampled.flatMap(({ invariants }) => invariants!))],
  };
  return { ...id, runs: [{ name: id.name, outcome, repeat: '', seconds: 0, ...state }] };
}

/** The grades if every trial that is still needed held. */
export function gradesIfRestHold(records: readonly TrialRecord[], marker: Marker): readonly ItemGrade[] {
  const supposed = [...records];
  for (;;) {
    const marking = marker(supposed);
    if ('grades' in marking) return marking.grades;
    supposed.push(...marking.needed.map((id) => supposedRecord(id, 'held', records)));
  }
}
