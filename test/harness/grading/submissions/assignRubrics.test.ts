import assert from 'node:assert/strict';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { assignRubrics } from '../../../../harness/grading/submissions/assignRubrics.ts';
import type { PreparedSubmission } from '../../../../harness/grading/submissions/prepare.ts';
import { rubrics } from '../../../../harness/grading/rubrics/builtin/index.ts';

describe('a submission that cannot be read', () => {
  const item = { id: 'a', title: 'A', points: 10, tests: ['stale-read'] };
  const counter: Rubric = { title: 'Counter', model: 'crdt', items: [item] };
  const store: Rubric = { title: 'Store', model: 'eventual', items: [item] };
  const read = (rubric: Rubric): PreparedSubmission => ({ name: 'ana', folder: '', hash: 'h', rubric });
  const unread = (model?: string): PreparedSubmission => ({
    ...{ name: 'bo', folder: '', hash: '', rubric: undefined, problem: 'no JSON' },
    ...(model !== undefined && { model }),
  });
  const rubricOf = (one: PreparedSubmission, ...others: readonly PreparedSubmission[]): Rubric | undefined =>
    assignRubrics([one, ...others])[0]?.rubric;

  it('gets the most common rubric of its likely model, or else of its class', () => {
    const others = [read(counter), read(store), read(store)];
    assert.equal(rubricOf(unread('crdt'), ...others), counter);
    assert.equal(rubricOf(unread(), ...others), store);
    assert.equal(rubricOf(unread('quorum'), ...others), rubrics['quorum']);
    assert.equal(rubricOf(unread(), unread('raft')), rubrics['raft']);
  });

  it('gets a 100-point fallback rubric if no model is known', () => {
    assert.deepEqual(
      rubricOf(unread())?.items.map(({ points }) => points),
      [100],
    );
  });
});
