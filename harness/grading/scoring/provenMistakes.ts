/**
 * When a symptom proves a mistake. A symptom is also the name of the mistake that causes it in the test made for it. So replicas
 * that have `diverged` in a test of repair prove that the program does not repair. In another test, they may have merged wrongly.
 */
import type { GradedTrial, RubricItem } from '../../contract/grading.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { directedTestNamed } from '../../directed/index.ts';
import type { Finding } from './findings.ts';

/** The symptoms that many mistakes cause, each with the mistakes that account for it once they are proven. */
export const causesOfAmbiguous: ReadonlyMap<Symptom, readonly Symptom[]> = new Map([
  ['diverged', ['diverged', 'stale-read']],
  ['lost-write', ['lost-write']],
] as const);

/** Whether the trial proves the mistake. A trial charged from another item does only if nothing else causes that symptom. */
export function isProofOf(symptom: Symptom, trial: GradedTrial): boolean {
  const { name, outcome, symptoms = [], isCharged } = trial;
  const isOwned =
    isCharged === true ? !causesOfAmbiguous.has(symptom) : directedTestNamed(name)?.owns === symptom;
  return (
    outcome === 'violated' && isOwned && symptoms.includes(symptom) && !symptoms.includes('wrong-result')
  );
}

/** Whether one of the item's own trials proves the mistake. */
export function hasProven(item: RubricItem, symptom: Symptom, findings: readonly Finding[]): boolean {
  return findings.some(
    ({ source, record, trial }) => source === item && !record.isMeasurement && isProofOf(symptom, trial),
  );
}

/** Whether the trial proves a mistake to which the ambiguous symptoms of other trials are then put down. */
export function explainsOthers(trial: GradedTrial): boolean {
  return [...causesOfAmbiguous.values()].flat().some((mistake) => isProofOf(mistake, trial));
}
