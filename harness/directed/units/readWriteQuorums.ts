/** The tests of the unit `read-write-quorums`. Those of refusals and of fresh reads need no request served under a fault. */
import { message } from '../../contract/messages/index.ts';
import type { Call, DirectedTest, OperationStep, Start, Step, Wait } from '../directedTest.ts';
import { majority, slow } from '../tests/singleCopy.ts';
import { marginMs, outageSteps, readsWithin, service, type Entry, type Look } from './outages.ts';
import { after, heal, holds, inTime, isolate, nodes, rejoin, unjudged } from './steps.ts';

const served = { expect: 'answer', since: message('enough-nodes'), dependsOnLevel: true } as const;
const refused = {
  expect: 'refusal',
  since: message('too-few-nodes'),
  dependsOnLevel: true,
  ...inTime,
} as const;
const byDefault = { omits: 'level' } as const;

function write(at: number, key: string, value: number): OperationStep {
  return { ask: 'write', key, value, at, ...served };
}

function read(at: number, key: string): OperationStep {
  return { ask: 'read', key, at, ...served };
}

/** Until a write has reached the nodes beyond its quorum, or has failed to. */
const delivery: Wait = { wait: 300 };
/** Between two writes of a key, so that timestamps in whole seconds fail only `quickOverwrites`. It includes `delivery`. */
const overwriteGapMs = 1100;
const nextSecond: Wait = { wait: overwriteGapMs };
/** Until a request that was lost has failed. */
const timeouts: Wait = { wait: 3000 };

/** In its turn, the second node loses its requests, and the others cannot connect. */
function modeOf(node: number): Start['mode'] {
  return node === 2 ? 'drop' : 'reset';
}

/** A node that counts only the peers that it takes for alive has given up on them by the second request. */
function refusedAlone(node: number, requests: (round: number) => readonly OperationStep[]): readonly Step[] {
  const refusals = (round: number): readonly Step[] =>
    requests(round).map((step) => ({ ...step, ...refused }));
  return [isolate(node, modeOf(node)), ...refusals(0), { wait: 6000 }, ...refusals(1), heal];
}

/** A client takes an error in the body for a refusal, whatever the status. This looks at the status. */
function failsAlone(request: Pick<Call, 'call' | 'body'>): readonly Step[] {
  return [
    isolate(1),
    { ...request, at: 1, status: 'error', since: refused.since, timeoutMs: 5000 + marginMs },
    heal,
  ];
}

/** The keys that a node misses in its turn. It has an older and larger value of one, an older and smaller of the next, or none. */
function missedBy(away: number): readonly (Entry & { readonly older?: number })[] {
  const base = 20 * (away - 1);
  return [
    { key: `fell-${away}`, older: base + 2, value: base + 1 },
    { key: `rose-${away}`, older: base + 3, value: base + 4 },
    { key: `new-${away}`, value: base + 5 },
    { key: `fell-too-${away}`, older: base + 7, value: base + 6 },
    { key: `rose-too-${away}`, older: base + 8, value: base + 9 },
    { key: `new-too-${away}`, value: base + 10 },
  ];
}

/**
 * The node misses those keys. Then their writer is cut off with its hints, and they are read: half where the outdated copy is
 * the reader's own, and half where it is the peer's. `demand` goes into the steps under a fault.
 */
function readsWhileOutdated(away: number, demand: Partial<OperationStep>): readonly Step[] {
  const [writer, other] = [after(away), after(after(away))];
  const missed = missedBy(away);
  const olderWrites = missed.flatMap(({ key, older }) =>
    older === undefined ? [] : write(other, key, older),
  );
  return [
    ...olderWrites,
    nextSecond,
    isolate(away),
    ...missed.map(({ key, value }) => ({ ...write(writer, key, value), ...demand })),
    delivery,
    isolate(writer),
    rejoin(away),
    ...missed.map(({ key }, at) => ({ ...read(at < missed.length / 2 ? away : other, key), ...demand })),
  ];
}

/**
 * Each node overwrites its own write, and that of the node before it. Values and node ids both rise and fall, so neither can stand in
 * for a timestamp. Each pair has its own key, and the turn of a second separates at most one of them.
 */
const quickOverwrites: readonly Step[] = nodes.flatMap((first) =>
  [first, after(first)].flatMap((second, pair) => {
    const key = `quick-${first}-${second}`;
    const older = 70 + 6 * first + 3 * pair;
    const newer = first === 2 ? older + 1 : older - 1;
    return [write(first, key, older), { wait: 50 }, write(second, key, newer), read(second, key)];
  }),
);

function servesWithout(away: number, fault: Start, round: number): readonly Step[] {
  const others = [after(away), after(after(away))];
  const key = `${fault.start}-${away}`;
  return [
    fault,
    ...others.flatMap((node, at) => [
      at === 0 ? delivery : nextSecond,
      write(node, key, 72 + 6 * round + 2 * (away - 1) + at),
      read(others[1 - at]!, key),
      read(node, 'missing'),
    ]),
    { stop: fault.start },
  ].map((step) => ('ask' in step ? { ...step, ...inTime } : step));
}

/**
 * Any quorum has an acknowledged write, so no read shows whether one node has it. Another node therefore restarts empty, and
 * reads with this one as its only peer. The third node, `after(node)`, keeps its data and may still reach this one.
 */
function throughEmptyNode(look: Look): Look {
  return (node, entries) => {
    const [third, empty] = [after(node), after(after(node))];
    return [
      { start: 'kill', nodes: [empty], erases: true },
      { start: 'partition', from: [third], to: [empty], mode: 'reset' },
      { start: 'partition', from: [empty], to: [third], mode: 'reset' },
      { stop: 'kill' },
      ...look(empty, entries),
      heal,
    ];
  };
}

/** The statement's second for a repair that follows the response. */
const repairs: Wait = { wait: 1000 + marginMs };

/** The writer stays cut off, so nothing but the repair can have brought the values. */
const wasRepaired = throughEmptyNode((node, entries) =>
  entries.map(({ key, value }) => ({
    ...read(node, key),
    until: value,
    expect: 'repair',
    since: message('peer-was-read'),
    ...inTime,
  })),
);

/** Two nodes lose a key, and a read at level ALL has to repair both. Then only `shown` can tell the reader of it. */
function repairsBoth(shown: number, value: number): readonly Step[] {
  const reader = after(after(shown));
  const key = `both-${shown}`;
  return [
    { ...write(reader, key, value), ...byDefault },
    delivery,
    { start: 'kill', nodes: [shown, after(shown)], erases: true },
    { stop: 'kill' },
    read(reader, key),
    repairs,
    isolate(after(shown)),
    ...wasRepaired(shown, [{ key, value }]).map((step) => ('ask' in step ? { ...step, ...byDefault } : step)),
  ];
}

/** The steps are played only by a program whose reads at level ALL ask every node. Another item pays for the levels. */
function ifReadsAskAll(steps: readonly Step[]): readonly Step[] {
  return [
    { ask: 'write', key: 'asked', value: 70, at: 1, ...byDefault, otherwise: [] },
    { ask: 'read', key: 'asked', at: 1, otherwise: [] },
    isolate(3),
    { ask: 'read', key: 'asked', at: 1, isSentOnce: true, otherwise: [heal, ...steps] },
  ];
}

/** The interface shows fixed sizes, so a student's own manifest may have those. */
function ifSized(steps: readonly Step[]): readonly Step[] {
  return steps.map((step) => ('ask' in step ? { ...step, onlyIf: 'sizes-passed' } : step));
}

const handoffSeconds = 30;
const handoffs: Wait = { wait: 1000 * handoffSeconds + marginMs };
const wasHandedOff = throughEmptyNode(readsWithin(handoffSeconds));

const handoffSteps: readonly Step[] = [
  ...outageSteps({
    away: nodes,
    writer: (away) => ({ at: after(away), ...served }),
    look: wasHandedOff,
    // Each look has erased a copy.
    copies: [],
    longMs: 65_000,
    overwriteGapMs,
  }),
  // The delivery fails only after the write was acknowledged.
  isolate(3, 'silent'),
  write(1, 'silent', 1),
  timeouts,
  heal,
  ...wasHandedOff(3, [{ key: 'silent', value: 1 }]),
  // The look keeps node 1 from node 2. Its hint for that node must not hold up the next one.
  isolate(2),
  write(1, 'first', 2),
  delivery,
  isolate(3),
  rejoin(2),
  write(1, 'second', 3),
  { wait: 20 },
  heal,
  ...wasHandedOff(3, [{ key: 'second', value: 3 }]),
  // Node 1 never hears of the second write, and hands off the first after it.
  isolate(3),
  write(1, 'late', 5),
  nextSecond,
  isolate(1),
  rejoin(3),
  write(2, 'late', 4),
  delivery,
  isolate(2),
  rejoin(1),
  handoffs,
  holds(3, 'late', 4),
];

const ofQuorums = { models: ['quorum'], workload: 'register' } as const;
const withoutLevel = { ...ofQuorums, level: 'none', readsAll: true } as const;

const tests: readonly DirectedTest[] = [
  {
    name: 'writes-need-quorum',
    mistake: message('mistake-writes-need-quorum'),
    reliesOn: ['served'],
    shownBy: ['not-refused', 'lost-write'],
    ...ofQuorums,
    options: majority,
    level: 'regular',
    readsAll: true,
    steps: [
      read(1, 'another'),
      ...nodes.flatMap((node) => refusedAlone(node, (round) => [write(node, 'x', 2 * node + round)])),
      ...failsAlone({ call: '/client_write', body: { key: 'probe', value: 1, level: 'QUORUM' } }),
      // A program may take a while to notice that its peers are back.
      write(1, 'early', 11),
      nextSecond,
      slow(100),
      { ...write(1, 'early', 12), ...unjudged },
      // Drops the messages that are still in flight.
      isolate(1, 'drop'),
      { stop: 'slow' },
      { ...read(2, 'early'), ...unjudged },
      { ...read(3, 'early'), ...unjudged },
    ],
  },
  {
    name: 'reads-need-quorum',
    mistake: message('mistake-reads-need-quorum'),
    reliesOn: ['served'],
    owns: 'stale-read',
    ...ofQuorums,
    options: majority,
    level: 'regular',
    steps: [
      ...quickOverwrites,
      ...nodes.flatMap((node) => [...readsWhileOutdated(node, unjudged), heal]),
      ...nodes.flatMap((node) => refusedAlone(node, () => [read(node, 'another'), read(node, 'missing')])),
      ...failsAlone({ call: '/client_read/another?level=QUORUM' }),
    ],
  },
  {
    name: 'serves-without-each-node',
    mistake: message('mistake-serves-without-each-node'),
    ...withoutLevel,
    options: majority,
    steps: [
      // A node that tells the others nothing has no trouble serving without one of them.
      ...readsWithin(handoffSeconds)(2, [{ key: 'another', value: 71 }]),
      ...nodes.flatMap((away) => servesWithout(away, isolate(away, modeOf(away)), 0)),
      ...nodes.flatMap((away) => servesWithout(away, { start: 'pause', nodes: [away] }, 1)),
      // Requests to the frozen node must not use up a pool of threads.
      { start: 'pause', nodes: [2] },
      ...Array.from({ length: 12 }, (_, at) => ({ ...write(1, `many-${at}`, 84 + at), ...inTime })),
      { stop: 'pause' },
      ...readsWhileOutdated(3, inTime),
    ],
  },
  {
    name: 'read-repairs-copies',
    mistake: message('mistake-read-repairs-copies'),
    reliesOn: [...service, 'fresh'],
    ...withoutLevel,
    options: { ...majority, n: 0, readRepair: 'sync' },
    steps: [3, 1].flatMap((away) => [
      ...readsWhileOutdated(away, {}),
      repairs,
      ...wasRepaired(away, missedBy(away)),
    ]),
  },
  {
    name: 'one-and-default',
    mistake: message('mistake-one-and-default'),
    ...withoutLevel,
    options: { level: 'ONE' },
    steps: [
      { ...write(1, 'everywhere', 1), ...byDefault },
      handoffs,
      ...nodes.flatMap((node) => [
        isolate(node, modeOf(node)),
        { ...write(node, `own-${node}`, 10 + node), ...inTime },
        { ...read(node, `own-${node}`), ...inTime },
        holds(node, `own-${node}`, 10 + node),
        holds(node, 'missing', null),
        // A write goes to all nodes, however few it needs.
        holds(node, 'another', 71),
        holds(node, 'everywhere', 1),
        { ...write(node, 'x', 20 + node), ...byDefault, ...refused },
        { ...read(node, 'another'), ...byDefault, ...refused },
        heal,
      ]),
    ],
  },
  {
    name: 'all-and-default',
    mistake: message('mistake-all-and-default'),
    ...withoutLevel,
    options: { level: 'ALL' },
    steps: nodes.flatMap((away) => [
      write(after(away), `all-${away}`, away),
      holds(away, `all-${away}`, away),
      isolate(away, modeOf(away)),
      { ...write(after(away), 'x', 10 + away), ...refused },
      { ...read(after(away), 'another'), ...refused },
      { ...write(after(away), `most-${away}`, 20 + away), ...byDefault },
      { ...read(after(away), `most-${away}`), ...byDefault },
      heal,
      holds(away, `most-${away}`, 20 + away),
    ]),
  },
  {
    name: 'large-write-quorum',
    mistake: message('mistake-large-write-quorum'),
    ...withoutLevel,
    options: { r: 1, w: 3, level: 'QUORUM' },
    steps: ifSized([isolate(3), { ...write(1, 'x', 1), ...refused }, holds(3, 'another', 71)]),
  },
  {
    name: 'large-read-quorum',
    mistake: message('mistake-large-read-quorum'),
    ...withoutLevel,
    options: { r: 3, w: 1, level: 'QUORUM' },
    steps: ifSized([
      isolate(3),
      { ...read(1, 'another'), ...refused },
      // A write that first asks R nodes for a timestamp has to fail here.
      { ...write(3, 'x', 1), ...unjudged },
      heal,
      { ...holds(1, 'x', 1), needsSuccess: true },
      write(3, 'y', 2),
      holds(1, 'y', 2),
    ]),
  },
  {
    name: 'hands-off-in-time',
    mistake: message('mistake-hands-off-in-time'),
    reliesOn: service,
    ...withoutLevel,
    options: { ...majority, n: 0, handoff: 'on' },
    steps: handoffSteps,
  },
];

export const readWriteQuorumTests: readonly DirectedTest[] = [
  // A program that cannot write with all nodes up has a mistake, whatever the level. So the first step demands that too.
  ...tests.map((test) => ({ ...test, steps: [write(1, 'another', 71), ...test.steps] })),
  {
    name: 'read-repairs-each-copy',
    mistake: message('mistake-read-repairs-each-copy'),
    reliesOn: service,
    ...withoutLevel,
    options: { level: 'ALL', readRepair: 'sync' },
    // The node that is shown is the reader's first peer, and then its second.
    steps: ifReadsAskAll([...repairsBoth(2, 1), ...repairsBoth(3, 2)]),
  },
];
