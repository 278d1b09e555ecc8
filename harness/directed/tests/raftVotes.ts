/**
 * Tests of Raft's rules for elections (Ongaro, §3.4 and §3.6.1). A node that is paused for longer than its election timeout
 * campaigns as soon as it resumes, which lets a test choose the candidates and their term.
 */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, Step } from '../directedTest.ts';
import {
  depose,
  heal,
  isolate,
  raftTest,
  read,
  rejoin,
  separate,
  settle,
  stranded,
  write,
} from './raftSteps.ts';
import { slow } from './singleCopy.ts';

const everyNode = [1, 2, 3, 4, 5] as const;
/** With either of nodes 2 and 3, they are a majority of three or five nodes. */
const voters = [1, 4] as const;

/** Isolates and pauses each node under its number, until all election timers have expired. */
const expireTimers: readonly Step[] = [
  ...everyNode.map((node) => isolate([node], `${node}`)),
  // A heartbeat that is handled after the pause would restart a timer.
  { wait: 30 },
  ...everyNode.map((node): Step => ({ start: 'pause', nodes: [node], as: `${node}` })),
  { wait: 'timeout' },
];
const resume = (node: number): Step => ({ stop: 'pause', as: `${node}` });
const connect = (...nodes: readonly number[]): readonly Step[] => nodes.map((node) => rejoin(`${node}`));
/** Long enough for an election whose messages are not delayed, and shorter than most timeouts. */
const vote: Step = { wait: 120 };

/** If both nodes lead in one term, followers take the second write for the first, so both are acknowledged. */
const writeAtBoth = (key: string, one: number, other: number): readonly Step[] => [
  { ask: 'write', key, value: 2, at: one, expect: 'anything' },
  { ask: 'write', key, value: 3, at: other, expect: 'anything', needsSuccess: true },
  // A program that only applies its entries late has tests of its own.
  { wait: 150 },
  { ask: 'read', key, at: one, expect: 'anything', needsSuccess: true },
];

/** The followers campaign in the same term. The delay keeps each from hearing of another before it has started. */
const campaignAtOnce = (key: string, cuts: readonly Step[]): readonly Step[] => [
  ...settle(key),
  ...expireTimers,
  ...cuts,
  slow(20),
  ...connect(...everyNode),
  { stop: 'pause' },
  { wait: 200 },
  { stop: 'slow' },
  ...writeAtBoth(key, 2, 3),
];

/** Nodes 2 and 3 each need node 1 for a majority. Nodes 4 and 5 reach one candidate each, so that they cannot win themselves. */
const twoCamps: readonly Step[] = [
  ...separate(2, 3),
  ...[1, 3, 5].flatMap((node) => separate(4, node)),
  ...[1, 2].flatMap((node) => separate(5, node)),
];

/** Under pre-vote, a node that knows a leader supports no candidate. A restart makes the paused voters forget theirs. */
const restartPausedVoters: readonly Step[] = [
  { start: 'kill', nodes: voters },
  ...voters.map(resume),
  { stop: 'kill' },
];

const restartVoters: readonly Step[] = [{ start: 'kill', nodes: voters }, { stop: 'kill' }];

/**
 * Under pre-vote, the voters' support reaches the node while it is paused again. When it resumes, it campaigns in the next term
 * without having heard what happened meanwhile.
 */
const supportInPause = (node: number): readonly Step[] => [
  { start: 'partition', from: voters, to: [node], mode: 'hold', as: 'support' },
  ...connect(node),
  resume(node),
  { wait: 30 },
  { start: 'pause', nodes: [node], as: `${node}` },
  rejoin('support'),
  { wait: 30 },
  { start: 'partition', nodes: [node], mode: 'drop', as: `${node}` },
];

/**
 * Node 2 is cut off after `count` messages. If the last was the deciding vote, it leads but has sent no entry, and node 3's log
 * is still up to date when it asks the restarted voters in the same term.
 */
const askAgainAfterRestart = (key: string, count: number, before: readonly Step[] = []): readonly Step[] => [
  ...settle(key),
  ...expireTimers,
  ...restartPausedVoters,
  ...connect(...voters),
  ...before,
  ...connect(2),
  { hold: { node: 2, after: { direction: 'received', count } } },
  resume(2),
  vote,
  isolate([2], '2'),
  { hold: null },
  ...restartVoters,
  ...connect(3),
  resume(3),
  vote,
  ...separate(2, 3),
  ...connect(2),
  ...writeAtBoth(key, 3, 2),
  { stop: 'pause' },
];

/** Node 2 campaigns and node 1 votes for it, but the vote is held as `votes`. No later request of node 2 arrives. */
const holdVotes = (key: string): readonly Step[] => [
  ...settle(key),
  ...expireTimers,
  { start: 'partition', from: voters, to: [2], mode: 'hold', as: 'votes' },
  ...connect(1, 2),
  resume(2),
  resume(1),
  vote,
  { start: 'partition', from: [2], to: 'all', mode: 'drop', as: 'requests' },
];

/** Node 2 gets the vote several terms later, when the others have committed an entry that it lacks. */
const deliverVotesLate = (key: string): readonly Step[] => [
  ...holdVotes(key),
  ...connect(3, 4, 5),
  { stop: 'pause' },
  { wait: 'timeout' },
  write(key, 2, 'any'),
  rejoin('votes'),
  vote,
  heal,
  read(key),
];

/**
 * For a program that stops waiting for a vote before its next election. Node 2 resumes to find both the vote and an expired
 * timer, and the others elect a leader in the term that it then enters.
 */
const deliverVotesInPause = (key: string): readonly Step[] => [
  ...holdVotes(key),
  { start: 'pause', nodes: [1, 2] },
  // A loop that polls the election timer is due before the vote arrives.
  { wait: 150 },
  rejoin('votes'),
  { wait: 'timeout' },
  isolate([2], '2'),
  ...connect(3, 4, 5),
  { stop: 'pause' },
  { wait: 200 },
  ...separate(1, 2),
  rejoin('requests'),
  ...connect(2),
  ...writeAtBoth(key, 1, 2),
];

/**
 * Under pre-vote, a candidate enters another term only with new support. Node 2, a candidate itself, gives node 3 that but
 * no vote. Node 1's vote arrives after those two responses, and the others then elect a leader in the same term.
 */
const deliverVotesAfterPreVote = (key: string): readonly Step[] => [
  ...settle(key),
  ...expireTimers,
  ...restartPausedVoters,
  ...connect(...voters),
  ...supportInPause(2),
  ...supportInPause(3),
  { wait: 'timeout' },
  resume(2),
  { wait: 30 },
  { start: 'partition', from: voters, to: [3], mode: 'hold', as: 'votes' },
  { start: 'partition', from: [2], to: voters, mode: 'drop', as: 'rival' },
  ...connect(2, 3),
  { hold: { node: 3, after: { direction: 'received', count: 2 } } },
  resume(3),
  vote,
  { start: 'partition', from: [3], to: 'all', mode: 'drop', as: 'requests' },
  { hold: null },
  rejoin('votes'),
  { wait: 30 },
  isolate([3], '3'),
  rejoin('requests'),
  rejoin('rival'),
  { stop: 'pause' },
  ...connect(5),
  write(key, 4, 'any'),
  { renumber: 'leader' },
  ...separate(1, 3),
  ...connect(3),
  ...writeAtBoth(key, 1, 3),
  heal,
];

/** The leader keeps the voters' timers from expiring, so the node that cannot reach it is the only candidate. */
const campaignBehindLeader = (node: number, as: string): readonly Step[] => [
  ...separate(1, node),
  rejoin(as),
  // The others have applied the entry that it lacks, so only a read during its own term shows the loss.
  ...[1, 2, 3, 4].flatMap((attempt): readonly Step[] => [
    { wait: 'timeout', share: 1 / 4 },
    { ask: 'write', key: 'trial', value: attempt, at: node, expect: 'anything' },
    { ask: 'read', at: node, expect: 'anything', needsSuccess: true },
  ]),
  heal,
  read('x'),
];

export const raftVoteTests: readonly DirectedTest[] = [
  {
    ...raftTest,
    name: 'two-candidates',
    mistake: message('mistake-two-candidates'),
    invariants: ['election-safety', 'one-vote-per-term'],
    steps: [...depose(), ...campaignAtOnce('a', twoCamps), ...campaignAtOnce('b', []), heal, read('x')],
  },
  {
    ...raftTest,
    name: 'vote-forgotten',
    mistake: message('mistake-vote-forgotten'),
    invariants: ['election-safety', 'one-vote-per-term'],
    // A pre-vote, or a second voter, takes one more message.
    steps: [
      ...depose(),
      ...askAgainAfterRestart('a', 1),
      ...askAgainAfterRestart('b', 2),
      ...askAgainAfterRestart('c', 2, supportInPause(3)),
      heal,
      read('x'),
    ],
  },
  {
    ...raftTest,
    name: 'two-candidates-no-leader',
    mistake: message('mistake-two-candidates-no-leader'),
    invariants: ['election-safety', 'one-vote-per-term'],
    steps: [
      ...depose(),
      ...campaignAtOnce('a', [...restartPausedVoters, ...separate(2, 3)]),
      heal,
      read('x'),
    ],
  },
  {
    ...raftTest,
    name: 'late-votes',
    mistake: message('mistake-late-votes'),
    invariants: ['election-safety', 'elected-by-majority', 'leader-completeness'],
    steps: [...depose(), ...deliverVotesInPause('a'), ...deliverVotesLate('b'), read('x')],
  },
  {
    ...raftTest,
    name: 'late-votes-no-leader',
    mistake: message('mistake-late-votes-no-leader'),
    invariants: ['election-safety', 'elected-by-majority', 'leader-completeness'],
    // Twice, because the order in which the candidate's threads run is left to chance.
    steps: [...depose(), ...deliverVotesAfterPreVote('a'), ...deliverVotesAfterPreVote('b'), read('x')],
  },
  {
    ...raftTest,
    name: 'shorter-log-campaigns',
    mistake: message('mistake-shorter-log-campaigns'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    owns: 'lost-write',
    invariants: ['leader-completeness', 'state-machine-safety'],
    steps: [
      ...depose(),
      ...settle('a'),
      isolate([3], 'behind'),
      write('x', 3, 1),
      ...campaignBehindLeader(3, 'behind'),
    ],
  },
  {
    ...raftTest,
    name: 'older-log-campaigns',
    mistake: message('mistake-older-log-campaigns'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    owns: 'lost-write',
    invariants: ['leader-completeness', 'state-machine-safety'],
    steps: [...depose(stranded(1, 'lost', 3)), ...campaignBehindLeader(2, 'deposed')],
  },
];
