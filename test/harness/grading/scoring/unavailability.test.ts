import assert from 'node:assert/strict';
import type { GradedTrial, ItemGrade, Visibility } from '../../../../harness/contract/grading.ts';
import { reportedOnce } from '../../../../harness/grading/scoring/attribution.ts';
import { itemGrade } from '../exports/grades.ts';

describe('the item that reports unavailability', () => {
  const trialOf = (outcome: GradedTrial['outcome']): GradedTrial => ({
    name: 'test',
    outcome,
    isUnavailable: true,
    repeat: '',
    seconds: 0,
  });
  const prevented = (id: string, visibility: Visibility): ItemGrade =>
    itemGrade(id, 0, { status: 'vacuous', visibility, trials: [trialOf('vacuous')] });
  const proving = (visibility: Visibility): ItemGrade =>
    itemGrade('available', 0, { visibility, trials: [trialOf('violated')] });
  const statusesOf = (...grades: readonly ItemGrade[]): readonly string[] =>
    reportedOnce(grades).map(({ status, blockedBy }) => (blockedBy ? `blocked by ${blockedBy}` : status));

  it('is the one that proves it', () => {
    for (const visibility of ['visible', 'hidden'] as const)
      assert.deepEqual(statusesOf(prevented('reads', visibility), proving(visibility)), [
        'blocked by available',
        'failed',
      ]);
  });

  it('is visible if it blocks a visible item', () => {
    assert.deepEqual(
      statusesOf(prevented('secret', 'hidden'), prevented('reads', 'visible'), proving('after-due-date')),
      ['blocked by reads', 'vacuous', 'failed'],
    );
  });
});
