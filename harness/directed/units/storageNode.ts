/**
 * The tests of the unit `storage-node`: a fixed leader, and two followers that show their own copies. Each test needs only
 * its own requirement, so a step that another requirement could spoil is conditional.
 */
import type { Json } from '../../base/json.ts';
import { message } from '../../contract/messages/index.ts';
import type { Call, DirectedTest, OperationStep, Step } from '../directedTest.ts';
import { heal, isolate, rejoin } from '../tests/raftSteps.ts';
import { majority, majorityAvailable } from '../tests/singleCopy.ts';
import { marginMs, outageSteps, readsWithin, service, type Look } from './outages.ts';

const fixedLeader = {
  models: ['leader-follower'],
  options: { ...majority, failover: 'none', reads: 'any' },
  workload: 'register',
  level: 'none',
  readsAll: true,
  isLeaderGiven: true,
  reliesOn: service,
} as const satisfies Partial<DirectedTest>;

/** The statement's deadlines. */
const responseMs = 5000 + marginMs;
const catchUpSeconds = 10;
const catchUpMs = 1000 * catchUpSeconds + marginMs;

const caughtUp: Look = readsWithin(catchUpSeconds);

const write = (key: string, value: number): OperationStep => ({ ask: 'write', key, value, at: 1 });

const arrives = (key: string, value: number, at: OperationStep['at']): OperationStep => ({
  ...{ ask: 'read', key, at, until: value, expect: 'repair', since: message('long-acknowledged') },
});

const isLogged = (key: string, value: number, at: number): OperationStep => ({
  ...arrives(key, value, at),
  isOfLog: true,
});

const refused = (value: number): OperationStep => ({
  ...{ ...write('refused', value), expect: 'refusal', since: message('no-follower') },
});

/** While no other follower is within reach. */
const confirmedBy = (follower: number, value: number): readonly Step[] => [
  { ...write('x', value), expect: 'anything' },
  {
    ...isLogged('x', value, follower),
    since: message('only-follower'),
    isSentOnce: true,
    needsSuccess: true,
  },
];

/** The second write would wait behind a first that still holds a lock or a thread. */
const servedDuring = (fault: Step, value: number): readonly Step[] => [
  // Time for the leader to find a follower that started late, or has returned.
  { wait: catchUpMs },
  fault,
  ...[value, value - 1].map((each): Step => ({
    ...write('x', each),
    ...{ expect: 'answer', since: majorityAvailable, isSentOnce: true, timeoutMs: responseMs },
  })),
];

const writeStatus = (at: number, status: number, since: Call['since']): Call => ({
  ...{ call: '/escribir', body: { probe: status }, at, status, since, timeoutMs: responseMs },
});

/** A program chooses the body of this request, and may reject any other with any status. */
const replicateAtLeader = (body: Json): Call => ({
  ...{ call: '/replicar', body, at: 1, status: 'error', since: message('is-leader'), timeoutMs: responseMs },
});

/** More writes than a leader can send in time, at one for each heartbeat. */
const backlog: readonly Step[] = [
  isolate([2], 'away'),
  write('first', 40),
  ...Array.from({ length: 30 }, (_, index) => write('last', 39 - index)),
  heal,
  ...caughtUp(2, [
    { key: 'first', value: 40 },
    { key: 'last', value: 10 },
  ]),
];

/** Node 3 gets the writes, but the leader never hears so, and sends them again. */
const lostConfirmations: readonly Step[] = [
  { start: 'partition', from: [3], to: [1], mode: 'drop' },
  write('x', 9),
  write('x', 8),
  heal,
  write('x', 7),
  { wait: catchUpMs },
  ...caughtUp(3, [{ key: 'x', value: 7 }]),
];

/** A refused write may stay in the leader's log, and must leave no gap that stops the followers. */
const afterRefusal: readonly Step[] = [
  isolate([1], 'leader'),
  { ...write('refused', 6), expect: 'anything' },
  heal,
  { wait: catchUpMs },
  { ...write('x', 5), expect: 'answer', since: message('all-connected') },
  ...[2, 3].flatMap((node) => caughtUp(node, [{ key: 'x', value: 5 }])),
];

/** No node can get anything back from another after it. */
const restartApart: readonly Step[] = [
  { start: 'kill', nodes: 'all' },
  isolate([1], 'leader'),
  isolate([2], 'follower'),
  { stop: 'kill' },
];

export const storageNodeTests: readonly DirectedTest[] = [
  {
    ...fixedLeader,
    name: 'unlogged-write',
    mistake: message('mistake-unlogged-write'),
    reliesOn: [...service, 'delivered', 'logged'],
    steps: [
      { ask: 'read', key: 'another', at: 1 },
      isolate([3], 'first'),
      ...confirmedBy(2, 9),
      // From now on, the follower within reach has missed the write before.
      isolate([2], 'second'),
      rejoin('first'),
      ...confirmedBy(3, 8),
      isolate([3], 'third'),
      rejoin('second'),
      ...confirmedBy(2, 7),
      heal,
      { wait: catchUpMs },
      { start: 'pause', nodes: 'others' },
      refused(6),
      { stop: 'pause' },
      { wait: catchUpMs },
      isolate([1], 'leader'),
      refused(5),
      // By then, heartbeats may have shortened the list of followers from which the minimum is computed.
      { wait: 30_000 },
      refused(4),
      writeStatus(1, 500, message('no-follower-500')),
    ],
  },
  {
    ...fixedLeader,
    name: 'wrong-role',
    mistake: message('mistake-wrong-role'),
    steps: [
      write('x', 9),
      { ...write('x', 8), at: 2, expect: 'refusal', since: message('is-follower') },
      { ...write('x', 7), at: 3, expect: 'refusal', since: message('is-follower') },
      // A 403 says that the write has no effect, so no read may return it.
      { ask: 'read', at: 'each', expect: 'anything' },
      // A read route may hide a line of the log.
      { ask: 'read', at: 'each', expect: 'anything', isOfLog: true },
      { ask: 'read', key: 'another', at: 1 },
      writeStatus(2, 403, message('is-follower')),
      // The common shapes: a single write, and a batch with or without its position.
      replicateAtLeader({ probe: 5, _seq: 1 }),
      replicateAtLeader({ start: 0, entries: [] }),
      replicateAtLeader([]),
    ],
  },
  {
    ...fixedLeader,
    name: 'follower-away',
    mistake: message('mistake-follower-away'),
    reliesOn: [],
    steps: [
      ...servedDuring(isolate([2], 'away'), 20),
      // A leader that replicates nothing never misses a follower, and must earn nothing by that.
      arrives('x', 19, 3),
      heal,
      ...servedDuring(isolate([3], 'away'), 18),
      heal,
      ...servedDuring({ start: 'pause', nodes: [2] }, 16),
      { stop: 'pause' },
      ...servedDuring({ start: 'partition', from: [3], to: [1], mode: 'drop' }, 14),
      heal,
      ...servedDuring({ start: 'kill', nodes: [2] }, 12),
    ],
  },
  {
    ...fixedLeader,
    name: 'log-lost',
    mistake: message('mistake-log-lost'),
    steps: [
      write('x', 9),
      write('y', 8),
      write('x', 7),
      arrives('x', 7, 1),
      { ask: 'read', at: 2, until: 7 },
      ...restartApart,
      { ...isLogged('x', 7, 2), since: message('had-logged'), needsSuccess: true },
      isLogged('x', 7, 1),
      isLogged('y', 8, 1),
      heal,
      // The first write after a restart must add to the log, and not replace it.
      write('x', 6),
      ...restartApart,
      isLogged('x', 6, 1),
      isLogged('y', 8, 1),
    ],
  },
  {
    ...fixedLeader,
    name: 'follower-outages',
    mistake: message('mistake-follower-outages'),
    steps: [
      ...outageSteps({ away: [2, 3], writer: () => ({ at: 1 }), look: caughtUp, longMs: 40_000 }),
      ...backlog,
      ...lostConfirmations,
      ...afterRefusal,
    ],
  },
  {
    ...fixedLeader,
    name: 'behind-after-restart',
    mistake: message('mistake-behind-after-restart'),
    reliesOn: [...service, 'own-writes', 'monotonic', 'stored'],
    steps: [
      ...outageSteps({ away: [3], writer: () => ({ at: 1 }), look: caughtUp, longMs: 1000, restarts: 'all' }),
      // No write follows these restarts. The statement allows a minute after them.
      { start: 'kill', nodes: [2] },
      write('x', 9),
      { start: 'kill', nodes: [1] },
      { stop: 'kill' },
      arrives('x', 9, 2),
    ],
  },
  {
    ...fixedLeader,
    name: 'overtaken-write',
    mistake: message('mistake-overtaken-write'),
    steps: [
      write('y', 9),
      { start: 'slow', from: [1], to: 'others', delayMs: 300, jitterMs: 0, bytesPerSecond: null },
      { ...write('y', 8), by: 2, isLeftOpen: true },
      { ...write('x', 7), by: 3, isLeftOpen: true },
      { wait: 200 },
      { stop: 'slow' },
      write('x', 6),
      { wait: 'answers' },
      // Late messages must have arrived. The leader's copy shows which order it chose.
      { wait: catchUpMs },
      { ask: 'read', at: 1, until: 6 },
      { ...arrives('x', 6, 'each'), needsSuccess: true },
      { ask: 'read', key: 'y', at: 1, until: 8 },
      { ...arrives('y', 8, 'each'), needsSuccess: true },
    ],
  },
];
