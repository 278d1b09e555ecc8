import assert from 'node:assert/strict';
import type { Gradebook, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import {
  reconcile,
  reconcileMerged,
  unequalMarks,
  type Grading,
} from '../../../../harness/grading/scoring/reconcile.ts';
import { requireAllShards, shareOf } from '../../../../harness/grading/scoring/shards.ts';
import type { FoundClass } from '../../../../harness/grading/submissions/classDownload.ts';
import { accountOf } from '../../../../reports/grade/reconciliation.ts';
import { itemGrade, submissionGrade } from '../exports/grades.ts';

/** Each letter is a student. Only their names matter here. */
const named = (letters: string) => letters.split('').map((name) => ({ name }));
const leftOver = [{ name: 'notes.txt' }];
const classOf = (letters: string): FoundClass =>
  ({ submissions: named(letters), leftOver, files: letters.length + 1 }) as unknown as FoundClass;
const old: Gradebook = {
  version: 1,
  release: '1',
  sandbox: 'none',
  submissions: [],
  reconciliation: { leftOver: [], submissions: 0, ungraded: [], dropped: [] },
};

function bookOf(found: string, selected: string, graded: string, more: Partial<Grading> = {}): Gradebook {
  const accounts = reconcile({
    shard: undefined,
    stored: undefined,
    keepsOthers: false,
    found: classOf(found),
    selected: named(selected),
    graded: named(graded),
    ...more,
  });
  return { ...old, submissions: named(graded) as SubmissionGrade[], ...accounts };
}

function shardOf(number: number, of: number, found = 'abcd'): Gradebook {
  const shard = { number, of };
  const share = shareOf(named(found), shard)
    .map(({ name }) => name)
    .join('');
  return bookOf(found, share, share, { shard });
}

describe('the accounts of a grading', () => {
  const first = { number: 1, of: 2 };
  const amending = (stored: Gradebook) => ({ stored, keepsOthers: true });
  const cutShort = bookOf('abc', 'abc', 'a');
  const rows: readonly (readonly [string, Gradebook, string])[] = [
    ['a whole class', bookOf('abc', 'abc', 'abc'), '4 files, 3 found'],
    ['an interruption', bookOf('cba', 'cba', 'a'), '4 files, 3 found, unfinished b,c, ungraded b,c'],
    ['one student', bookOf('abc', 'a', 'a', { keepsOthers: true }), '4 files, 3 found, ungraded b,c'],
    ['a smaller class', bookOf('b', 'b', 'b', { stored: cutShort }), '2 files, 1 found, dropped a'],
    [
      'a regrade that is still due',
      bookOf('a', 'a', '', { stored: cutShort }),
      '2 files, 1 found, unfinished a, ungraded a',
    ],
    [
      'an amendment',
      bookOf('b', 'b', 'ab', amending(cutShort)),
      '2 files, 2 found, unfinished c, ungraded c',
    ],
    [
      'an interrupted amendment',
      bookOf('c', 'c', 'a', amending(cutShort)),
      '2 files, 2 found, unfinished b,c, ungraded b,c',
    ],
    [
      'part of a shard',
      bookOf('abcd', 'a', 'a', { shard: first }),
      '5 files, 4 found, shard 1, unfinished c, ungraded c',
    ],
    ['one path in a shard', bookOf('cx', 'c', 'ac', amending(shardOf(1, 2))), '5 files, 4 found, shard 1'],
    ['a shard that is replaced', bookOf('ac', 'ac', 'ac', { stored: shardOf(1, 2) }), '3 files, 2 found'],
    [
      'a shard with a new number',
      bookOf('abcd', 'ac', 'abcd', { ...amending(shardOf(2, 2)), shard: first }),
      '5 files, 4 found, shard 1',
    ],
  ];
  for (const [name, { shard, unfinished, reconciliation }, expected] of rows)
    it(`add up for ${name}`, () => {
      const { files, submissions, ungraded, dropped } = reconciliation;
      const parts = [`${files} files`, `${submissions} found`];
      if (shard) parts.push(`shard ${shard.number}`);
      if (unfinished) parts.push(`unfinished ${unfinished.join()}`);
      if (ungraded.length > 0) parts.push(`ungraded ${ungraded.join()}`);
      if (dropped.length > 0) parts.push(`dropped ${dropped.join()}`);
      assert.equal(parts.join(', '), expected);
    });

  it('remember which roster cells were filled in', () => {
    const stored = { ...old, entered: ['x'] };
    assert.deepEqual(bookOf('a', 'a', 'a', { stored }).entered, ['x']);
    assert.deepEqual(reconcileMerged([old, { ...old, entered: ['y', 'x'] }], [], stored).entered, ['x', 'y']);
  });

  it('count the files of each class once when merged, and none if some are unknown', () => {
    const books = [shardOf(1, 2), shardOf(2, 2), bookOf('ef', 'e', 'e')];
    assert.deepEqual(reconcileMerged(books, named('abcde'), bookOf('zay', 'zay', 'zay')), {
      reconciliation: {
        files: 8,
        leftOver: [...leftOver, ...leftOver],
        submissions: 6,
        ungraded: ['f'],
        dropped: ['y', 'z'],
      },
    });
    assert.deepEqual(reconcileMerged([shardOf(1, 2), old], named('ac'), undefined), {
      reconciliation: { leftOver, submissions: 2, ungraded: [], dropped: [] },
    });
  });
});

describe('shards', () => {
  it('take turns in name order', () => {
    assert.deepEqual(shareOf(named('ecadb'), { number: 2, of: 3 }), named('be'));
    assert.deepEqual(shareOf(named('cab'), undefined), named('abc'));
  });

  const merge = (books: readonly Gradebook[]): void =>
    requireAllShards(new Map(books.map((book, at) => [`out${at}`, book])));

  it('merge if all are there', () => {
    assert.doesNotThrow(() => merge([shardOf(2, 2), shardOf(1, 2, 'dcba'), bookOf('e', 'e', 'e')]));
  });

  const rejected: readonly (readonly [string, readonly Gradebook[], RegExp])[] = [
    ['one is unfinished', [bookOf('abc', 'abc', 'a')], /out0 is unfinished: it lacks b, c\./],
    ['one is missing', [shardOf(1, 3), shardOf(3, 3), bookOf('e', 'e', 'e')], /shard 2\/3 is missing\. /],
    ['several are missing', [shardOf(2, 4), shardOf(2, 4)], /shard 1\/4 is missing, and 2 more\./],
    ['their classes differ', [shardOf(1, 2), shardOf(2, 2, 'abc')], /different submissions/],
    ['their counts differ', [shardOf(1, 2), shardOf(2, 3)], /out0 and another .* numbers of shards/],
  ];
  for (const [name, books, expected] of rejected)
    it(`are rejected if ${name}`, () => assert.throws(() => merge(books), expected));
});

describe('equal files with different marks', () => {
  const scoring = (name: string, points: number, more: Partial<SubmissionGrade> = {}): SubmissionGrade => ({
    ...submissionGrade(name, [itemGrade('calm', points)]),
    ...more,
  });
  const submissions = [
    scoring('ana', 10),
    scoring('bo', 0),
    scoring('other files', 5, { hash: 'other' }),
    scoring('the same other files', 5, { hash: 'other' }),
    scoring('withheld', 0, { hash: 'other', needsPerson: true }),
    scoring('other rubric', 3, { rubric: { title: '', hash: 'other', seeds: [] } }),
  ];

  it('are grouped, apart from provisional marks and those by another rubric', () => {
    assert.deepEqual(unequalMarks(submissions), [['ana', 'bo']]);
  });

  it('are listed with their scores', () => {
    const reconciliation = {
      leftOver: [],
      submissions: 6,
      ungraded: [],
      dropped: [],
      unequal: [['ana', 'bo']],
    };
    const { lists } = accountOf({ ...old, submissions, reconciliation }, 'en');
    assert.deepEqual(
      lists.map(({ names }) => names),
      [['ana (10)', 'bo (0)']],
    );
  });
});
