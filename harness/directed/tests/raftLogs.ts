/** Tests of Raft's rules for replicating and committing entries (Ongaro, §3.5 and §3.6.2). */
import { message } from '../../contract/messages/index.ts';
import type { AnyOf, DirectedTest, Step } from '../directedTest.ts';
import { depose, heal, isolate, raftTest, read, rejoin, settle, stranded, write } from './raftSteps.ts';
import { slow } from './singleCopy.ts';

/** Longer than most programs wait for a response before they send again. */
const delayMs = 3000;
/** Includes a heartbeat, for programs that send entries only with one. */
const windowMs = 110;
const delayEntries: Step = { start: 'slow', from: [1], to: [2], delayMs };

/** With either of nodes 1 and 2, they are a majority of three or five nodes. */
const voters = [3, 4] as const;

/**
 * The paused and isolated node campaigns alone, since the voters have only just restarted. It is cut off again when it has
 * received `count` messages.
 */
const leadBriefly = (node: number, count: number): readonly Step[] => [
  { wait: 'timeout' },
  { stop: 'kill' },
  rejoin(`${node}`),
  { hold: { node, after: { direction: 'received', count } } },
  { stop: 'pause', as: `${node}` },
  { wait: 120 * count },
  isolate([node], `${node}`),
  { hold: null },
];

const suspend = (node: number): readonly Step[] => [
  isolate([node], `${node}`),
  { start: 'kill', nodes: voters },
  // A heartbeat that is handled after the pause would restart its timer.
  { wait: 30 },
  { start: 'pause', nodes: [node], as: `${node}` },
];

/** Three entries for each wave, which node 1 cannot replicate. Their clients give up early, to be free for the next wave. */
const backlog = (key: string, waves: number): readonly Step[] =>
  Array.from({ length: waves }, (_, wave): readonly Step[] => [
    ...stranded(1, `${key}${wave}`, 3).map((step) => ({ ...step, timeoutMs: 60 })),
    { wait: 'answers' },
  ]).flat();

/** Its writes overlap, so any of them may be the first entry of the backlog. */
const readFirstWave = (key: string, at: AnyOf): readonly Step[] =>
  [1, 2, 3].map((number) => ({ ...read(`${key}0-${number}`), at }));

const compareLeaders = (key: string): readonly Step[] => [
  ...readFirstWave(key, [1, ...voters]),
  // The next leader has never applied the backlog.
  isolate([1], '1'),
  rejoin('leader'),
  ...readFirstWave(key, 'others'),
];

/** If node 1 has applied entries that were then replaced, clients can see that only when it leads again. */
const readAtNodeOne = (key: string, waves: number): readonly Step[] => [
  isolate(voters, 'voters'),
  rejoin('1'),
  rejoin('away'),
  write(`${key}-last`, 1, [2, 1, 5]),
  // Only node 1 has the last entry, so it must lead.
  isolate([2, 5], 'leader'),
  rejoin('voters'),
  {
    ...read(key),
    at: [1, ...voters],
    // It answers nothing through its log until that has grown past the entries that it applied.
    otherwise: [
      ...backlog(`${key}-more`, waves),
      { ...read(key), at: [1, ...voters] },
      ...compareLeaders(key),
    ],
  },
  ...compareLeaders(key),
];

/**
 * Figure 8 for a leader that begins its term with an entry of its own. That entry waits behind a backlog of three entries for
 * each wave, so any batch up to that size arrives without it. `refusals` is how many messages the leader needs to find the
 * end of a voter's log.
 */
const commitFirstBatch = (key: string, waves: number, refusals: number): readonly Step[] => [
  ...settle(key),
  isolate([1], 'backlog'),
  isolate([5], 'away'),
  ...suspend(2),
  ...backlog(key, waves),
  // Node 2 wins a term, and its first entry reaches nobody.
  ...leadBriefly(2, 1),
  // Node 1 learns of that term, and steps down.
  rejoin('backlog'),
  { wait: 150, isPaced: true },
  ...suspend(1),
  // It receives a vote, the refusals, and the acknowledgement of one batch.
  ...leadBriefly(1, refusals + 2),
  // Node 2's log ends in a later term than that batch, so it can still be elected.
  rejoin('2'),
  write(key, 2, [2, ...voters]),
  ...readAtNodeOne(key, waves),
  heal,
];

export const raftLogTests: readonly DirectedTest[] = [
  {
    ...raftTest,
    name: 'old-leader-meets-follower',
    mistake: message('mistake-old-leader-meets-follower'),
    invariants: [
      'election-safety',
      'log-matching',
      'state-machine-safety',
      'monotonic-commit',
      'durable-log',
    ],
    steps: [
      ...depose(stranded(1, 'lost', 3)),
      // The new leader can neither depose the old one nor repair the follower's log.
      isolate([1], 'new'),
      rejoin('deposed'),
      { ask: 'read', at: 'others', expect: 'eventually' },
      heal,
      read('x'),
    ],
  },
  {
    ...raftTest,
    name: 'overtaken-entries',
    mistake: message('mistake-overtaken-entries'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    invariants: ['durable-log', 'monotonic-commit', 'leader-completeness'],
    steps: [
      // The leader needs node 2 for a majority.
      isolate([3, 4], 'away'),
      write('x', 1, 1),
      delayEntries,
      ...stranded(1, 'early', 1),
      { wait: windowMs },
      { stop: 'slow' },
      { wait: delayMs - 2 * windowMs },
      { ask: 'write', value: 2, at: 1, expect: 'anything' },
      // Only the delayed messages still arrive, so the leader cannot repair the log.
      delayEntries,
      { wait: 2 * windowMs + 30 },
      isolate([1, 5], 'leader'),
      rejoin('away'),
      { ask: 'read', at: 'others', expect: 'eventually' },
    ],
  },
  {
    ...raftTest,
    name: 'old-term-committed',
    mistake: message('mistake-old-term-committed'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    invariants: ['leader-completeness', 'state-machine-safety'],
    steps: [
      ...depose(),
      ...settle('a'),
      isolate([1], 'first'),
      ...stranded(1, 'first', 1),
      // No client writes, so the second leader's entry has the same index. The voters must get neither.
      { wait: 'timeout' },
      { renumber: 'leader' },
      isolate([1], 'second'),
      { ask: 'write', key: 'second', value: 2, at: 1, by: 3, isLeftOpen: true },
      // The first leader is elected again and replicates its entry. With five nodes, another may win.
      isolate([5], 'away'),
      rejoin('first'),
      { wait: 'timeout' },
      { wait: 'timeout' },
      // The second leader's log ends in a later term, so it can still be elected.
      isolate([2], 'first'),
      rejoin('second'),
      read('first-1'),
      heal,
      read('x'),
    ],
  },
  {
    ...raftTest,
    name: 'old-batch-committed',
    mistake: message('mistake-old-batch-committed'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    invariants: ['leader-completeness', 'state-machine-safety'],
    readsAll: true,
    steps: [
      ...depose(),
      // For a leader that sends the whole log again, in batches shorter than the ten or so entries before the backlog.
      ...commitFirstBatch('a', 18, 6),
      // For one that goes back by one entry at a time, or sends the whole log again entry by entry.
      ...commitFirstBatch('b', 11, 33),
      read('x'),
    ],
  },
  {
    ...raftTest,
    name: 'large-batch-committed',
    mistake: message('mistake-large-batch-committed'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    invariants: ['leader-completeness', 'state-machine-safety'],
    readsAll: true,
    // For a leader that finds the end of a follower's log at once, or whose first batch reaches past it.
    steps: [...depose(), ...commitFirstBatch('a', 43, 1)],
  },
  {
    ...raftTest,
    name: 'replaced-but-acknowledged',
    mistake: message('mistake-replaced-but-acknowledged'),
    invariants: ['log-matching', 'state-machine-safety'],
    steps: [
      ...depose(),
      // The old leader gives these the indexes that the new one has already committed, and more.
      ...stranded(2, 'lost', 3),
      // Its state can then be sampled between the messages that repair its log.
      slow(10),
      { wait: 50 },
      heal,
      { wait: 300, isPaced: true },
      write('x', 3, 'any'),
      { stop: 'slow' },
      { wait: 'answers' },
      read('lost-1'),
      read('lost-2'),
      read('x'),
    ],
  },
  {
    ...raftTest,
    name: 'replaced-entries-return',
    mistake: message('mistake-replaced-entries-return'),
    shownBy: ['lost-write', 'unstable-read', 'wrong-result'],
    invariants: ['durable-log', 'log-matching', 'state-machine-safety', 'leader-completeness'],
    steps: [
      // If the entries that return were of the log's first term, the other logs would look like ones after a snapshot.
      write('w', 1, 'any'),
      isolate([1], 'first'),
      write('w', 2, 'others'),
      ...settle('z'),
      ...depose(stranded(1, 'lost', 3)),
      rejoin('deposed'),
      isolate([3, 4], 'away'),
      write('y', 1, 'any'),
      { wait: 'exchange' },
      // Only node 2 has the last entry, so it must lead.
      isolate([1, 5], 'leader'),
      { start: 'kill', nodes: [2] },
      { stop: 'kill' },
      rejoin('away'),
      { ask: 'read', at: 'others', expect: 'eventually' },
      heal,
      read('y'),
    ],
  },
];
