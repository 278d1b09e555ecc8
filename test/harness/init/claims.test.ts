import assert from 'node:assert/strict';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { claimNotes, offeredModels, promiseOf } from '../../../harness/init/claims.ts';
import { english } from '../../english.ts';

describe('the claim that init describes', () => {
  const manifest: Manifest = { name: 'a', model: 'leader-follower', run: ['./node'] };
  const notesOf = (fields: Partial<Manifest>): string =>
    english(claimNotes({ ...manifest, ...fields }, true, 'en')).join('\n');

  it('has the session guarantees that reads at followers must keep, except behind a proxy', () => {
    const options = { reads: 'any' };
    for (const level of [
      'monotonic-reads',
      'monotonic-writes',
      'writes-follow-reads',
      'convergence',
      'no-lost-writes',
    ])
      assert.match(notesOf({ options }), new RegExp(`^  ${level}: `, 'm'));
    assert.doesNotMatch(notesOf({ options, proxy: { run: ['./proxy'] } }), /monotonic-reads/);
  });

  it('says that fresh reads are required of every node', () => {
    assert.match(notesOf({}), /at every node, and none may be stale.*\n {2}linearizable: /);
    assert.match(
      notesOf({ options: { reads: 'any' } }),
      /claim less than leader-follower usually does.*at every node.*\n {2}--model leader-follower: linearizable/,
    );
  });

  it('names a guarantee for each model on offer', () => {
    for (const model of offeredModels)
      assert.match(promiseOf(model, 'en'), /linearizable|regular|cc|convergence/, model);
  });
});
