import assert from 'node:assert/strict';
import { models } from '../../../nodes/index.ts';
import { neededOptions, testsFor } from '../../../harness/directed/applicable.ts';
import { directedTestNamed } from '../../../harness/directed/index.ts';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { declaredProgram } from '../../../harness/grading/rubrics/adapt.ts';

/** The names of the tests that apply to a program with these manifest fields. */
function namesFor(fields: Partial<Manifest> & Pick<Manifest, 'model'>): readonly string[] {
  const manifest: Manifest = { name: 'team', run: ['node', 'a.js', '{peers}'], ...fields };
  return testsFor(declaredProgram(manifest, 'links')).map(({ name }) => name);
}

describe('the options that a test sets', () => {
  it('leave out a value that means nothing to the model', () => {
    const neededOf = (model: string): object =>
      neededOptions(
        directedTestNamed('missed-while-away')!,
        models.find(({ name }) => name === model)!,
      );
    assert.deepEqual(neededOf('leader-follower'), { reads: 'any' });
    assert.deepEqual(neededOf('raft'), {});
  });
});

describe('the tests that a program has to pass', () => {
  it('check only the guarantees that it claims', () => {
    assert(!namesFor({ model: 'quorum' }).includes('read-goes-back'));
    assert(namesFor({ model: 'quorum', options: { readRepair: 'sync' } }).includes('read-goes-back'));
  });

  it('do not kill a program that is declared not durable', () => {
    assert(namesFor({ model: 'crdt' }).includes('counter-forgotten'));
    assert(!namesFor({ model: 'crdt', durable: false }).includes('counter-forgotten'));
  });

  it('need no operations and no options that programs of its model may lack', () => {
    const counter = namesFor({ model: 'crdt' });
    assert(counter.includes('sum-overwritten') && !counter.includes('removed-comes-back'));
    assert(!namesFor({ model: 'quorum' }).includes('level-one'));
    assert(namesFor({ model: 'raft' }).includes('cas-without-comparison'));
    const api = { operations: { cas: null } };
    assert(!namesFor({ model: 'raft', api }).includes('cas-without-comparison'));
  });

  it('send duplicate requests only if it declares that it deduplicates', () => {
    const api = { operations: { txn: { method: 'POST', path: '/txn' } } } as const;
    assert(!namesFor({ model: 'raft', api }).includes('sent-twice'));
    assert(namesFor({ model: 'raft', api, deduplicates: true }).includes('sent-twice'));
  });

  it('exist for every model, and use no partitions if it has no peer links', () => {
    for (const { name } of models) assert(namesFor({ model: name }).length > 1, name);
    assert(!namesFor({ model: 'quorum', run: ['./alone', '{port}'] }).includes('stale-read'));
    assert(!namesFor({ model: 'quorum', run: ['./alone', '{port}'] }).includes('crash-during-write'));
  });

  it('need no more nodes than it has', () => {
    assert.deepEqual(namesFor({ model: 'crdt', nodes: 1 }), ['count-and-read', 'counter-forgotten']);
    assert.deepEqual(namesFor({ model: 'quorum', nodes: 1 }), ['write-and-read', 'forgets-after-kill']);
  });
});
