import assert from 'node:assert/strict';
import {
  textIn,
  type GradedTrial,
  type ItemGrade,
  type RubricItem,
  type Visibility,
} from '../../../../harness/contract/grading.ts';
import { item } from '../items.ts';
import { allRecords, gradesFrom, marked, paperOf, statusesOf } from './marked.ts';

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

describe("a violation in a blocked item's test", () => {
  function gradesOf(
    blocked: Partial<RubricItem>,
    results: Record<string, Partial<GradedTrial>>,
  ): readonly ItemGrade[] {
    const items = [
      item('majority', { tests: ['no-majority'] }),
      item('blocked', { ...blocked, requires: ['majority'] }),
      item('reads', { tests: ['stale-read'] }),
    ];
    const paper = paperOf({ title: 'Lab', items });
    const records = allRecords(paper, ({ item: id }) =>
      id === 'majority' ? { outcome: 'violated' } : results[id],
    );
    return gradesFrom(paper, records);
  }

  it('is named by the items that it makes vacuous, unless it is hidden', () => {
    const reasonWith = (visibility: Visibility): string => {
      const grades = gradesOf(
        { tests: ['leader-away'], visibility },
        {
          blocked: { outcome: 'violated', isUnavailable: true },
          reads: { outcome: 'undecided', isUnavailable: true, why: 'No response' },
        },
      );
      assert.equal(statusesOf(grades), 'failed, blocked by majority, vacuous');
      return textIn(grades[2]!.why!, 'en');
    };
    assert.match(reasonWith('visible'), /^No response\. .* leader-away showed/);
    assert.equal(reasonWith('hidden'), 'No response');
  });

  it('is said to cost nothing only if no item has paid for its cause', () => {
    const blocked = { outcome: 'violated', symptoms: ['diverged'] } as const;
    const reads = { outcome: 'violated', symptoms: ['stale-read'] } as const;
    const random = { random: {} };
    assert.notEqual(gradesOf(random, { blocked })[1]!.uncharged, undefined);
    assert.equal(gradesOf(random, { blocked, reads })[1]!.uncharged, undefined);
  });
});
