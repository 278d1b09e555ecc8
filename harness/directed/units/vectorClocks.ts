/** The tests of the unit `vector-clocks`. They assume no rule for ties, and let nodes push or pull. */
import { message } from '../../contract/messages/index.ts';
import type { DirectedTest, OperationStep, Step } from '../directedTest.ts';
import { outageSteps, service, type Entry } from './outages.ts';
import {
  after,
  agreement,
  agreesAtLast,
  agreesInTime,
  heal,
  holds,
  inTime,
  isolate,
  isolateAll,
  keepsResponding,
  nodes,
  oneInterval,
  rejoin,
  served,
  unjudged,
  whileServed,
} from './steps.ts';

/** `by` is the client, which sends the last clock that it received for the key. */
function write(at: number, key: string, value: number, by: number = at): OperationStep {
  return { ask: 'write', key, value, at, by, ...served };
}

/** Waits for a value at a node, whose own client then has its clock. */
function arrives(at: number, key: string, value: number): readonly Step[] {
  return agreesAtLast(at, [{ key, value }]);
}

/** A program that synchronizes only after a write does so now. Only the test of missed writes holds that against it. */
function nudges(key: string): readonly Step[] {
  return nodes.map((node) => write(node, `${key}-${node}`, 72));
}

/** The write, and what each node shows once it has tried to synchronize. */
function settled(step: OperationStep): readonly Step[] {
  return [step, oneInterval, { ask: 'read', key: step.key!, at: 'each', ...unjudged }];
}

function servesAlone(node: number): readonly Step[] {
  const [first, second] = [10 * node + 1, 10 * node];
  const key = `own-${node}`;
  return [
    isolate(node, node === 1 ? 'reset' : 'hold'),
    { ...write(node, key, first), ...inTime },
    holds(node, key, first),
    ...keepsResponding(node, key),
    { ...write(node, key, second), ...inTime },
    { ask: 'read', key, at: node, ...served, ...inTime },
    holds(node, key, second),
    holds(node, 'missing', null),
    heal,
  ];
}

/** The two other nodes agree while this one is silent, and its own write gets out afterwards. */
function writesOnBothSides(away: number): readonly Step[] {
  const [writer, reader] = [after(away), after(after(away))];
  const outside = { key: `outside-${away}`, value: away };
  const inside = { key: `inside-${away}`, value: 10 + away };
  return [
    isolate(away, away === 3 ? 'hold' : 'reset'),
    write(writer, outside.key, outside.value),
    ...agreesInTime(reader, [outside]),
    { ...write(away, inside.key, inside.value), ...unjudged },
    oneInterval,
    heal,
    ...whileServed(nodes.flatMap((node) => agreesInTime(node, [inside]))),
    ...agreesInTime(away, [outside]),
  ];
}

/**
 * Keys that are written at one node, and then overwritten at another. If the program takes the two for concurrent, its rule for
 * ties picks the wrong one in one of these: the older has more writes, the larger or the smaller value, and the larger or the
 * smaller id. In the first, it also has the later time of day.
 */
const overwrites = [
  { from: 1, to: 2, name: 'down', valueOf: (step: number): number => 60 - step },
  { from: 2, to: 1, name: 'up', valueOf: (step: number): number => 10 + step },
] as const;

type Overwrite = (typeof overwrites)[number];

/** How the last write comes to know the one before it. */
const ways = ['fresh', 'stale', 'wrote', 'read'] as const;
type Way = (typeof ways)[number];

/** Each key gets three values. */
function entryOf({ name, valueOf }: Overwrite, way: Way, round: 0 | 1 | 2): Entry {
  return { key: `${way}-${name}`, value: valueOf(3 * ways.indexOf(way) + round) };
}

function writeOf(overwrite: Overwrite, way: Way, round: 0 | 1 | 2, by: number): OperationStep {
  const { key, value } = entryOf(overwrite, way, round);
  return write(round === 2 ? overwrite.to : overwrite.from, key, value, by);
}

/** Waits until both nodes have these keys. Their own clients read, so client 3 learns nothing. */
function spread(round: 0 | 1, spreadWays: readonly Way[]): readonly Step[] {
  return overwrites.flatMap((overwrite) =>
    agreesAtLast(
      overwrite.to,
      spreadWays.map((way) => entryOf(overwrite, way, round)),
    ),
  );
}

const lastEntries = overwrites.flatMap((overwrite) => ways.map((way) => entryOf(overwrite, way, 2)));

const overwriteSteps: readonly Step[] = [
  { start: 'clock', nodes: [1], offsetMs: 3_600_000 },
  ...overwrites.flatMap((overwrite) => [
    writeOf(overwrite, 'fresh', 0, overwrite.from),
    writeOf(overwrite, 'stale', 0, 3),
    writeOf(overwrite, 'read', 0, overwrite.from),
  ]),
  ...spread(0, ['fresh', 'stale', 'read']),
  ...overwrites.flatMap((overwrite) => [
    writeOf(overwrite, 'fresh', 1, overwrite.from),
    writeOf(overwrite, 'stale', 1, overwrite.from),
  ]),
  ...spread(1, ['fresh', 'stale']),
  ...isolateAll,
  ...overwrites.flatMap((overwrite): readonly Step[] => {
    const { key, value } = entryOf(overwrite, 'read', 1);
    return [
      // Only the node knows the last version: client 3 has no clock, or an outdated one.
      writeOf(overwrite, 'fresh', 2, 3),
      writeOf(overwrite, 'stale', 2, 3),
      // Only the client knows it, from its own write or from a read. The node has no version, or an outdated one.
      writeOf(overwrite, 'wrote', 0, 3),
      writeOf(overwrite, 'wrote', 1, 3),
      writeOf(overwrite, 'wrote', 2, 3),
      writeOf(overwrite, 'read', 1, overwrite.from),
      { ...holds(overwrite.from, key, value), by: 3 },
      writeOf(overwrite, 'read', 2, 3),
    ];
  }),
  heal,
  ...nudges('nudge'),
  ...nodes.flatMap((node) => agreesAtLast(node, lastEntries)),
];

/** Two or three nodes write each key, equally often or not. */
const plainConflicts: readonly Step[] = [
  write(1, 'shared', 1),
  ...arrives(2, 'shared', 1),
  ...arrives(3, 'shared', 1),
  ...isolateAll,
  ...nodes.map((node) => write(node, 'shared', 1 + node)),
  ...nodes.map((node) => write(node, 'new', 8 - node)),
  write(3, 'uneven', 8),
  write(2, 'uneven', 9),
  write(2, 'uneven', 10),
  write(1, 'pair', 11),
  write(3, 'pair', 12),
  // Nodes 1 and 3 resolve their conflicts before they meet the versions of node 2.
  rejoin(1),
  ...nudges('pair'),
  agreement,
  write(2, 'pair', 13),
  heal,
];

/** Two versions cross on their way, so both writers resolve the conflict before either hears of the other's choice. */
const crossedConflict: readonly Step[] = [
  write(1, 'crossed', 50),
  ...arrives(2, 'crossed', 50),
  ...arrives(3, 'crossed', 50),
  isolate(1, 'hold'),
  isolate(2, 'hold'),
  write(2, 'crossed', 51),
  write(3, 'crossed', 52),
  oneInterval,
  heal,
];

/**
 * An overwritten value meets a concurrent one. A rule for ties can bring it back, if it contradicts the order of the clocks or
 * gives the winner the clocks of both. `values` are the overwritten one, the concurrent one and the one that overwrites.
 */
function revivals(first: number, last: number, values: readonly [number, number, number]): readonly Step[] {
  const [old, rival, latest] = values;
  const [ordered, joined] = [`ordered-${first}`, `joined-${first}`];
  return [
    isolate(2),
    write(first, ordered, old),
    write(first, joined, old + 1),
    ...arrives(last, ordered, old),
    ...arrives(last, joined, old + 1),
    isolate(first),
    write(last, ordered, latest),
    write(first, joined, latest + 1),
    write(2, ordered, rival),
    write(2, joined, rival + 1),
    rejoin(2),
    ...nudges(`meet-${first}`),
    agreement,
    heal,
  ];
}

/** Older versions arrive after later ones. The steps expect nothing, since the promises say all. */
const lateVersions: readonly Step[] = [
  // Node 3 gets a write only after the one that overwrote it.
  { start: 'partition', from: [1], to: [3], mode: 'hold' },
  ...settled({ ...write(1, 'late', 11), ...unjudged }),
  ...settled({ ...write(2, 'late', 12), ...unjudged }),
  heal,
  ...settled(write(1, 'kept', 1)),
  { ask: 'read', key: 'late', at: 'each', ...unjudged },
  // The others keep sending node 1 their old value, and do not get its new one.
  { start: 'partition', from: [1], to: 'others', mode: 'reset' },
  ...settled({ ...write(1, 'kept', 2), ...unjudged }),
  heal,
  // Node 1 does not learn how the others versioned its value.
  { start: 'partition', from: 'others', to: [1], mode: 'reset' },
  ...settled({ ...write(1, 'copied', 3), ...unjudged }),
  { ...write(1, 'copied', 4), ...unjudged },
  heal,
  agreement,
  ...['late', 'kept', 'copied'].map((key): Step => ({ ask: 'read', key, at: 'each', ...unjudged })),
];

const withoutLevel = { models: ['eventual'], workload: 'register', level: 'none', readsAll: true } as const;

export const vectorClockTests: readonly DirectedTest[] = [
  {
    name: 'each-serves-alone',
    mistake: message('mistake-each-serves-alone'),
    reliesOn: ['delivered'],
    ...withoutLevel,
    // A node that tells the others nothing has no trouble serving without them.
    steps: [write(1, 'x', 1), ...arrives(2, 'x', 1), ...nodes.flatMap(servesAlone)],
  },
  {
    name: 'agrees-in-time',
    mistake: message('mistake-agrees-in-time'),
    reliesOn: [...service, 'own-writes', 'monotonic'],
    owns: 'diverged',
    ...withoutLevel,
    steps: [
      ...outageSteps({
        away: nodes,
        writer: (away) => ({ at: after(away), ...served }),
        look: agreesInTime,
        longMs: 35_000,
      }),
      ...nodes.flatMap(writesOnBothSides),
    ],
  },
  {
    name: 'later-write-wins',
    mistake: message('mistake-later-write-wins'),
    reliesOn: [...service, 'delivered'],
    ...withoutLevel,
    steps: [
      ...overwriteSteps,
      // The older versions may still have been on their way.
      oneInterval,
      ...nodes.flatMap((node) => lastEntries.map(({ key, value }) => holds(node, key, value))),
    ],
  },
  {
    name: 'older-comes-late',
    mistake: message('mistake-older-comes-late'),
    reliesOn: service,
    ...withoutLevel,
    steps: lateVersions,
  },
  {
    name: 'conflicts-settle',
    mistake: message('mistake-conflicts-settle'),
    reliesOn: [...service, 'delivered'],
    models: ['eventual'],
    workload: 'register',
    level: 'no-lost-writes',
    steps: [
      ...crossedConflict,
      ...plainConflicts,
      ...revivals(3, 1, [40, 30, 20]),
      ...revivals(1, 3, [22, 32, 42]),
      ...nudges('last'),
    ],
  },
  {
    name: 'clocks-compare',
    mistake: message('mistake-clocks-compare'),
    reliesOn: [...service, 'delivered'],
    ...withoutLevel,
    steps: [
      ...isolateAll,
      write(1, 'x', 1),
      { ...write(2, 'x', 2), clock: { is: 'concurrent', to: [1] } },
      { ...write(1, 'x', 3), clock: { is: 'later', to: [1] } },
      { ...write(3, 'x', 4), clock: { is: 'concurrent', to: [1, 2, 3] } },
      heal,
      write(1, 'y', 5),
      // Each node and its client have the same version now, so it does not matter which of the two a program looks at.
      ...arrives(2, 'y', 5),
      ...arrives(3, 'y', 5),
      { ...write(2, 'y', 6), clock: { is: 'later', to: [5] } },
      // Other tests ask that an overwrite spreads. The next writes are concurrent whether or not it has.
      agreement,
      { ask: 'read', key: 'y', at: 1, ...served },
      { ask: 'read', key: 'y', at: 3, ...served },
      ...isolateAll,
      write(1, 'y', 7),
      { ...write(2, 'y', 8), clock: { is: 'concurrent', to: [7] } },
      { ...write(3, 'y', 9), clock: { is: 'concurrent', to: [7, 8] } },
    ],
  },
];
