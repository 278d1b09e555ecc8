/** Code shared by `slow` and `flaky`, which apply one rule to every link to and from the target nodes. */
import type { Json } from '../base/json.ts';
import type { LinkRule } from '../contract/runtime.ts';
import type { ClusterView, FaultEffect, Unavailable } from './fault.ts';
import type { Prng } from '../base/prng.ts';
import { choiceOf, pickWeighted, resolveTarget, targets, type Target } from './targets.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';

/** Favours small targets: when all links are degraded, the system does too little for bugs to show. */
const weights: Readonly<Record<Target, number>> = { one: 2, minority: 2, majority: 1, all: 2, leader: 3 };

export function randomTarget(prng: Prng, aim: 'leader' | undefined): Target {
  const picked = pickWeighted(prng, weights);
  return aim ?? picked;
}

/** Applies the rule to every link that starts or ends at a target node. */
export function linkEffect(
  params: ScheduleEntry['params'],
  view: ClusterView,
  prng: Prng,
  rule: Partial<LinkRule>,
): FaultEffect | Unavailable {
  const target = choiceOf(params, 'target', targets);
  const nodes = resolveTarget(target, view, prng);
  if ('unavailable' in nodes) return nodes;
  const hit = new Set(nodes);
  const links = view.nodes.flatMap((from) =>
    view.nodes
      .filter((to) => to !== from && (hit.has(from) || hit.has(to)))
      .map((to) => ({ from, to, rule })),
  );
  const shown = Object.entries(rule).filter(([, value]) => value !== null) as [string, Json][];
  return { links, resolved: { target, nodes, ...Object.fromEntries(shown) } };
}
