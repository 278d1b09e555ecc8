/** The rules for logs that may have been compacted, one at a time. shortLogCheck.test.ts has whole runs. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { Alignments } from '../../../../harness/checkers/raft/alignments.ts';
import type { Fact } from '../../../../harness/checkers/raft/facts.ts';
import { ShortLogCheck } from '../../../../harness/checkers/raft/shortLogCheck.ts';
import { Terms } from '../../../../harness/checkers/raft/terms.ts';

/** A follower in term 3. */
function factOf(committed: number, terms: readonly number[], more: Partial<Fact> = {}): Fact {
  const log = { terms: Terms.of(terms, 1), end: terms.length, committed };
  return {
    node: nodeId(1),
    life: 0,
    fromNs: 0,
    timeNs: 0,
    term: 3,
    role: 'follower',
    vote: null,
    log,
    ...more,
  };
}

describe('the nodes that may have compacted', () => {
  const at = (node: number, committed: number, end: number): Fact =>
    factOf(committed, Array<number>(end).fill(1), { node: nodeId(node) });
  const rows: Record<string, readonly [facts: Fact[], nodes: string[]]> = {
    'are none if a short log became whole again': [[at(1, 3, 1), at(1, 3, 3)], []],
    'exclude one that was whole where another was first short': [
      [at(1, 3, 1), at(1, 5, 1), at(2, 3, 3)],
      ['n1'],
    ],
    'exclude one that was whole where any other was short': [
      [at(1, 3, 1), at(2, 5, 1), at(3, 4, 4)],
      ['n1', 'n2'],
    ],
    'include one that was whole only before that': [
      [at(1, 3, 1), at(2, 2, 2)],
      ['n1', 'n2'],
    ],
    'include one that was once short itself': [
      [at(1, 3, 1), at(2, 3, 1), at(2, 4, 4)],
      ['n1', 'n2'],
    ],
  };
  for (const [name, [facts, nodes]] of Object.entries(rows))
    it(name, () => {
      const alignments = new Alignments();
      for (const fact of facts) alignments.add(fact);
      assert.deepEqual([...alignments.doubtfulNodes()], nodes);
    });
});

describe('a log that may have been compacted', () => {
  const whole = factOf(5, [1, 1, 2, 2, 2], { node: nodeId(2) });
  const loses = (before: Partial<Fact>, after = before): Fact[] => [
    factOf(9, [1, 2, 3], before),
    factOf(9, [1, 2], after),
  ];
  const torn = { terms: Terms.of([1, 2], 1), end: 3, committed: 9 };
  const rows: Record<string, readonly [facts: Fact[], ...kinds: string[]]> = {
    "loses a follower's current term": [loses({}), 'durable-log'],
    "loses a leader's current term": [loses({ role: 'leader' }), 'leader-append-only'],
    'loses that term in an unknown role': [loses({ role: undefined })],
    'loses that term as its role changes': [loses({ role: 'leader' }, {})],
    'loses that term in a restart': [loses({}, { life: 1 })],
    'loses a term that was not known to be current': [loses({ term: undefined }, {})],
    'loses an earlier term': [loses({ term: 4 })],
    'has an end that two samples disagree on': [loses({}, { log: torn })],
    'is missing from a sample': [loses({}, { log: undefined })],
    'keeps an entry of its current term': [[factOf(9, [3, 3]), factOf(9, [3])]],
    'is the end of what was committed': [[factOf(5, [1, 2, 2, 2])]],
    'starts right after what was committed': [[factOf(5, [3])]],
    'stops one entry before the commit index': [[factOf(5, [1, 1, 2, 2])], 'monotonic-commit'],
    'has too old a term to follow the commit index': [[factOf(3, [1])], 'monotonic-commit'],
    'has a commit index that no whole log reaches': [[factOf(6, [1, 1])]],
  };
  for (const [name, [facts, ...kinds]] of Object.entries(rows))
    it(`breaks ${kinds[0] ?? 'nothing'} if it ${name}`, () => {
      const check = new ShortLogCheck(() => [{ terms: whole.log!.terms, fact: whole }]);
      for (const fact of facts) check.add(fact);
      assert.deepEqual(
        check.findings().map(({ kind }) => kind),
        kinds,
      );
    });
});
