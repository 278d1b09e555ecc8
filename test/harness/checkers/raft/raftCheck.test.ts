/** Each check has samples that must fail it, and a twin from a correct program that must not. */
import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../../harness/base/ids.ts';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { NodeState, RaftState } from '../../../../harness/contract/trace.ts';
import { campaignOf } from '../../../../harness/engine/sim/campaign.ts';
import { simulatePlan } from '../../../../harness/engine/sim/trials/trial.ts';
import { planTrial } from '../../../../harness/engine/sim/trials/trialPlan.ts';
import { invariantNames } from '../../../../harness/checkers/raft/finding.ts';
import { RaftCheck, type RaftVerdict } from '../../../../harness/checkers/raft/raftCheck.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';
import { Trace } from '../../../../harness/runtime/sim/trace.ts';
import { invariants } from '../../../../nodes/raft/invariants.ts';

/** A node's number and state, or its restart. */
type Step = readonly [node: number, state: JsonObject | 'restart'];

const as =
  (role: string) =>
  (node: number, term: number, more: JsonObject = {}): Step => [node, { role, term, ...more }];
const [leader, candidate, follower] = [as('leader'), as('candidate'), as('follower')];
/** Long enough for a node to have stored it. */
const held = (step: Step): Step[] => Array.from({ length: 12 }, () => step);
const logOf = (commit: number, ...log: number[]): JsonObject => ({ commit, log });
/** All nodes end with the same log, as after a run's recovery. */
const healed = (term: number, ...log: number[]): Step[] =>
  [1, 2, 3].map((node) => follower(node, term, logOf(log.length, ...log)));

function verdictOf(steps: readonly Step[], isAtomic = true): RaftVerdict {
  const check = new RaftCheck();
  const lives = new Map<number, number>();
  for (const [at, [node, state]] of steps.entries()) {
    const life = lives.get(node) ?? 0;
    const times = { askedNs: at * 100e6, timeNs: at * 100e6 };
    if (state === 'restart') lives.set(node, life + 1);
    else check.add({ node: nodeId(node), life, isAtomic, ...times, ...readRaft(state) });
  }
  return check.verdict();
}

const twoCandidates = [candidate(1, 2, { votedFor: 'a' }), candidate(2, 2, { votedFor: 'b' })];
const voteThenOther = [follower(3, 2, { votedFor: 'a' }), follower(3, 2, { votedFor: 'b' })];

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
    'the commit index of n1 went back from 3 to 2',
    [
      [1, { commit: 3 }],
      [1, { commit: 2 }],
    ],
    [
      [1, { commit: 3 }],
      [1, 'restart'],
      [1, { commit: 0 }],
    ],
  ],
  [
    'monotonic-commit',
    'n1 has commit index 3, but its log ends at index 1',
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

  it('lists only the invariants that the fields allow', () => {
    assert.deepEqual(verdictOf([leader(1, 1, { log: [1] })]).invariants, ['election-safety']);
    assert.deepEqual(verdictOf([[1, { term: 1 }]]).invariants, []);
  });
});

describe('the check, on the states of the simulated reference model', () => {
  interface Sample extends NodeState {
    readonly life: number;
    readonly raft: RaftState;
  }

  function samplesOf(seed: number): readonly Sample[] {
    const plan = planTrial(campaignOf({ model: 'raft', set: [], timeLimit: 4 }), seed);
    const lives: Sample[] = [];
    // The trace does not say when a node restarted, but its core is created again.
    const incarnations = new Map<string, number>();
    const create: typeof plan.model.create = (init) => {
      incarnations.set(init.self, init.incarnation ?? 0);
      return plan.model.create(init);
    };
    const described = new Trace(plan.model.describe);
    const record = described.state.bind(described);
    described.state = (node, status) => {
      record(node, status);
      const last = described.recorded().states.findLast((state) => state.node === node);
      if (last?.raft !== undefined && lives.findLast((one) => one.node === node)?.state !== last.state)
        lives.push({ ...last, raft: last.raft, life: incarnations.get(node) ?? 0 });
    };
    simulatePlan({ ...plan, model: { ...plan.model, create } }, described);
    return lives;
  }

  function checked(samples: readonly Sample[], isAtomic: boolean): RaftVerdict {
    const check = new RaftCheck();
    for (const { node, life, timeNs, raft } of samples)
      check.add({ node: node as NodeId, life, askedNs: timeNs, timeNs, raft, isAtomic });
    return check.verdict();
  }

  it('finds nothing in any subsequence', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 7; seed++) {
      const samples = samplesOf(seed);
      const prng = createPrng(seed);
      for (const share of [1, 0.7, 0.3, 0.1, 0.03, 0.01])
        for (let round = 0; round < 10; round++) {
          const until = round < 5 ? Infinity : prng.int(0, samples.length);
          const some = samples.filter((_, at) => at < until && prng.chance(share));
          const { failure, invariants: names } = checked(some, round % 2 === 0);
          assert.equal(failure, null, `seed ${seed}, share ${share}, round ${round}`);
          for (const name of names) seen.add(name);
        }
    }
    assert.deepEqual(seen, new Set(invariantNames));
  });
});
