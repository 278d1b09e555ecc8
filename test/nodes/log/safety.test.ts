/** How a restart may change a log. The tests of each model cover the other safety properties. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { Log, type LogView, type Term } from '../../../nodes/log/log.ts';
import { durableLog } from '../../../nodes/log/safety.ts';
import { english } from '../../english.ts';

interface Entry {
  readonly index: number;
  readonly term: Term;
  readonly command: null;
}

function viewOf(terms: readonly Term[], baseIndex = 0, baseTerm = 0): LogView<Entry> {
  const log = new Log<Entry>(({ term }) => term);
  log.reset(baseIndex, baseTerm);
  log.append(terms.map((term, at) => ({ index: baseIndex + at + 1, term, command: null })));
  return log.view();
}

/** The violation, if any, when a node has one log before a restart, and the other afterwards in this term. */
function foundIn(before: LogView<Entry>, after: LogView<Entry>, term: Term): string | null {
  const observe = durableLog<Entry>();
  const shown = { node: nodeId(1), isLeader: false, committedIndex: 0, term };
  assert.equal(observe({ ...shown, incarnation: 1, log: before }), null);
  return english(observe({ ...shown, incarnation: 2, log: after }));
}

describe('a log after a restart', () => {
  const compacted = viewOf([], 5, 2);

  it('must not lose the snapshot at which it ended', () => {
    assert.equal(
      foundIn(compacted, viewOf([]), 3),
      'the log of n1 shrank from 5 to 0 entries across a restart',
    );
    assert.notEqual(foundIn(compacted, viewOf([1, 1], 1, 1), 3), null);
  });

  it('must keep its compacted prefix, even under a later leader', () => {
    assert.notEqual(foundIn(compacted, viewOf([], 5, 3), 4), null);
    assert.notEqual(foundIn(viewOf([2], 5, 2), viewOf([3, 3], 5, 3), 4), null);
    assert.equal(foundIn(compacted, viewOf([2, 2], 3, 1), 4), null);
  });

  it('may end with the snapshot of a later leader instead of its last entry', () => {
    assert.equal(foundIn(viewOf([1, 1, 2]), viewOf([], 3, 3), 3), null);
    assert.equal(foundIn(viewOf([1, 1, 2]), viewOf([3], 3, 3), 3), null);
    assert.notEqual(foundIn(viewOf([1, 1, 2]), viewOf([], 3, 1), 2), null);
  });
});
