import assert from 'node:assert/strict';
import type { GradedTrial, RubricItem, Visibility } from '../../../../harness/contract/grading.ts';
import { item } from '../items.ts';
import { marked, statusesOf } from './marked.ts';

describe('the item that reports unavailability', () => {
  const prevented = (id: string, visibility: Visibility): RubricItem =>
    item(id, { tests: ['stale-read'], visibility });
  const proving = (visibility: Visibility): RubricItem =>
    item('available', { tests: ['leader-away'], visibility });
  const statusesWith = (outcome: GradedTrial['outcome'], ...items: readonly RubricItem[]): string =>
    statusesOf(
      marked({ title: 'Lab', items }, ({ name }) => ({
        outcome: name === 'leader-away' ? 'violated' : outcome,
        isUnavailable: true,
      })),
    );

  it('is the one that proves it', () => {
    for (const visibility of ['visible', 'hidden'] as const)
      assert.equal(
        statusesWith('vacuous', prevented('reads', visibility), proving(visibility)),
        'blocked by available, failed',
      );
  });

  it('is visible if it blocks a visible item', () => {
    const items = [prevented('secret', 'hidden'), prevented('reads', 'visible'), proving('after-due-date')];
    assert.equal(statusesWith('vacuous', ...items), 'blocked by reads, vacuous, failed');
  });

  it('takes nothing from an item that it requires', () => {
    const items = [prevented('starts', 'visible'), { ...proving('visible'), requires: ['starts'] }];
    assert.equal(statusesWith('undecided', ...items), 'withheld, failed');
  });
});
