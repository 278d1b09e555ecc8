import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { compactionSigns } from '../../../../harness/checkers/raft/compaction.ts';
import { NodeFacts, type Sample } from '../../../../harness/checkers/raft/facts.ts';
import { Terms } from '../../../../harness/checkers/raft/terms.ts';
import type { RaftState } from '../../../../harness/contract/trace.ts';

function watched(isAtomic: boolean) {
  const facts = new NodeFacts({ isAtomic, settleNs: 300e6 });
  const add = (ms: number, { role, term, votedFor, commit, log }: RaftState, life = 0) => {
    const when = { node: nodeId(1), life, askedNs: ms * 1e6, timeNs: ms * 1e6 };
    const vote = typeof votedFor === 'number' ? String(votedFor) : votedFor;
    const sample: Sample = { ...when, role, term, vote, commit, terms: log && Terms.of(log, 1) };
    return facts.add(sample);
  };
  return { facts, add };
}

function agreed(first: RaftState, second: RaftState) {
  const { add } = watched(false);
  add(0, first);
  return add(100, second)!;
}

describe('samples that may be torn', () => {
  it('give a fact only in pairs from one life, at least 50 ms apart', () => {
    const { add } = watched(false);
    const facts = [add(100, {}), add(149, {}), add(150, {}), add(300, {}, 1)];
    assert.deepEqual(
      facts.map((fact) => fact?.fromNs),
      [undefined, undefined, 100e6, undefined],
    );
  });

  it('give a role and a vote only with their term', () => {
    const state: RaftState = { term: 1, role: 'candidate', votedFor: 2 };
    const followedBy = (changes: RaftState) => {
      const { term, role, vote } = agreed(state, { ...state, ...changes });
      return [term, role, vote];
    };
    assert.deepEqual(followedBy({}), [1, 'candidate', '2']);
    assert.deepEqual(followedBy({ role: 'follower', votedFor: 3 }), [1, undefined, undefined]);
    assert.deepEqual(followedBy({ term: 2 }), [undefined, undefined, undefined]);
  });

  it('give bounds on the log and the commit index, if both have them', () => {
    const state = { term: 1, commit: 1, log: [1, 1] };
    const { log } = agreed(state, { term: 1, commit: 2, log: [1, 2, 2] });
    assert.deepEqual(log, { terms: Terms.of([1], 1), end: 3, committed: 1, isCurrent: true });
    for (const fact of [agreed(state, {}), agreed({}, state)]) assert.equal(fact.log, undefined);
  });
});

describe('a view that becomes shorter than what its node has committed', () => {
  /** The node commits three entries in term 1, and then shows two, with each of these terms. */
  function committedAfter(...terms: number[]) {
    const { add } = watched(false);
    for (const ms of [0, 100]) add(ms, { term: 1, commit: 3, log: [1, 1, 1] });
    const facts = terms.map((term, at) => add(200 + 100 * at, { term, commit: 3, log: [1, 1] }));
    return facts.at(-1)?.log?.committed;
  }

  it('still owes those entries in the same term', () => assert.equal(committedAfter(1, 1), 3));
  it('owes only what it shows in a later term', () => assert.equal(committedAfter(2, 2), 2));
  it('owes only what it shows while its term is in doubt', () => assert.equal(committedAfter(2), 2));
});

describe('a log that was once short, and whose commit index lags in the end', () => {
  const sample = (node: number, commit: number, ...log: number[]): Sample => ({
    node: nodeId(node),
    life: 0,
    askedNs: 0,
    timeNs: 0,
    role: undefined,
    term: undefined,
    vote: undefined,
    commit,
    terms: Terms.of(log, 1),
  });
  const [short, whole, lagging] = [sample(1, 2, 1), sample(1, 3, 1, 1, 2), sample(1, 3, 1, 1, 2, 2)];
  const peer = sample(2, 4, 1, 1, 2, 2);
  const mayBeCompacted = (...samples: Sample[]): boolean => compactionSigns([short, ...samples]).hasAny;

  const proofs: Readonly<Record<string, readonly Sample[]>> = {
    'a log that was never in doubt starts its second term at the same place': [lagging, peer],
    "the other's commit index lags too": [lagging, sample(2, 3, 1, 1, 2, 2)],
    'the other has gained entries before that term': [lagging, sample(2, 2, 1, 2), peer],
  };
  for (const [name, samples] of Object.entries(proofs))
    it(`is whole if ${name}`, () => assert.equal(mayBeCompacted(...samples), false));

  const doubts: Readonly<Record<string, readonly Sample[]>> = {
    'the other was short too': [whole, lagging, sample(2, 2, 1), peer],
    'the other has lost entries before that term': [whole, lagging, sample(2, 3, 1, 1, 1, 2), peer],
    'the other had another second term elsewhere': [whole, lagging, sample(2, 1, 1, 3), peer],
    'its commit index has fallen back': [whole, sample(1, 2, 1, 1, 2, 2), peer],
    'the other starts that term elsewhere': [whole, lagging, sample(2, 5, 1, 1, 1, 2, 2)],
    'the other starts another term there': [whole, lagging, sample(2, 4, 1, 1, 3, 3)],
    'it has a single term': [sample(1, 3, 1, 1, 1), sample(1, 3, 1, 1, 1, 1), sample(2, 5, 1, 1, 1, 1, 2)],
  };
  for (const [name, samples] of Object.entries(doubts))
    it(`may be compacted if ${name}`, () => assert.equal(mayBeCompacted(...samples), true));
});

describe('a leader that shows a new term', () => {
  it('has no known role for 300 ms', () => {
    const { add } = watched(true);
    assert.deepEqual(
      [0, 1].map((ms) => add(ms, { role: 'leader', term: 1 })?.role),
      ['leader', 'leader'],
    );
    const roles = [100, 399, 400].map((ms) => add(ms, { role: 'leader', term: 2 })?.role);
    assert.deepEqual(roles, [undefined, undefined, 'leader']);
  });

  it('is believed once it has stepped down', () => {
    const { add } = watched(true);
    add(0, { role: 'leader', term: 1 });
    assert.equal(add(1, { role: 'follower', term: 2 })?.role, 'follower');
    assert.equal(add(2, { role: 'leader', term: 3 })?.role, 'leader');
  });
});

describe('what must survive a restart', () => {
  /** The time of the last sample that must have been stored, after two restarts. */
  function storedMs(isAtomic: boolean, timesMs: number[]) {
    const { facts, add } = watched(isAtomic);
    for (const ms of timesMs) add(ms, {});
    add(60_000, {}, 1);
    add(61_000, {}, 2);
    return facts.stored && facts.stored.timeNs / 1e6;
  }
  const untilTwoSeconds = Array.from({ length: 41 }, (_, at) => 50 * at);

  it('was shown long enough before', () => assert.equal(storedMs(true, untilTwoSeconds), 1700));
  it('counts as shown from the first of two samples', () =>
    assert.equal(storedMs(false, untilTwoSeconds), 1750));
  it('is nothing if the node may have been paused since', () =>
    assert.equal(storedMs(true, [0, 5000, 9000]), undefined));
});
