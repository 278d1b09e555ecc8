import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { divergenceSymptoms, singleCopySymptoms } from '../../../../harness/grading/scoring/symptoms.ts';

/** One operation after another: `w2@1` writes 2 at n1, `r-@3` reads nothing at n3, `?` has an unknown outcome and `!` fails. */
function historyOf(text: string): readonly Op[] {
  const events = text.split(' ').flatMap((word, process): readonly Omit<Op, 'index' | 'timeNs'>[] => {
    if (!word.includes('@')) return [{ process: 'nemesis', type: 'info', f: word, value: null }];
    const [kind, digit, , node, end] = word;
    const value = digit === '-' ? null : Number(digit);
    const op = { process, f: kind === 'w' ? 'write' : 'read', key: 'x', node: nodeId(Number(node)) };
    const failure = end === '?' ? 'info' : 'fail';
    return [
      { ...op, type: 'invoke', value: kind === 'w' ? value : null },
      { ...op, type: end === undefined ? 'ok' : failure, value },
    ];
  });
  return events.map((event, index) => ({ ...event, index, timeNs: index }));
}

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
    ['a value is invented', 'w1@1 r2@1', 'wrong-result'],
  ] as const)
    it(`are ${expected} if ${title}`, () => {
      assert.equal(
        singleCopySymptoms(historyOf(history), { looksAgain: true, isAtomic: true }).join(),
        expected,
      );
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
    ['they share nothing', 'w1@1 r1@1 r-@2', 'diverged,incomplete'],
  ] as const)
    it(`are ${expected} if ${title}`, () =>
      assert.equal(divergenceSymptoms(historyOf(history)).join(), expected));
});
