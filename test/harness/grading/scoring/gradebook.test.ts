import assert from 'node:assert/strict';
import type { Gradebook, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { mergeGradebooks } from '../../../../harness/grading/scoring/gradebook.ts';

const grade = (name: string, hash = 'h'): SubmissionGrade => ({
  ...{ name, hash, score: 1, max: 2, needsPerson: false, items: [], seconds: 1 },
  rubric: { title: 'R', hash: 'r', seeds: [1] },
});
const book = (submissions: readonly SubmissionGrade[], release = '1'): Gradebook => ({
  ...{ version: 1, release, sandbox: 'none', submissions },
  reconciliation: { leftOver: [], submissions: submissions.length, ungraded: [], dropped: [] },
});

describe('gradebooks of shards', () => {
  it('merge into the gradebook that a single machine would produce', () => {
    const all = ['a', 'b', 'c', 'd'].map((name) => grade(name));
    const shards = [0, 1].map((part) => book(all.filter((_, at) => at % 2 === part)));
    assert.deepEqual(mergeGradebooks(shards), {
      version: 1,
      release: '1',
      sandbox: 'none',
      submissions: all,
    });
  });

  it('keep the first of two grades for the same files, and name every sandbox', () => {
    const again = { ...book([{ ...grade('a'), seconds: 2 }]), sandbox: 'bwrap' };
    assert.deepEqual(mergeGradebooks([book([grade('a')]), again]), {
      version: 1,
      release: '1',
      sandbox: 'none; bwrap',
      submissions: [grade('a')],
    });
  });

  it('are rejected if a student has two rubrics, or a rubric has two sets of files', () => {
    const mergeWith = (name: string, hash: string) => {
      const rubric = { ...grade(name).rubric, hash, filesHash: 'f' };
      return mergeGradebooks([book([grade('a')]), book([{ ...grade(name), rubric }])]);
    };
    assert.throws(() => mergeWith('a', 'other'), /a was graded twice/);
    assert.throws(() => mergeWith('b', 'r'), /a and b were graded with different functions/);
    assert.equal(mergeWith('b', 'other').submissions.length, 2);
  });

  it('are rejected if they conflict, or if there are none', () => {
    assert.throws(
      () => mergeGradebooks([book([grade('a')]), book([grade('a', 'other')])]),
      /a was graded twice/,
    );
    assert.throws(() => mergeGradebooks([book([]), book([], '2')]), /different releases \(1, 2\)/);
    assert.throws(() => mergeGradebooks([]), /no gradebook/);
  });
});
