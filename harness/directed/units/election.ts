/**
 * The tests of the unit `election`: three nodes behind a proxy, each of which serves reads from its own copy. Each test needs
 * only its own requirement. So one that is not about failover ends early if no leader is found, which breaks only the promise of recovery.
 */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, OperationStep, Step } from '../directedTest.ts';
import { heal, isolate, rejoin, separate } from '../tests/raftSteps.ts';
import { majorityAvailable } from '../tests/singleCopy.ts';
import { appears, cutFromPeers, rivalCampaigns, staleReader } from '../tests/staleReaders.ts';
import { marginMs, outageSteps, service, type Entry, type Look } from './outages.ts';
import { whileServed } from './steps.ts';

const needingFailover = {
  ...staleReader,
  isLeaderGiven: true,
  reliesOn: service,
} as const satisfies Partial<DirectedTest>;
const electedLeader = { ...needingFailover, waivesRecovery: true } as const satisfies Partial<DirectedTest>;

/** The statement's deadlines. */
const visibleMs = 3000 + marginMs;
const responseMs = 5000 + marginMs;
const failoverMs = 10_000 + marginMs;
const catchUpMs = 10_000 + marginMs;

const nodes = [1, 2, 3];
const allBut = (node: number): readonly number[] => nodes.filter((other) => other !== node);

/** The proxy still reaches every node. */
const cutAllLinks: readonly Step[] = [...cutFromPeers, ...separate(2, 3)];

/** A write that never succeeds ends the test. */
const write = (key: string, value: number): OperationStep => ({
  ...{ ask: 'write', key, value, at: 'any', otherwise: [] },
});

/** Waits out any election, so that the next write needs no retry, which its first attempt could overtake. */
const awaitLeader = (value: number): OperationStep => write('ready', value);

/** It has a key of its own, since a frozen node may pass on an earlier write much later. */
const servedWrite = (value: number, withinMs?: number): OperationStep => ({
  ...{ ask: 'write', key: `k${value}`, value, at: 'any', expect: 'answer', since: majorityAvailable },
  ...(withinMs !== undefined && { withinMs }),
  ...(withinMs === failoverMs && { awaitsFailover: true }),
});

const ownCopyRead = (key: string): OperationStep => ({
  ...{ ask: 'read', key, at: 'any', expect: 'answer', since: message('reads-own-copy') },
});

const refused = (value: number): OperationStep => ({
  ...{
    ask: 'write',
    key: 'refused',
    value,
    at: 'any',
    expect: 'refusal',
    since: message('no-majority-left'),
  },
});

const servedDuring = (fault: Step, value: number, withinMs: number): readonly Step[] => [
  fault,
  servedWrite(value, withinMs),
  { ...ownCopyRead(`k${value}`), withinMs },
];

/** Writes that only node 1 can log. They leave one of the proxy's six clients free. */
const strandedWrites = (firstValue: number): readonly Step[] => [
  ...[0, 1, 2, 3, 4].map((index): Step => ({
    ...{ ask: 'write', key: `stranded-${firstValue + index}`, value: firstValue + index, at: 'any' },
    isLeftOpen: true,
  })),
  { wait: 'answers' },
];

/** Leaves the proxy only this node to read from. `firstRead` decides what it means if the proxy then serves no read. */
const copyAt = (node: number, entries: readonly Entry[], firstRead: OperationStep): readonly Step[] => [
  isolate(allBut(node), 'others'),
  firstRead,
  ...whileServed(entries.map(({ key, value }) => appears(key, value))),
  rejoin('others'),
];

/**
 * For a test that is not about where the proxy reads. A read through the proxy alone proves little: it may go to a node that still shows
 * a write which the leader has lost.
 */
const copiesIfServed = (group: readonly number[], entries: readonly Entry[]): readonly Step[] => [
  { wait: catchUpMs },
  ...whileServed(
    group.flatMap((node) => copyAt(node, entries, { ask: 'read', key: 'another', at: 'any', otherwise: [] })),
  ),
];

/**
 * Until the only running node has campaigned several times. Its term is then too far ahead for a node that restarts to win its first
 * election. So it gets to ask for that node's vote, whatever timeouts the two draw.
 */
const campaignsAlone: Step = { wait: 'timeout' };

const entryOf = (value: number): Entry => ({ key: `k${value}`, value });

/** Node `behind` misses a write, and is the first candidate. Of the two that have the write, only `survivor` restarts. */
const electionWith = (behind: number, survivor: number, value: number): readonly Step[] => [
  isolate([behind], 'behind'),
  awaitLeader(10 + value),
  write(`k${value}`, value),
  { start: 'kill', nodes: [survivor] },
  { start: 'kill', nodes: allBut(behind).filter((node) => node !== survivor) },
  campaignsAlone,
  heal,
  { stop: 'kill', isFirst: true },
  // If these two elect no leader, the write must still be there once all are back.
  { ...awaitLeader(20 + value), otherwise: [{ stop: 'kill' }, appears(`k${value}`, value)] },
  appears(`k${value}`, value),
  // It has just been part of a majority, so it cannot be merely behind.
  ...copiesIfServed([behind], [entryOf(value)]),
  { stop: 'kill' },
];

const caughtUp: Look = (node, entries) => [
  { wait: catchUpMs },
  ...copyAt(node, entries, ownCopyRead('another')),
];

/** More writes than a leader can send in time, at one for each heartbeat. */
const backlog: readonly Step[] = [
  { start: 'kill', nodes: [2] },
  awaitLeader(1),
  write('first', 40),
  ...Array.from({ length: 30 }, (_, index) => write('last', 39 - index)),
  { stop: 'kill' },
  ...caughtUp(2, [
    { key: 'first', value: 40 },
    { key: 'last', value: 10 },
  ]),
];

/** Every connected node shows a write in time, whatever its role. */
const shownEverywhere: readonly Step[] = [
  { wait: catchUpMs },
  awaitLeader(3),
  write('last', 4),
  { wait: visibleMs },
  ...cutAllLinks,
  ...nodes.flatMap((node) => copyAt(node, [{ key: 'last', value: 4 }], ownCopyRead('another'))),
];

export const electionUnitTests: readonly DirectedTest[] = [
  {
    ...electedLeader,
    name: 'not-replicated',
    mistake: message('mistake-not-replicated'),
    reliesOn: [],
    steps: [
      write('y', 9),
      appears('y', 9),
      { ask: 'read', key: 'missing', at: 'any' },
      { wait: visibleMs },
      ...cutAllLinks,
      // A program that refuses it relies on the links. One that only acknowledges too early passes the reads that follow.
      { ask: 'write', value: 8, at: 'any', expect: 'anything' },
      isolate([1], 'leader'),
      { ...ownCopyRead('y'), needsSuccess: true },
      { ...appears('y', 9), needsSuccess: true },
      {
        ask: 'read',
        at: 'any',
        until: 8,
        expect: 'refusal',
        since: message('only-by-proxy'),
        needsSuccess: true,
      },
    ],
  },
  {
    ...electedLeader,
    name: 'follower-lost',
    mistake: message('mistake-follower-lost'),
    reliesOn: [],
    steps: [
      { wait: visibleMs },
      write('y', 9),
      appears('y', 9),
      // No timeout notices a frozen leader this soon, so a success shows that another node leads.
      { start: 'pause', nodes: [1] },
      { ...refused(8), since: message('first-leader-frozen'), timeoutMs: 80, onlyIf: 'virtual-time' },
      { stop: 'pause' },
      { wait: visibleMs },
      ...servedDuring({ start: 'pause', nodes: [2] }, 7, responseMs),
      { stop: 'pause' },
      // A node that returns may cause an election, so the next one may be the leader.
      { wait: catchUpMs },
      awaitLeader(6),
      ...servedDuring({ start: 'pause', nodes: [3] }, 5, failoverMs),
      { stop: 'pause' },
      { wait: catchUpMs },
      awaitLeader(4),
      ...servedDuring({ start: 'kill', nodes: [2] }, 3, failoverMs),
    ],
  },
  {
    ...needingFailover,
    name: 'leaders-in-turn',
    mistake: message('mistake-leaders-in-turn'),
    steps: [
      ownCopyRead('another'),
      { start: 'pause', nodes: [1] },
      servedWrite(9, failoverMs),
      // After a restart, it need not find out that it has been replaced.
      { start: 'kill', nodes: [1] },
      { stop: 'pause' },
      { stop: 'kill' },
      // One of these two is its successor.
      ...[2, 3].flatMap((node): readonly Step[] => [
        { wait: catchUpMs },
        { start: 'kill', nodes: [node] },
        servedWrite(10 - node, failoverMs),
        { stop: 'kill' },
      ]),
      // Two nodes are killed at once, and one of them returns.
      { wait: catchUpMs },
      { start: 'kill', nodes: [1] },
      { start: 'kill', nodes: [2] },
      { wait: visibleMs },
      { stop: 'kill', isFirst: true },
      servedWrite(6),
      appears('k6', 6),
    ],
  },
  {
    ...electedLeader,
    name: 'successor-hides-write',
    mistake: message('mistake-successor-hides-write'),
    steps: [
      write('y', 8),
      appears('y', 8),
      write('x', 9),
      // The followers have the write, but may not have heard that it was acknowledged.
      { start: 'kill', nodes: [1] },
      ownCopyRead('another'),
      appears('x', 9),
    ],
  },
  {
    ...electedLeader,
    name: 'acknowledged-alone',
    mistake: message('mistake-acknowledged-alone'),
    steps: [
      write('y', 9),
      appears('y', 9),
      { start: 'pause', nodes: 'others' },
      refused(8),
      { stop: 'pause' },
      { wait: catchUpMs },
      awaitLeader(7),
      ...cutAllLinks,
      refused(6),
      // By then, a node may have elected itself, or stopped counting its peers.
      { wait: failoverMs },
      refused(5),
      refused(4),
    ],
  },
  {
    ...electedLeader,
    name: 'majority-restarts',
    mistake: message('mistake-majority-restarts'),
    // No node is behind, so any vote will do. That tells a forgotten log from the wrong election of the next test.
    steps: [
      write('y', 9),
      { wait: visibleMs },
      isolate([3], 'away'),
      { start: 'kill', nodes: [1, 2] },
      { stop: 'kill' },
      awaitLeader(8),
      appears('y', 9),
    ],
  },
  {
    ...electedLeader,
    name: 'stale-node-elected',
    mistake: message('mistake-stale-node-elected'),
    // First the leader's disk has to keep the write, and then a follower's. An election by id favours node 2 or node 3.
    steps: [...electionWith(2, 1, 9), ...electionWith(2, 3, 8), ...electionWith(3, 2, 7)],
  },
  {
    ...electedLeader,
    name: 'conflicting-logs',
    mistake: message('mistake-conflicting-logs'),
    steps: [
      write('y', 9),
      isolate('others', 'majority'),
      ...strandedWrites(40),
      ...strandedWrites(50),
      isolate([1], 'deposed'),
      rejoin('majority'),
      awaitLeader(18),
      write('x', 8),
      // Node 1 has the longer log, and node 2 the later one. Their next leader knows nothing about where they differ.
      { start: 'kill', nodes: [2] },
      { start: 'kill', nodes: [3] },
      heal,
      // The first message of node 2 tells node 1 of the later term, and no other gets through.
      { hold: { node: 2, after: { direction: 'sent', count: 1 } } },
      { stop: 'kill', isFirst: true },
      { wait: visibleMs },
      { start: 'kill', nodes: [2], as: 'voter' },
      { hold: null },
      campaignsAlone,
      { stop: 'kill', as: 'voter' },
      servedWrite(28),
      appears('x', 8),
      ...copiesIfServed(
        [1],
        [
          { key: 'x', value: 8 },
          { key: 'y', value: 9 },
        ],
      ),
      // The discarded entries must not return with a restart, and neither must the first leadership.
      { stop: 'kill' },
      { start: 'kill', nodes: [1] },
      write('k17', 17),
      write('z', 7),
      { stop: 'kill' },
      { wait: visibleMs },
      awaitLeader(16),
      ...copiesIfServed([1], [{ key: 'x', value: 8 }, entryOf(17), { key: 'z', value: 7 }]),
    ],
  },
  {
    ...electedLeader,
    name: 'replaced-write',
    mistake: message('mistake-replaced-write'),
    reliesOn: ['delivered'],
    steps: [
      write('y', 9),
      appears('y', 9),
      // A write may give up at the first news of a later term. So that must be the next leader's entries, not a vote or a response.
      isolate('others', 'election'),
      { wait: failoverMs },
      { start: 'partition', nodes: 'others', mode: 'hold' },
      rejoin('election'),
      { start: 'slow', from: [1], to: 'others', delayMs: 100, jitterMs: 0, bytesPerSecond: null },
      { wait: 'exchange' },
      // They reach node 1 while the write waits there for a majority.
      {
        ...{ ask: 'write', value: 8, at: 'any', expect: 'anything' },
        interrupt: { after: { direction: 'received', count: 1 }, by: [{ stop: 'partition' }] },
      },
      { stop: 'slow' },
      { ...appears('x', 8), needsSuccess: true },
    ],
  },
  {
    ...electedLeader,
    name: 'rival-leaders',
    mistake: message('mistake-rival-leaders'),
    steps: [
      ...rivalCampaigns.map((step) =>
        'ask' in step && step.key === 'ready' ? { ...step, otherwise: [] } : step,
      ),
      heal,
      ...copiesIfServed([2, 3], [{ key: 'x', value: 1 }]),
    ],
  },
  {
    ...needingFailover,
    name: 'old-leader-stays',
    mistake: message('mistake-old-leader-stays'),
    reliesOn: [],
    steps: [
      ownCopyRead('another'),
      ...cutFromPeers,
      servedWrite(9, failoverMs),
      // Whichever node is away, every majority includes the old leader.
      ...[2, 3].flatMap((node): readonly Step[] => [
        heal,
        { wait: catchUpMs },
        isolate([node], 'away'),
        servedWrite(10 - node),
        appears(`k${10 - node}`, 10 - node),
      ]),
    ],
  },
  {
    ...electedLeader,
    name: 'restarts-behind',
    mistake: message('mistake-restarts-behind'),
    steps: [
      ...backlog,
      ...outageSteps({
        away: [3, 1],
        fault: { start: 'kill' },
        before: [awaitLeader(2)],
        writer: () => ({ at: 'any', otherwise: [] }),
        look: caughtUp,
        copies: [],
      }),
      ...shownEverywhere,
    ],
  },
];
