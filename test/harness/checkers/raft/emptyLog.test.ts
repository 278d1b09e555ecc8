import assert from 'node:assert/strict';
import { RaftCheck } from '../../../../harness/checkers/raft/raftCheck.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';

/** A node that has committed two entries restarts with an empty log, and then shows the entries with these indexes. */
function failureAfterRestart(commit: number, later: readonly number[]): string | undefined {
  const check = new RaftCheck({ isAtomic: true });
  let timeNs = 0;
  const show = (life: number, commit: number, indexes: readonly number[]): void => {
    const log = indexes.map((index) => ({ index, term: 1 }));
    const reading = readRaft({ role: 'follower', term: 1, commit, log });
    for (let count = 0; count < 20; count++, timeNs += 100e6)
      check.add({ ...reading, node: 'n1', life, askedNs: timeNs, timeNs });
  };
  show(0, 0, []);
  show(0, 2, [1, 2]);
  show(1, commit, []);
  show(1, 3, later);
  return check.verdict().failure?.kind;
}

describe('an empty log, where entries carry their indexes', () => {
  it('has lost the entries that the node shows again later', () => {
    assert.equal(failureAfterRestart(0, [1, 2, 3]), 'durable-log');
  });

  it('may be the result of a snapshot otherwise', () => {
    for (const commit of [0, 2])
      for (const later of [[3], []]) assert.equal(failureAfterRestart(commit, later), undefined);
  });
});
