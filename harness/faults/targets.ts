/**
 * Symbolic fault targets, resolved to nodes when an entry starts. A target that does not exist at that time (no
 * leader, or a minority of two nodes) is recorded in the history as unavailable.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import type { Json } from '../base/json.ts';
import { message } from '../contract/messages/index.ts';
import { type ClusterView, MalformedEntry, noLeaderKnown, type Unavailable } from './fault.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';

/** `one`: a random node. `minority`: a random set of less than half the nodes. `majority`: a random bare majority. */
export const targets = ['one', 'minority', 'majority', 'all', 'leader'] as const;
export type Target = (typeof targets)[number];

/** Resolves a target to nodes, in cluster order. */
export function resolveTarget(
  target: Target,
  view: ClusterView,
  prng: Prng,
): readonly NodeId[] | Unavailable {
  const { nodes, leader } = view;
  const majority = Math.floor(nodes.length / 2) + 1;
  switch (target) {
    case 'one':
      return [prng.pick(nodes)];
    case 'minority': {
      const sizeMax = nodes.length - majority;
      if (sizeMax < 1) return { unavailable: message('no-minority', { count: nodes.length }).text };
      return randomSubset(nodes, prng.int(1, sizeMax + 1), prng);
    }
    case 'majority':
      return randomSubset(nodes, majority, prng);
    case 'all':
      return nodes;
    case 'leader':
      return leader === null ? noLeaderKnown : [leader];
  }
}

/** The nodes that a hand-written schedule names, in cluster order; null if it names none. */
export function namedNodes(
  params: ScheduleEntry['params'],
  { nodes }: ClusterView,
  parameter: string = 'nodes',
): readonly NodeId[] | null {
  const names: Json | undefined = params[parameter];
  if (names === undefined) return null;
  const known: readonly Json[] = nodes;
  if (!Array.isArray(names) || names.length === 0 || !names.every((name: Json) => known.includes(name))) {
    throw new MalformedEntry(
      `the parameter "${parameter}" of a fault must list one or more of ${nodes.join(', ')}, not ${JSON.stringify(names)}`,
    );
  }
  return nodes.filter((node) => names.includes(node));
}

/** A random subset of this size, in the order of `nodes`. */
export function randomSubset(nodes: readonly NodeId[], size: number, prng: Prng): readonly NodeId[] {
  const chosen = new Set(prng.shuffle(nodes).slice(0, size));
  return nodes.filter((node) => chosen.has(node));
}

/** A weighted random choice. */
export function pickWeighted<T extends string>(prng: Prng, weights: Readonly<Record<T, number>>): T {
  const names = Object.keys(weights) as T[];
  let left = prng.next() * names.reduce((sum, name) => sum + weights[name], 0);
  for (const name of names) {
    left -= weights[name];
    if (left < 0) return name;
  }
  return prng.pick(names);
}

/** Reads a parameter that must be one of `choices`. */
export function choiceOf<T extends string>(
  params: ScheduleEntry['params'],
  name: string,
  choices: readonly T[],
): T {
  const value: Json | undefined = params[name];
  const found = choices.find((choice) => choice === value);
  if (found === undefined)
    throw new MalformedEntry(
      `the parameter "${name}" of a fault must be one of ${choices.join(', ')}, not ${JSON.stringify(value ?? null)}`,
    );
  return found;
}

/** Reads a numeric parameter that must be in [min, max]. */
export function numberOf(params: ScheduleEntry['params'], name: string, min: number, max: number): number {
  const value: Json | undefined = params[name];
  if (typeof value !== 'number' || !(value >= min && value <= max))
    throw new MalformedEntry(
      `the parameter "${name}" of a fault must be a number from ${min} to ${max}, not ${JSON.stringify(value ?? null)}`,
    );
  return value;
}
