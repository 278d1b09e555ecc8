/** The marker's rule 10, and the search that it asks for. */
import assert from 'node:assert/strict';
import type { GradedTrial, Rubric, RubricItem } from '../../../../harness/contract/grading.ts';
import { mark } from '../../../../harness/grading/scoring/mark.ts';
import { searchEnd, type SearchFinding } from '../../../../harness/grading/simulation/searchEnd.ts';
import { estimatedSeconds } from '../../../../harness/grading/trials/estimate.ts';
import { searchTrialOf } from '../../../../harness/grading/trials/searchTrial.ts';
import { gradesFrom, neededRecords, paperOf, statusesOf } from './marked.ts';

function item(id: string, fields: Partial<RubricItem> = {}): RubricItem {
  return { id, title: id, points: 1, tests: ['write-and-read'], promises: [{ rule: 'fresh' }], ...fields };
}

const items = [
  item('a'),
  item('b', { requires: ['a'], policy: { atLeast: 1 } }),
  item('c', { excuses: ['agreed'] }),
];
const rubric: Rubric = { version: 1, title: 'A', model: 'quorum', conditions: {}, items };
const breaking = (id: string) =>
  ({ outcome: 'violated', brokenPromise: { rule: 'fresh', item: id } }) as const;

describe('marking with a search', () => {
  const paper = { ...paperOf(rubric), searchable: [undefined] };
  const recordsOf = (search: Partial<GradedTrial>, lost?: string) =>
    neededRecords(paper, (trial) => {
      if (trial.name === 'search') return search;
      return trial.item === lost ? { outcome: 'violated' } : undefined;
    });
  const statuses = (search: Partial<GradedTrial>, lost?: string) =>
    statusesOf(gradesFrom(paper, recordsOf(search, lost)));

  it('takes only the item of the broken promise, whatever requires it and whatever its policy', () => {
    assert.equal(statuses(breaking('a')), 'failed, passed, passed');
    assert.equal(statuses(breaking('b')), 'passed, failed, passed');
  });

  it('takes nothing for a search that held or was cut short, but lists it', () => {
    for (const outcome of ['held', 'undecided'] as const)
      for (const { status, trials } of gradesFrom(paper, recordsOf({ outcome })))
        assert.deepEqual([status, trials[1]?.outcome], ['passed', outcome]);
  });

  it('withholds that item if the machine may have broken the promise', () => {
    const doubts = [{ why: 'a file was not readable', cause: { kind: 'sandbox' } }] as const;
    assert.equal(statuses({ ...breaking('a'), doubts }), 'withheld, passed, passed');
  });

  it('searches despite a loss by another program, and an item without promises', () => {
    const searched = [item('a'), item('b', { promises: [] })];
    const two = {
      ...paperOf({ ...rubric, items: [...searched, item('c', { program: 'second' })] }),
      searchable: [undefined],
    };
    const id = { item: 'a', name: 'search', isMeasurement: false, crashes: true };
    assert.deepEqual(mark(two, recordsOf({}, 'c').slice(0, -1)), {
      needed: [{ ...id, isUnlocked: true, isUnavailable: false, searched }],
    });
  });

  it('does not search if a lost item could be the cause', () => {
    assert.equal(statuses(breaking('a'), 'b'), 'passed, failed, passed');
  });

  it('leaves out the rules that a lost item excuses', () => {
    const both = item('a', { promises: [{ rule: 'agreed' }, { rule: 'fresh' }] });
    const marking = mark(
      { ...paper, rubric: { ...rubric, items: items.with(0, both) } },
      recordsOf({}, 'c').slice(0, -1),
    );
    assert.deepEqual('needed' in marking && marking.needed[0]!.searched![0]!.promises, [{ rule: 'fresh' }]);
  });

  it('searches without the promises of a lost item', () => {
    const marking = mark(paper, recordsOf({}, 'c').slice(0, -1));
    assert.deepEqual('needed' in marking && marking.needed[0]!.searched, items.slice(0, 2));
  });
});

describe('a search', () => {
  it('depends on hidden seeds', () => {
    const seedsOf = (hidden: number[]) =>
      searchTrialOf({ ...rubric, seeds: { public: [1], hidden } }, items).seeds;
    assert.notDeepEqual(seedsOf([]), seedsOf([2]));
  });

  it('counts in the estimate, unless the rubric rules out the simulator', () => {
    const secondsOf = (runtime: 'auto' | 'process', runs: number) =>
      estimatedSeconds({ ...rubric, runtime, conditions: { runs } }, { language: 'Python' });
    assert(secondsOf('auto', 21) > secondsOf('auto', 1) + 10);
    assert.equal(secondsOf('process', 21), secondsOf('process', 1));
  });

  const vacuous = { outcome: 'vacuous' } as const;
  const crashed = { outcome: 'undecided', cutShort: 'crash' } as const;
  const ends: readonly [string, Partial<SearchFinding>[], string | undefined][] = [
    ['goes on after a crash', [crashed], undefined],
    ['ends at a broken promise', [crashed, breaking('a')], 'broken'],
    ['holds despite a run without evidence', [vacuous, {}], 'held'],
    ['does not hold without any evidence', [vacuous, vacuous], 'cut-short'],
    ['does not hold with evidence from less than half', [vacuous, vacuous, {}], 'cut-short'],
    ['does not hold after a crash', [crashed, {}], 'cut-short'],
    ['does not hold after another violation', [{ outcome: 'violated' }, {}], 'cut-short'],
    ['stops at a storm', [{ storm: 'storm' }], 'cut-short'],
    ['stops once its budget is spent', [{ calls: 1e7 }], 'cut-short'],
  ];
  for (const [name, runs, kind] of ends)
    it(name, () => {
      const findings = runs.map((run): SearchFinding => {
        const counted: Record<string, string> = { held: 'passed', vacuous: 'vacuous' };
        const trial = { outcome: counted[run.outcome ?? 'held'] ?? 'failed' } as SearchFinding['trial'];
        return { outcome: 'held', calls: 0, trial, ...run };
      });
      assert.equal(searchEnd(findings, 2)?.kind, kind);
    });
});
