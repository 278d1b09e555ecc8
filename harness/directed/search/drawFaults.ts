/** Draws the faults that a statement's conditions allow. */
import type { Prng } from '../../base/prng.ts';
import { ordinaryDelayMs } from '../../checkers/promises/faultTimeline.ts';
import type { Conditions, SearchFault } from '../../contract/statement.ts';
import type { DrawnFault } from './actions.ts';

/** The processes of a cluster, by number. */
export interface Layout {
  readonly nodes: readonly number[];
  readonly proxy: number | undefined;
}

export interface Outage {
  readonly faults: readonly DrawnFault[];
  /** At most one node is away, and it is away altogether. So the others can elect a leader. */
  readonly isMinor: boolean;
}

export const modes = ['drop', 'hold', 'reset'] as const;
export type Mode = NonNullable<DrawnFault['mode']>;

/** Whom an outage concerns, and how it treats their messages. */
export interface Aim {
  readonly node: number;
  readonly peer: number;
  readonly mode: Mode;
  readonly delayMs: number;
}

/** The faults that take a node away. */
export type Absence = (node: number) => readonly DrawnFault[];

export const noOutage: Outage = { faults: [], isMinor: true };
export const delayMaxMsDefault = 300;
const hourMs = 3_600_000;

/** Without a delay, a request is over before much can happen inside it. */
export const ordinaryDelays: DrawnFault = { start: 'slow', delayMs: 5, jitterMs: ordinaryDelayMs - 10 };

export function isolation(node: number, mode: Mode): DrawnFault {
  return { start: 'partition', nodes: [node], mode };
}

/** Cuts the links between two groups, in both directions. */
export function apart(one: readonly number[], other: readonly number[], mode: Mode): readonly DrawnFault[] {
  return [
    { start: 'partition', from: one, to: other, mode },
    { start: 'partition', from: other, to: one, mode },
  ];
}

export function drawSkew({ nodes }: Layout, prng: Prng): DrawnFault {
  return { start: 'clock', nodes: [prng.pick(nodes)], offsetMs: prng.pick([hourMs, -hourMs]) };
}

/** Each way to put one node an hour ahead, and another half an hour. Of three nodes, no two then agree. */
export function skewsOf({ nodes }: Layout): readonly (readonly DrawnFault[])[] {
  const ahead = (node: number, offsetMs: number): DrawnFault => ({ start: 'clock', nodes: [node], offsetMs });
  return nodes.flatMap((first) =>
    nodes.filter((node) => node !== first).map((second) => [ahead(first, hourMs), ahead(second, hourMs / 2)]),
  );
}

/** One of the ways in which a node misses updates while all others can serve. It has no faults if the conditions allow none. */
export function drawAbsence(
  { faults = [] }: Conditions,
  { nodes, proxy }: Layout,
  prng: Prng,
  mode: Mode = prng.pick(['drop', 'silent', 'reset', 'reset', 'hold']),
): Absence {
  const allBut = (node: number): number[] => nodes.filter((other) => other !== node);
  const isolated: Absence = (node) => [isolation(node, mode)];
  const deaf: Absence = (node) => [{ start: 'partition', from: allBut(node), to: [node], mode }];
  const mute: Absence = (node) => [{ start: 'partition', from: [node], to: allBut(node), mode }];
  const absences: Readonly<Partial<Record<SearchFault, readonly Absence[]>>> = {
    partition: [isolated, isolated, (node) => [...deaf(node), ...mute(node)]],
    // A node that can send but not hear may depose every leader.
    'one-way': proxy === undefined ? [deaf] : [],
    pause: [(node) => [{ start: 'pause', nodes: [node] }]],
    kill: [(node) => [{ start: 'kill', nodes: [node] }]],
  };
  const allowed = faults.flatMap((name) => absences[name] ?? []);
  return allowed.length === 0 ? () => [] : prng.pick(allowed);
}

/** One of the outages that concern `node`, or none. */
export function drawOutage(node: number, conditions: Conditions, layout: Layout, prng: Prng): Outage {
  const { delayMaxMs = delayMaxMsDefault } = conditions;
  const peer = prng.pick(layout.nodes.filter((other) => other !== node));
  const mode = prng.pick(modes);
  const delayMs = Math.ceil(delayMaxMs * prng.pick([0.3, 0.6, 1]));
  return prng.pick([noOutage, ...outagesAround({ node, peer, mode, delayMs }, conditions, layout, prng)]);
}

/** All that the conditions allow. Those that matter most occur twice. */
export function outagesAround(
  aim: Aim,
  conditions: Conditions,
  layout: Layout,
  prng: Prng,
): readonly Outage[] {
  const { node, peer, mode, delayMs } = aim;
  const { nodes, proxy } = layout;
  const { faults = [], killedMax = nodes.length } = conditions;
  const others = nodes.filter((other) => other !== node);

  const minor = (...list: DrawnFault[]): Outage => ({ faults: list, isMinor: true });
  const major = (...list: DrawnFault[]): Outage => ({ faults: list, isMinor: false });
  const cut = (from: number[], to: number[]): DrawnFault => ({ start: 'partition', from, to, mode });
  const each = (start: 'pause' | 'kill', some: readonly number[]): DrawnFault[] =>
    some.map((one) => ({ start, nodes: [one] }));

  const outages: Readonly<Record<SearchFault, readonly Outage[]>> = {
    partition: [
      minor(isolation(node, mode)),
      minor(isolation(node, mode)),
      proxy === undefined ? minor(isolation(node, mode)) : minor(...apart([node], others, mode)),
      major(...apart([node], [peer], mode)),
      major(...others.map((other) => isolation(other, mode))),
      ...(proxy === undefined
        ? []
        : [minor(...apart([node], others, mode)), major(...apart([node], [proxy], mode))]),
    ],
    'one-way': [major(cut([node], others)), major(cut(others, [node])), major(cut([peer], [node]))],
    pause: [
      minor(...each('pause', [node])),
      minor(...each('pause', [node])),
      major(...each('pause', others)),
    ],
    kill: [
      minor(...each('kill', [node])),
      minor(...each('kill', [node])),
      major(...each('kill', [node, ...prng.shuffle(others)].slice(0, killedMax))),
    ],
    // Later messages overtake these once the fault has ended.
    slow: [
      major({ start: 'slow', from: [node], to: prng.pick([[peer], others]), delayMs }),
      major({ start: 'slow', from: others, to: [node], delayMs }),
    ],
    clock: [],
  };
  return faults.flatMap((name) => outages[name]);
}
