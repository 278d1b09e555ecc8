import assert from 'node:assert/strict';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import { divergenceSymptoms, symptomEvidence } from '../../../../harness/grading/scoring/symptoms.ts';
import { singleCopySymptoms } from '../../../../harness/grading/scoring/singleCopySymptoms.ts';
import { isUnreadUpdate } from '../../../../harness/results/evidence/updates.ts';
import { isOnlyUnavailable } from '../../../../harness/results/unavailability.ts';
import { models } from '../../../../nodes/index.ts';
import { play, type Played } from '../../directed/simulated.ts';
import { historyOf } from '../histories.ts';

describe('the symptoms of a single copy', () => {
  for (const [title, history, expected] of [
    ['another node has the write', 'w1@1 w2@1 r1@2 r2@3', 'stale-read'],
    ['the node shows it later', 'w1@1 r-@2 r1@2', 'stale-read'],
    ['no node has it', 'w1@1 w2@1 r1@2 r1@3', 'lost-write'],
    ['the node had it, and lacks it now', 'w1@1 r1@2 r-@2', 'lost-write'],
    ['it returns only with a node that was cut off', 'w1@1 r-@2 r-@3 heal r1@2', 'lost-write'],
    ['a final read misses what survived the fault', 'w1@1 start-kill r1@2 heal r-@3', 'stale-read'],
    ['it was last seen before the fault', 'w1@1 r1@2 start-kill heal r-@3', 'lost-write'],
    ['only a later write is found', 'w1@1 r-@2 w2@2 r2@2', 'lost-write'],
    ['another node was read only before the write', 'w1@1 r1@3 w2@1 r1@2', 'lost-write'],
    ['an unacknowledged write comes and goes', 'w1@1 w2@1? r2@1 r1@2', 'unstable-read'],
    ['a stale read stands beside that', 'w1@1 w2@1? r-@3 r2@1 r1@2', 'stale-read,unstable-read'],
    ['a failed write is read', 'w1@1 w2@1! r2@1', 'aborted-read'],
    ['a failed write comes and goes', 'w1@1 w2@1! r2@1 r1@2', 'aborted-read,unstable-read'],
    ['a value is read before it is written', 'w1@1 r2@1 w2@1', 'wrong-result'],
    ['a value is invented beside a stale read', 'w1@1 r-@2 r2@3 r1@2', 'stale-read,wrong-result'],
    ['an unacknowledged write takes effect late', 'w1@1? w2@1 r-@2 r1@3', 'stale-read'],
    ['it returns only once a fault starts', 'w1@1 r-@2 start-kill r1@3', 'lost-write'],
    ['it returns only once a fault stops', 'w1@1 start-kill r-@2 stop-kill r1@3', 'lost-write'],
    ['it is gone after a second fault', 'w1@1 start-kill r1@2 start-pause r-@3', 'lost-write'],
    ['a value is invented', 'w1@1 r2@1', 'wrong-result'],
  ] as const)
    it(`are ${expected} if ${title}`, () => {
      assert.equal(
        singleCopySymptoms(historyOf(history), { looksAgain: true, isAtomic: true }).join(),
        expected,
      );
    });

  it('are not recognized beside an operation other than a read or a write', () => {
    const history = historyOf('w1@1 r-@2 w2@1').map((op) => (op.value === 2 ? { ...op, f: 'cas' } : op));
    assert.deepEqual(singleCopySymptoms(history, { looksAgain: true, isAtomic: false }), ['wrong-result']);
  });

  it('are read from each key alone', () => {
    for (const [text, expected] of [
      ['w1@1 r-@2 w2@1 r1@2', 'stale-read'],
      ['w1@1 r-@2 r1@3', 'lost-write,wrong-result'],
    ] as const) {
      const history = historyOf(text).map((op) => (op.process === 2 ? { ...op, key: 'y' } : op));
      assert.equal(singleCopySymptoms(history, { looksAgain: true, isAtomic: true }).join(), expected);
    }
  });

  it('are judged by the last reads in a test that does not look again', () => {
    const history = historyOf('w1@1 r-@2 heal r1@2');
    assert.deepEqual(singleCopySymptoms(history, { looksAgain: false, isAtomic: true }), ['stale-read']);
  });
});

describe('the symptoms of replicas that differ', () => {
  for (const [title, history, expected] of [
    ['one lacks an update', 'w1@1 r1@2 w2@1 r2@1 r1@2', 'diverged'],
    ['an overwritten value is back', 'w1@1 r1@2 w2@1 r1@1 r2@2', 'wrong-result'],
    ['one has forgotten its own write', 'w1@1 r1@2 r-@1', 'wrong-result'],
    ['one has written the same value twice', 'w1@1 r1@2 w1@1 r1@1', 'diverged'],
    ["one has adopted another's write", 'w1@1 w2@1 w3@2 r3@1 r3@1', 'diverged'],
    ['they share only an empty value', 'w-@1 r-@2', 'diverged,incomplete'],
    ['they share nothing', 'w1@1 r1@1 r-@2', 'diverged,incomplete'],
  ] as const)
    it(`are ${expected} if ${title}`, () =>
      assert.equal(divergenceSymptoms(historyOf(history)).join(), expected));
});

describe('a directed test whose write was never read', () => {
  const test = directedTestNamed('lost-in-election')!;
  let run: Played;
  before(() => {
    const model = models.find(({ name }) => name === 'leader-follower')!;
    run = play(test, model, { bug: 'ack-before-replication' });
    assert(run.results.gaps?.some(isUnreadUpdate));
  });

  it('is complete if it has found the loss', () => {
    assert.deepEqual(symptomEvidence(test.name, run.results, run.history).symptoms, ['diverged']);
  });

  it('shows only unavailability if the program stopped serving', () => {
    const gaps = [...run.results.gaps, { code: 'no-final', text: 'no final read' } as const];
    assert(isOnlyUnavailable({ ...run.results, valid: 'unknown', gaps }));
  });
});
