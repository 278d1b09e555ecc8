/** Each check has samples that must fail it, and a twin from a correct program that must not. */
import assert from 'node:assert/strict';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { invariantNames } from '../../../../harness/checkers/raft/finding.ts';
import { RaftCheck } from '../../../../harness/checkers/raft/raftCheck.ts';
import { invariants } from '../../../../nodes/raft/invariants.ts';
import { candidate, follower, healed, held, leader, logOf, verdictOf, type Step } from './steps.ts';

const twoCandidates = [candidate(1, 2, { votedFor: 'a' }), candidate(2, 2, { votedFor: 'b' })];
const voteThenOther = [follower(3, 2, { votedFor: 'a' }), follower(3, 2, { votedFor: 'b' })];
const [behind, ahead] = [leader(1, 2, logOf(2, 1, 2)), follower(2, 2, logOf(2, 1, 2, 2))];

/** The invariant, the explanation, the samples that break it, and similar ones that do not. */
const cases: readonly (readonly [string, string, readonly Step[], ...(readonly Step[])[]])[] = [
  [
    'election-safety',
    'n1 and n2 are both leaders in term 2',
    [leader(1, 2), leader(2, 2)],
    [leader(1, 1), leader(2, 2), leader(1, 1)],
    // It has adopted the term, and steps down once that is stored.
    [leader(2, 2), leader(1, 1), leader(1, 2), follower(1, 2)],
  ],
  [
    'one-vote-per-term',
    'n3 voted for n1 in term 2, and then voted for n2',
    [...twoCandidates, ...voteThenOther, candidate(2, 2, { votedFor: 'b' })],
    // It sets its vote to the leader, whom the samples may miss.
    [...twoCandidates, ...voteThenOther, leader(2, 2, { votedFor: 'b' })],
    [...twoCandidates, ...voteThenOther],
    // 0 means nobody.
    [...twoCandidates, follower(3, 2, { votedFor: 0 }), follower(3, 2, { votedFor: 'b' }), ...twoCandidates],
    // The first vote was never stored, and so never sent.
    [
      ...twoCandidates,
      follower(3, 2, { votedFor: 'a' }),
      [3, 'restart'],
      follower(3, 2, { votedFor: 'b' }),
      ...twoCandidates,
    ],
  ],
  [
    'one-vote-per-term',
    'n3 voted for n1 in term 2, and then voted for n2',
    [
      ...twoCandidates,
      ...held(follower(3, 2, { votedFor: 'a' })),
      [3, 'restart'],
      follower(3, 2, { votedFor: 'b' }),
      ...twoCandidates,
    ],
    [...twoCandidates, leader(1, 2, { votedFor: null }), follower(2, 2, { votedFor: -1 })],
  ],
  [
    'one-vote-per-term',
    'n1 voted for itself in term 2, and forgot it across a restart',
    [...held(leader(1, 2, { votedFor: 1 })), [1, 'restart'], follower(1, 2, { votedFor: null })],
    [...held(leader(1, 2, { votedFor: 1 })), [1, 'restart'], follower(1, 3, { votedFor: null })],
  ],
  [
    'one-vote-per-term',
    'n1 went back from term 2 to 0 across a restart',
    [...held(leader(1, 2)), [1, 'restart'], follower(1, 0)],
    [...held(leader(1, 1)), follower(1, 2, { votedFor: 2 }), [1, 'restart'], follower(1, 1)],
  ],
  [
    'monotonic-commit',
    'n1 has committed entry 3, but its log ends at index 1',
    [follower(1, 2, logOf(3, 1)), ...healed(2, 1, 1, 1)],
    // A snapshot that was not declared, one that was, and a commit index that counts a placeholder.
    [follower(1, 2, logOf(3, 1)), follower(1, 2, logOf(3, 1, 1, 1)), follower(1, 2, logOf(5, 1, 1, 1))],
    [follower(1, 2, { ...logOf(3, 1), logFrom: 3 }), follower(1, 2, { ...logOf(3), logFrom: 4 })],
    [follower(1, 1, logOf(2, 0, 1)), follower(1, 1, logOf(2, 0, 1, 1))],
  ],
  [
    'leader-append-only',
    'n1, leader of term 2, overwrote or deleted its log entry at index 2',
    [leader(1, 2, logOf(1, 1, 2)), leader(1, 2, logOf(1, 1)), ...healed(3, 1, 3)],
    [leader(1, 2, logOf(1, 1, 2)), leader(1, 4, logOf(1, 1)), ...healed(4, 1, 4)],
  ],
  [
    'log-matching',
    'n1 and n2 both have an entry of term 3 at index 2, but differ before it',
    [follower(1, 3, logOf(0, 1, 3)), follower(2, 3, logOf(0, 2, 3)), ...healed(4, 4)],
    [follower(1, 3, logOf(0, 1, 1)), follower(2, 3, logOf(0, 2, 3)), ...healed(4, 4)],
  ],
  [
    'log-matching',
    'n2 has an entry of term 2 at index 3 that no leader made: the log of n1, which leads that term, still ends at index 2',
    [ahead, ...held(behind)],
    // The leader was sampled first.
    [...held(behind), ahead],
    // It sends an entry before it stores and shows it, and may crash in between.
    [...held(behind), ahead, behind, behind, ...held(leader(1, 2, logOf(2, 1, 2, 2)))],
    [...held(behind), ahead, behind, [1, 'restart'], ...held(follower(1, 2, logOf(0, 1, 2)))],
    // The entry is from an earlier leader, or a later one.
    [follower(2, 2, logOf(1, 1, 1, 1)), ...held(leader(1, 2, logOf(1, 1, 2)))],
    [follower(2, 3, logOf(2, 1, 2, 3)), ...held(behind)],
    // The leader has it in a snapshot, and may not say so.
    [ahead, ...held(leader(1, 2, { logFrom: 4, ...logOf(3) }))],
    [ahead, ...held(leader(1, 2, logOf(3, 2)))],
  ],
  [
    'leader-completeness',
    'n2 is the leader in term 3 but lacks entry 2 (from term 2), which n1 considered committed in term 2',
    [leader(1, 2, logOf(2, 1, 2)), leader(2, 3, logOf(0, 1)), ...healed(4, 1, 2)],
    [leader(1, 3, logOf(2, 1, 3)), leader(2, 2, logOf(0, 1)), ...healed(4, 1, 3)],
    // The commit index counts from 0.
    [leader(1, 2, logOf(0, 1, 2)), leader(2, 3, logOf(-1, 1)), ...healed(4, 1, 3)],
  ],
  [
    'state-machine-safety',
    'n1 committed an entry of term 1 at index 2, but n2 then committed one of term 2 there',
    [follower(1, 1, logOf(2, 1, 1)), follower(2, 2, logOf(2, 1, 2)), ...healed(3, 1, 2)],
    [follower(1, 1, logOf(1, 1, 1)), follower(2, 2, logOf(2, 1, 2)), ...healed(3, 1, 2)],
  ],
  [
    'durable-log',
    'n1 had committed entry 2 before a restart, and lacked it afterwards',
    [
      ...held(follower(1, 2, logOf(2, 1, 1))),
      [1, 'restart'],
      follower(1, 2, logOf(0, 1)),
      ...healed(2, 1, 1),
    ],
    [
      ...held(follower(1, 2, logOf(1, 1, 1))),
      [1, 'restart'],
      follower(1, 2, logOf(0, 1)),
      ...healed(2, 1, 2),
    ],
    [follower(1, 2, logOf(2, 1, 1)), [1, 'restart'], follower(1, 2, logOf(0, 1)), ...healed(2, 1, 1)],
  ],
  [
    'durable-log',
    'n1 lost entry 2 while in term 1, so no later leader had overwritten it',
    [follower(1, 1, logOf(1, 1, 1)), follower(1, 1, logOf(1, 1)), ...healed(1, 1, 1)],
    [follower(1, 1, logOf(1, 1, 1)), follower(1, 2, logOf(1, 1)), ...healed(2, 1, 2)],
  ],
];

describe('the check of sampled Raft states', () => {
  it('has a case for each invariant of the reference model, under its name', () => {
    const names = invariants.map(({ name }) => name);
    assert.deepEqual(invariantNames, names);
    assert.deepEqual(new Set(cases.map(([name]) => name)), new Set(names));
  });

  for (const [kind, explanation, wrong, ...twins] of cases)
    it(`finds that ${explanation}, and nothing in its twins`, () => {
      const { failure } = verdictOf(wrong);
      assert.deepEqual([failure?.kind, failure?.explanation], [kind, explanation]);
      for (const [at, twin] of twins.entries()) assert.equal(verdictOf(twin).failure, null, `twin ${at}`);
    });

  it('believes a sample that may be torn only if the next one agrees', () => {
    const [before, end] = [[...held(leader(2, 2)), ...held(candidate(1, 1))], held(follower(1, 2))];
    assert.equal(verdictOf([...before, leader(1, 2), ...end], false).failure, null);
    assert.equal(verdictOf([...before, ...held(leader(1, 2))], false).failure?.kind, 'election-safety');
    const short = [
      follower(1, 2, logOf(2, 1)),
      follower(1, 2, logOf(3, 1, 1)),
      follower(1, 2, logOf(4, 1, 1, 1)),
    ];
    assert.equal(verdictOf([...short, ...held(follower(1, 2, logOf(4, 1, 1, 1, 1)))], false).failure, null);
  });

  it('lets a leader whose log may lag show fewer entries than a follower', () => {
    assert.equal(verdictOf([...held(ahead), ...held(behind)], false).failure, null);
  });

  it('convicts a log that may lag only once it has an entry of the current term', () => {
    const committed = held(leader(1, 2, logOf(2, 1, 2)));
    const numbered = ([node, state]: Step): Step => [
      node,
      state === 'restart' ? state : { ...state, logFrom: 1 },
    ];
    const kindsOf = (...steps: Step[]) =>
      [false, true].map(
        (isAtomic) => verdictOf([...committed, ...steps].map(numbered), isAtomic).failure?.kind,
      );
    const [safety, completeness] = ['state-machine-safety', 'leader-completeness'];
    assert.deepEqual(kindsOf(...held(follower(2, 3, logOf(2, 1, 1)))), [undefined, safety]);
    assert.deepEqual(kindsOf(...held(follower(2, 3, logOf(2, 1, 1, 3)))), [safety, safety]);
    assert.deepEqual(kindsOf(...held(leader(2, 3, logOf(0, 1)))), [undefined, completeness]);
    assert.deepEqual(kindsOf(...held(leader(2, 3, logOf(0, 1, 3)))), [completeness, completeness]);
    assert.deepEqual(kindsOf(...held(follower(2, 2, logOf(3, 1)))), [undefined, 'monotonic-commit']);
    assert.deepEqual(kindsOf([1, 'restart'], ...held(follower(1, 2, logOf(0)))), [undefined, 'durable-log']);
  });

  it('finds in samples that may be torn what one field proves', () => {
    const kindOf = (...steps: Step[][]) => verdictOf(steps.flat(), false).failure?.kind;
    assert.equal(kindOf([14, 22, 15].map((term) => follower(1, term))), 'one-vote-per-term');
    const [long, short] = [logOf(0, 1, 1), logOf(0, 1)].map((log) =>
      held(follower(1, 1, { logFrom: 1, ...log })),
    );
    assert.equal(kindOf(long!, short!), 'durable-log');
    const snapshot = held(follower(1, 4, { logFrom: 7, ...logOf(6, 4) }));
    assert.equal(kindOf(snapshot, held(follower(1, 6, { logFrom: 4, ...logOf(6) }))), 'monotonic-commit');
  });

  it('lists only the invariants that the fields allow', () => {
    assert.deepEqual(verdictOf([leader(1, 1, { log: [1] })]).invariants, ['election-safety']);
    assert.deepEqual(verdictOf([[1, { term: 1 }]]).invariants, []);
  });
});

describe('the limits of what samples prove', () => {
  /** The follower's log has this length, and is the leader's without its first entry. */
  const conflict = (length: number, commit: number): Step[] => {
    const rest = Array.from({ length: length - 1 }, () => 2);
    return [leader(1, 2, logOf(commit, 1, 1, ...rest)), follower(2, 2, logOf(commit, 1, ...rest))];
  };
  const restart = (node: number): Step => [node, 'restart'];
  const votes = (votedFor: string | number | null): JsonObject => ({ votedFor });
  const after = (logFrom: number, commit: number, ...log: number[]): JsonObject => ({ logFrom, commit, log });
  const commits = (...indexes: number[]): Step[] => indexes.map((commit) => [1, { commit }]);
  const forgets = [...held(leader(1, 2, votes(1))), restart(1), follower(1, 2, votes(null))];
  const votesTwice = [...twoCandidates, ...voteThenOther, ...twoCandidates];
  const truncates = [leader(1, 2, logOf(1, 1, 2, 2, 2, 2)), leader(1, 2, logOf(1, 1, 2, 2))];
  const shrinks = [leader(1, 1, logOf(2, 1, 1, 1)), leader(1, 1, logOf(2, 1, 1))];
  const differ = [follower(1, 3, logOf(0, 1, 3)), follower(2, 3, logOf(0, 2, 3))];
  /** Logs of a later term that match their commit indexes, and contradict nothing. */
  const later = [1, 2, 3].map((node) => follower(node, 9, after(20, 20, 9)));

  /** The samples, and a part of the explanation if they prove a violation. */
  const table: Record<string, readonly [steps: readonly Step[], explanation?: string]> = {
    'a commit index that rises and falls': [commits(1, 3, 3, 2)],
    'a committed entry that is replaced after the commit index fell': [
      [
        follower(1, 1, logOf(2, 1, 1)),
        follower(1, 2, logOf(0, 1, 1)),
        follower(1, 2, logOf(0, 1, 2)),
        ...later,
      ],
      'committed an entry of term 1 at index 2',
    ],
    'a vote for the leader, which later asks for pre-votes': [
      [...twoCandidates, leader(2, 2, votes('b')), ...voteThenOther, twoCandidates[1]!],
    ],
    'a lost vote for node 0': [
      [candidate(1, 2, votes(0)), ...held(leader(1, 2, votes(0))), restart(1), follower(1, 2, votes(null))],
      'forgot it',
    ],
    'a vote that is lost and shown as 0': [[...forgets.slice(0, -1), follower(1, 2, votes(0))], 'forgot it'],
    'a term that falls': [[follower(1, 2), follower(1, 1)], 'from term 2 to 1$'],
    'a sample without a term': [[follower(1, 2), [1, { commit: 1 }], follower(1, 2)]],
    'a lost term with a vote': [
      [...held(follower(1, 2, votes('b'))), restart(1), follower(1, 1)],
      'from term 2 to 1',
    ],
    'a lost term without a vote': [[...held(follower(1, 2, votes(null))), restart(1), follower(1, 1)]],
    'a lost term with a vote for 0': [[...held(follower(1, 2, votes(0))), restart(1), follower(1, 1)]],
    'a leader that keeps its vote': [[...forgets.slice(0, -1), follower(1, 2, votes(1))]],
    'a leader that showed no vote': [[...held(leader(1, 2, votes(null))), ...forgets.slice(-2)]],
    'a follower that loses what may be a note of its leader': [
      [...held(follower(1, 2, votes(2))), ...forgets.slice(-2)],
    ],
    'a lost vote, if votes are cleared within a term': [
      [...forgets, follower(2, 2, votes(1)), ...held(follower(2, 2, votes(null)))],
    ],
    'a lost vote, if votes are cleared with each term': [
      [...forgets, follower(2, 2, votes(1)), ...held(follower(2, 3, votes(null)))],
      'forgot it',
    ],
    'a second vote for the loser': [
      [...twoCandidates, leader(1, 2, votes('a')), ...voteThenOther],
      'then voted for n2',
    ],
    'a second vote after one for a leader never seen as a candidate': [
      [leader(1, 2, votes('a')), candidate(2, 2, votes('b')), ...voteThenOther],
      'then voted for n2',
    ],
    'a second vote long after the first': [
      [...held(voteThenOther[0]!), ...held(voteThenOther[0]!), ...votesTwice],
      'then voted for n2',
    ],
    'a vote followed by candidacy in the same term': [
      [
        candidate(2, 1, votes('b')),
        candidate(1, 2, votes('a')),
        follower(2, 2, votes('a')),
        candidate(2, 2, votes('b')),
      ],
      'n2 voted for n1 in term 2, and then voted for n2',
    ],
    'a candidate that votes for its rival': [
      [...twoCandidates, candidate(1, 2, votes('b')), twoCandidates[1]!],
      'n1 voted for n1',
    ],
    'a vote left over from an earlier term': [
      [candidate(1, 1, votes('a')), candidate(2, 2, votes('b')), ...voteThenOther, twoCandidates[1]!],
    ],
    'a vote stored only for an earlier term': [
      [
        ...held(follower(3, 1, votes('a'))),
        voteThenOther[0]!,
        restart(3),
        voteThenOther[1]!,
        ...twoCandidates,
      ],
    ],
    'a vote that was not stored with its term': [
      [
        ...held(follower(3, 2, votes(null))),
        voteThenOther[0]!,
        restart(3),
        voteThenOther[1]!,
        ...twoCandidates,
      ],
    ],
    'votes for a name that two nodes use': [[...votesTwice, candidate(4, 3, votes('a'))]],
    'votes for a node with two names': [[...votesTwice, candidate(1, 3, votes('c'))]],
    'votes for a node that clears its own as leader': [
      [...votesTwice, leader(1, 3, votes(0))],
      'then voted for n2',
    ],
    'votes for a candidate seen before it voted': [
      [...votesTwice, candidate(1, 3, votes(null))],
      'then voted for n2',
    ],

    'a truncation that leaves a term where it started': [truncates, 'at index 4$'],
    'a truncation that may be a snapshot': [shrinks],
    'the same, if the log says where it starts': [
      [leader(1, 1, after(1, 2, 1, 1, 1)), leader(1, 1, after(1, 2, 1, 1))],
      'at index 3$',
    ],
    'the same, if the log holds a later commit in the end': [
      [...shrinks, leader(1, 1, logOf(3, 1, 1, 1))],
      'at index 3$',
    ],
    "the same, if its commit index lags only in the end, and its log starts like a leader's that does not": [
      [
        ...shrinks,
        follower(1, 2, logOf(3, 1, 1, 2)),
        follower(1, 2, logOf(3, 1, 1, 2, 2)),
        leader(2, 2, logOf(4, 1, 1, 2, 2)),
      ],
      'at index 3$',
    ],
    'a log that fits another after a snapshot, though it never shrank': [
      [leader(1, 2, logOf(4, 1, 1, 2, 2)), follower(2, 2, logOf(3, 1, 2, 2))],
    ],
    'the same, if the conflict lasts, and the log has ended at a later commit before all commits lag': [
      [...conflict(3, 2), ...conflict(3, 3), ...conflict(5, 4)],
      'but differ before it',
    ],
    'the same, if it has never ended at a later commit': [
      [...conflict(3, 2), ...conflict(4, 3), ...conflict(5, 4)],
    ],
    'the same, if it has ended at a later commit, but also before one': [
      [...conflict(3, 2), ...conflict(3, 3), ...conflict(3, 4), ...conflict(6, 5)],
    ],
    'a log that fits another after no snapshot': [
      [leader(1, 3, logOf(4, 1, 1, 3, 3)), follower(2, 3, logOf(3, 2, 2, 2))],
      'at index',
    ],
    'logs that are all compacted alike, by as many entries as the leader has yet to commit': [
      [
        ...[logOf(4, 1, 1, 1, 2), logOf(4, 1, 2), logOf(5, 1, 2, 2, 2)].flatMap((log) => [
          leader(1, 2, log),
          follower(2, 2, log),
          follower(3, 2, log),
        ]),
        leader(1, 2, logOf(7, 1, 2, 2, 2, 2, 2)),
        follower(2, 2, logOf(6, 1, 2, 2, 2, 2, 2)),
        follower(3, 2, logOf(6, 1, 2, 2, 2, 2, 2)),
      ],
    ],
    'an incomplete leader that commits nothing, if a term starts where it did': [
      [follower(2, 2, logOf(2, 1, 2)), leader(1, 2, logOf(3, 1, 2, 2)), leader(2, 3, logOf(2, 1, 2, 3, 3))],
      'lacks entry 3',
    ],
    'a leader that commits nothing, if compaction has moved its terms': [
      [...healed(2, 1, 1, 2), leader(1, 2, logOf(4, 1, 1, 2, 2)), leader(2, 3, logOf(3, 1, 2, 2, 3, 3))],
    ],
    'an incomplete leader that commits nothing, if snapshots are reported': [
      [...healed(1, 1), leader(1, 2, after(5, 7, 2, 2, 2)), leader(2, 3, after(4, 4, 1, 2, 3, 3, 3))],
      'lacks entry 7',
    ],
    'a truncation, if another log ends short': [[...truncates, follower(3, 2, logOf(20, 2))]],
    'logs of which only the first entries are shown': [
      [
        follower(1, 2, logOf(3, 1, 1, 2)),
        follower(2, 2, logOf(3, 1, 1, 2)),
        follower(2, 2, logOf(6, 1, 1, 2)),
      ],
    ],
    'a truncation, beside a node that committed nothing': [
      [...truncates, ...later, follower(4, 9, logOf(0))],
      'at index 4',
    ],
    'a truncation between two terms as leader': [
      [
        truncates[0]!,
        ...Array.from({ length: 5 }, () => [1, { role: 'leader', term: 4 }] as Step),
        leader(1, 4, logOf(1, 1)),
        ...later,
      ],
    ],
    'a truncation after stepping down': [[truncates[0]!, follower(1, 2, logOf(1, 1)), ...later]],
    'a truncation before winning': [[candidate(1, 2, logOf(1, 1, 1)), leader(1, 2, logOf(1, 1)), ...later]],
    'an overwritten entry': [
      [leader(1, 2, logOf(0, 1, 1)), leader(1, 2, logOf(0, 1, 2)), ...later],
      'at index 2',
    ],
    'the loss of the only entry after a snapshot': [
      [leader(1, 2, after(5, 0, 2)), leader(1, 2, after(5, 0)), ...later],
      'at index 5',
    ],
    'the loss of a snapshot and the entry after it': [
      [leader(1, 2, after(5, 0, 2)), leader(1, 2, after(1, 0)), ...later],
      'at index 5',
    ],
    'an empty log that does not say where it starts': [
      [leader(1, 2, after(5, 0, 2)), leader(1, 2, logOf(0)), ...later],
    ],
    'the loss of entries that were never shown': [
      [leader(1, 2, after(5, 0)), leader(1, 2, after(1, 0)), ...later],
    ],
    "a follower's compacted log without logFrom, whose commit index a restart has reset": [
      [
        leader(2, 2, after(1, 5, 1, 1, 1, 1, 2)),
        follower(1, 2, logOf(5, 2)),
        restart(1),
        ...held(follower(1, 2, logOf(0, 2))),
        ...later,
      ],
    ],
    'the same, if the node gave logFrom as leader': [
      [
        leader(1, 2, after(1, 5, 1, 1, 1, 1, 2)),
        follower(2, 2, logOf(5, 1, 1, 1, 1, 2)),
        ...held(leader(1, 2, after(5, 5, 2))),
        restart(1),
        ...held(follower(1, 2, logOf(0, 2))),
        ...later,
      ],
    ],
    'an acknowledged entry lost in a restart': [
      [...held(follower(1, 3, logOf(0, 1, 2, 3))), restart(1), follower(1, 3, logOf(0, 1, 2)), ...later],
      'lost entry 3 across a restart',
    ],
    'a restart after samples without a log': [[...held(follower(1, 2)), restart(1), ...later]],
    'one node with two logs that differ': [
      [differ[0]!, follower(1, 4, logOf(0, 2, 3)), ...later],
      'two logs of n1 both',
    ],
    'a term that starts at two indexes': [
      [
        follower(1, 3, logOf(0, 1, 3)),
        follower(1, 3, logOf(0, 1, 3, 3)),
        follower(3, 3, logOf(0, 1, 3)),
        follower(2, 3, logOf(0, 1, 1, 3)),
        ...later,
      ],
      'n1 and n2 both have an entry of term 3 at index 3',
    ],
    'a term that starts the log of only one node': [
      [follower(1, 3, logOf(0, 3, 3)), differ[1]!, ...later],
      'term 3 at index 2',
    ],
    'entries of a term that share no index': [
      [
        follower(1, 3, logOf(0, 1, 3)),
        follower(2, 3, logOf(0, 1, 1, 3)),
        follower(3, 3, logOf(0, 3)),
        ...later,
      ],
    ],
    'a term whose start is in a snapshot': [
      [follower(1, 3, logOf(0, 1, 3, 3)), follower(2, 3, after(3, 0, 3)), ...later],
    ],
    'a commit that its node forgot before another contradicted it': [
      [
        follower(1, 1, logOf(1, 1)),
        follower(1, 1, logOf(2, 1, 1)),
        restart(1),
        follower(1, 1, logOf(1, 1, 1)),
        follower(2, 2, logOf(2, 1, 2)),
        ...later,
      ],
      'at index 2, but n2',
    ],
    'a leader with another entry at a committed index': [
      [
        follower(1, 2, logOf(1, 1)),
        follower(1, 2, logOf(2, 1, 2)),
        follower(3, 2, logOf(1, 1)),
        leader(2, 3, logOf(0, 1, 1)),
        ...later,
      ],
      'lacks entry 2',
    ],
    'a leader that gets a committed entry too late': [
      [follower(1, 2, logOf(2, 1, 2)), leader(2, 3, logOf(0, 1)), leader(2, 3, logOf(0, 1, 2)), ...later],
      'lacks entry 2',
    ],
    'a leader whose last entry is the committed one': [
      [follower(1, 2, logOf(2, 1, 2, 2)), leader(2, 3, logOf(0, 1, 2)), ...later],
    ],
    'a leader with the committed entry in its snapshot': [
      [follower(1, 2, logOf(2, 1, 2)), leader(2, 3, after(3, 2)), ...later],
    ],
    'a leader that lacks a later commit of its own term': [
      [leader(1, 2, logOf(0)), leader(1, 2, logOf(1, 2)), ...later],
    ],
    'a leader that lacks a commit of an unknown term': [[leader(1, 2, logOf(0)), [2, logOf(1, 2)], ...later]],
  };
  for (const [name, [steps, explanation]] of Object.entries(table))
    it(`${explanation === undefined ? 'accepts' : 'rejects'} ${name}`, () => {
      const { failure } = verdictOf(steps);
      if (explanation === undefined) assert.equal(failure, null);
      else assert.match(failure?.explanation ?? 'nothing found', new RegExp(explanation));
    });

  it('remarks on a torn commit index only if two samples are below two earlier ones', () => {
    assert.equal(verdictOf(commits(3, 3, 2, 3), false).commitWentBack, false);
    assert.equal(verdictOf(commits(3, 3, 2, 2), false).commitWentBack, true);
    assert.equal(verdictOf([...commits(3), restart(1), ...commits(0)]).commitWentBack, false);
  });

  it('reports the earliest violation, at the sample that completed it', () => {
    const committed = follower(1, 2, logOf(2, 1, 2));
    const incomplete = leader(2, 3, logOf(0, 1));
    const rest = [leader(3, 3), ...later];
    const placeOf = (steps: Step[]) => {
      const { kind, node, timeNs } = verdictOf([...steps, ...rest]).failure!;
      return [kind, node, timeNs];
    };
    assert.deepEqual(placeOf([committed, incomplete]), ['leader-completeness', 'n2', 100e6]);
    assert.deepEqual(placeOf([incomplete, committed]), ['leader-completeness', 'n1', 100e6]);
  });

  it('do not apply to exact samples', () => {
    const proofs: Record<string, readonly Step[]> = {
      'durable-log': [follower(1, 1, logOf(2, 1, 1)), restart(1), follower(1, 1, logOf(0))],
      'monotonic-commit': [follower(1, 1, logOf(5, 1))],
    };
    for (const [kind, steps] of Object.entries(proofs)) {
      assert.equal(verdictOf(steps).failure, null);
      const { failure, invariants, mayBeCompacted } = verdictOf(
        steps,
        true,
        new RaftCheck({ isExact: true }),
      );
      assert.deepEqual([failure?.kind, invariants.includes(kind), mayBeCompacted], [kind, true, false]);
    }
  });

  it('counts an invariant as checked once a sample could have broken it', () => {
    const checked = (...steps: Step[]) => verdictOf(steps).invariants;
    const onLogs = ['log-matching', 'state-machine-safety', 'monotonic-commit'];
    const roleless: Step = [1, { term: 1, votedFor: 1, ...logOf(1, 1) }];
    assert.deepEqual(checked(...held(roleless)), onLogs);
    // Its peers may have given the node its log again, along with the commit index.
    assert.deepEqual(checked(...held(roleless), restart(1), roleless), onLogs);
    assert.deepEqual(checked(...held(roleless), restart(1), [1, logOf(0, 1)]), [...onLogs, 'durable-log']);
    const following = held(follower(1, 1, { votedFor: 2, ...logOf(1, 1) }));
    assert.deepEqual(checked(...following), ['election-safety', ...onLogs, 'one-vote-per-term']);
    assert.deepEqual(checked(...following, restart(1), ...held(leader(1, 2, logOf(0, 1)))), invariantNames);
    assert.deepEqual(checked([1, logOf(5, 1)]), []);
  });
});
