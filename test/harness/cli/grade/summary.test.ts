import assert from 'node:assert/strict';
import { exitCodeOf, gradesSummary } from '../../../../harness/cli/grade/summary.ts';

describe('the grading summary', () => {
  it('links to the class page, not to its folder', () => {
    assert.match(
      gradesSummary(
        {
          version: 1,
          release: '1',
          sandbox: 'none',
          submissions: [],
          reconciliation: { leftOver: [], submissions: 0, ungraded: [], dropped: [] },
        },
        { out: '/a/grades', language: 'en' },
      ),
      /^results file:.*\/a\/grades\/index\.html$/m,
    );
  });

  it('exits with 0 only if every selected submission has its grade', () => {
    const empty = {
      version: 1,
      release: '1',
      sandbox: 'none',
      submissions: [],
      reconciliation: { leftOver: [], submissions: 0, ungraded: [], dropped: [] },
    } as const;
    const rubric = { title: 'Lab', hash: '', seeds: [] };
    const ana = {
      name: 'ana',
      hash: '',
      rubric,
      score: 0,
      max: 1,
      needsPerson: false,
      items: [],
      seconds: 0,
    };
    assert.equal(exitCodeOf({ ...empty, submissions: [ana] }), 0);
    assert.equal(exitCodeOf(empty), 2);
    assert.equal(exitCodeOf({ ...empty, submissions: [ana], unfinished: ['bo'] }), 2);
    assert.equal(exitCodeOf({ ...empty, submissions: [{ ...ana, needsPerson: true }] }), 2);
  });
});
