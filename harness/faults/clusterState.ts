/**
 * The fault state of a cluster: which nodes are down or paused, which clocks are skewed, and the rule on each link.
 * The desired state is the union of the effects of all active entries, so ending one entry undoes only its own
 * effect. Actions are the difference between two states.
 */
import type { NodeId } from '../base/ids.ts';
import { needsRestart, type DiskTrouble } from '../contract/diskTrouble.ts';
import type { DownMode, FaultEffect } from './fault.ts';
import { openLink, type ClusterAction, type LinkRule } from '../contract/runtime.ts';

export interface ClusterState {
  readonly down: ReadonlyMap<NodeId, DownMode>;
  /** May include nodes that are down: they are paused again after they restart. */
  readonly paused: ReadonlySet<NodeId>;
  /** Wall clock offsets. A node keeps its offset while it is down. */
  readonly clocks: ReadonlyMap<NodeId, number>;
  /** Rules by link. Open links are omitted. */
  readonly links: ReadonlyMap<string, LinkRule>;
  /** The nodes whose disks fail; absent if there are none. */
  readonly disks?: ReadonlyMap<NodeId, DiskTrouble>;
  /** The active faults of a user's test; absent if there are none. */
  readonly custom?: NonNullable<FaultEffect['custom']>;
}

export const healthy: ClusterState = {
  down: new Map(),
  paused: new Set(),
  clocks: new Map(),
  links: new Map(),
};

/** The name of a directed link. Node names never contain `>`. */
function linkName(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}

/** The combined state of these effects. O(size of the effects). */
export function unionOf(effects: readonly FaultEffect[]): ClusterState {
  const down = new Map<NodeId, DownMode>();
  const paused = new Set<NodeId>();
  const clocks = new Map<NodeId, number>();
  const links = new Map<string, LinkRule>();
  for (const effect of effects) {
    for (const { node, by } of effect.down ?? []) down.set(node, moreSevere(by, down.get(node) ?? by));
    for (const node of effect.paused ?? []) paused.add(node);
    for (const { node, offsetMs } of effect.clocks ?? [])
      clocks.set(node, (clocks.get(node) ?? 0) + offsetMs);
    for (const { from, to, rule } of effect.links ?? []) {
      const name = linkName(from, to);
      const other = links.get(name);
      const whole = { ...openLink, ...rule };
      links.set(name, other === undefined ? whole : combined(other, whole));
    }
  }
  for (const [node, offsetMs] of clocks) if (offsetMs === 0) clocks.delete(node);
  for (const [name, rule] of links) if (isOpen(rule)) links.delete(name);
  const custom = effects.flatMap((effect) => effect.custom ?? []);
  // A disk has one trouble at a time, and the earliest entry keeps it.
  const troubles = effects.flatMap(({ disks = [] }) => disks).reverse();
  const disks = new Map(troubles.map(({ node, trouble }) => [node, trouble]));
  return {
    down,
    paused,
    clocks,
    links,
    ...(disks.size > 0 && { disks }),
    ...(custom.length > 0 && { custom }),
  };
}

/** From least to most destructive. */
const severity: readonly DownMode[] = ['stop', 'kill', 'flip', 'tear', 'cut', 'erase'];

function moreSevere(a: DownMode, b: DownMode): DownMode {
  return severity.indexOf(a) >= severity.indexOf(b) ? a : b;
}

const strictness: readonly LinkRule['mode'][] = ['pass', 'hold', 'silent', 'drop', 'reset', 'refuse'];

/**
 * Combines two rules on one link: the stricter mode, summed delays, independent probabilities, the lower bandwidth.
 */
export function combined(a: LinkRule, b: LinkRule): LinkRule {
  return {
    mode: strictness.indexOf(a.mode) >= strictness.indexOf(b.mode) ? a.mode : b.mode,
    delayMs: a.delayMs + b.delayMs,
    jitterMs: a.jitterMs + b.jitterMs,
    resetRatio: either(a.resetRatio, b.resetRatio),
    duplicateRatio: either(a.duplicateRatio, b.duplicateRatio),
    bytesPerSecond:
      a.bytesPerSecond === null || b.bytesPerSecond === null
        ? (a.bytesPerSecond ?? b.bytesPerSecond)
        : Math.min(a.bytesPerSecond, b.bytesPerSecond),
    ...((a.isOvertaken ?? b.isOvertaken) && { isOvertaken: true }),
  };
}

/** The probability that at least one of two independent events happens. */
function either(a: number, b: number): number {
  return a === 0 || b === 0 ? a + b : 1 - (1 - a) * (1 - b);
}

function isOpen(rule: LinkRule): boolean {
  return sameRule(rule, openLink);
}

function sameRule(a: LinkRule, b: LinkRule): boolean {
  return (
    a.mode === b.mode &&
    a.delayMs === b.delayMs &&
    a.jitterMs === b.jitterMs &&
    a.resetRatio === b.resetRatio &&
    a.duplicateRatio === b.duplicateRatio &&
    a.bytesPerSecond === b.bytesPerSecond &&
    a.isOvertaken === b.isOvertaken
  );
}

/** The state without the nodes that `actions` discard. */
export function withoutDiscarded(state: ClusterState, actions: readonly ClusterAction[]): ClusterState {
  const down = new Map(state.down);
  const paused = new Set(state.paused);
  const clocks = new Map(state.clocks);
  for (const action of actions) {
    if (action.kind !== 'discard') continue;
    down.delete(action.node);
    paused.delete(action.node);
    clocks.delete(action.node);
  }
  return { ...state, down, paused, clocks };
}

/** Actions that may run in any order, and the state once they have taken effect. */
export interface Transition {
  readonly actions: readonly ClusterAction[];
  readonly next: ClusterState;
}

/**
 * One step from the current state towards the desired one. Call again with `next` until there are no actions:
 * starting and then pausing a node, or resuming and then stopping it, takes two steps.
 *
 * - SIGKILL ends a paused process, and the pause with it. SIGTERM would stay pending, so a node is resumed before
 *   `stop`.
 * - A node that is down is not paused. It is paused after it restarts, if an entry still requires that.
 * - A clock is set in any node state, but never in the same batch as another action on that node.
 * - A node loses power before a trouble of its disk ends, or one begins that it meets at its start. During one, any end is a power loss,
 *   or it would go on from a cache that has data which the disk has not.
 * - The process and the clock of a node that is still `starting` are left for a later step.
 */
export function transition(
  current: ClusterState,
  desired: ClusterState,
  nodes: readonly NodeId[],
  starting: ReadonlySet<NodeId> = new Set(),
): Transition {
  const settled = nodes.filter((node) => !starting.has(node));
  const actions: ClusterAction[] = [];
  const down = new Map(current.down);
  const paused = new Set(current.paused);
  const disks = new Map(current.disks);
  for (const node of settled) {
    const had = disks.get(node);
    const trouble = nextTrouble(had, desired.disks?.get(node));
    const restarts = trouble === undefined || needsRestart(trouble);
    const wanted = desired.down.get(node);
    const by = had !== undefined && (wanted === 'kill' || wanted === 'stop') ? 'cut' : wanted;
    if (trouble !== had && restarts && !isDamage(down.get(node))) {
      actions.push(downAction(node, 'cut'));
      down.set(node, 'cut');
      paused.delete(node);
    } else if (trouble !== had) {
      actions.push({ kind: 'disk', node, trouble: trouble ?? null });
      if (trouble === undefined) disks.delete(node);
      else disks.set(node, trouble);
    } else if (by !== undefined) {
      if (down.has(node)) continue;
      if (by === 'stop' && paused.has(node)) {
        actions.push({ kind: 'resume', node });
      } else {
        actions.push(downAction(node, by));
        down.set(node, by);
      }
      paused.delete(node);
    } else if (down.has(node)) {
      actions.push({ kind: 'start', node });
      down.delete(node);
    } else if (desired.paused.has(node) !== paused.has(node)) {
      actions.push({ kind: desired.paused.has(node) ? 'pause' : 'resume', node });
      if (desired.paused.has(node)) paused.add(node);
      else paused.delete(node);
    }
  }
  const clocks = appendClockActions(current.clocks, desired.clocks, settled, actions);
  actions.push(...linkActions(current.links, desired.links, nodes));
  actions.push(...customActions(current, desired, 'stop'), ...customActions(desired, current, 'start'));
  const { disks: _, ...others } = desired;
  return { actions, next: { ...others, down, paused, clocks, ...(disks.size > 0 && { disks }) } };
}

/** One trouble ends before the next begins, so that its damage is repaired. */
function nextTrouble(
  had: DiskTrouble | undefined,
  desired: DiskTrouble | undefined,
): DiskTrouble | undefined {
  return had === undefined || desired === had || desired?.kind === 'over' ? desired : undefined;
}

function isDamage(mode: DownMode | undefined): boolean {
  return mode === 'cut' || mode === 'tear' || mode === 'flip';
}

/** One action for each custom fault and node that `state` has and `other` lacks. */
function customActions(state: ClusterState, other: ClusterState, step: 'start' | 'stop'): ClusterAction[] {
  const known = [...(other.custom ?? [])];
  return (state.custom ?? []).flatMap(({ fault, node }) => {
    if (known.some((one) => one.fault === fault && one.node === node)) return [];
    known.push({ fault, node });
    return [{ kind: 'custom', fault, node, step }];
  });
}

function downAction(node: NodeId, by: DownMode): ClusterAction {
  if (by === 'erase') return { kind: 'kill', node, erases: true };
  return by === 'kill' || by === 'stop' ? { kind: by, node } : { kind: 'kill', node, damage: by };
}

/** Appends clock actions for the nodes that have no other action in this batch. Returns the resulting offsets. */
function appendClockActions(
  current: ClusterState['clocks'],
  desired: ClusterState['clocks'],
  nodes: readonly NodeId[],
  actions: ClusterAction[],
): ClusterState['clocks'] {
  if (current.size === 0 && desired.size === 0) return current;
  const busy = new Set(actions.map((action) => (action.kind === 'link' ? action.from : action.node)));
  const clocks = new Map(current);
  for (const node of nodes) {
    const offsetMs = desired.get(node) ?? 0;
    if (busy.has(node) || offsetMs === (current.get(node) ?? 0)) continue;
    actions.push({ kind: 'clock', node, offsetMs });
    if (offsetMs === 0) clocks.delete(node);
    else clocks.set(node, offsetMs);
  }
  return clocks;
}

function linkActions(
  current: ClusterState['links'],
  desired: ClusterState['links'],
  nodes: readonly NodeId[],
): ClusterAction[] {
  if (current === desired || (current.size === 0 && desired.size === 0)) return [];
  const actions: ClusterAction[] = [];
  for (const from of nodes) {
    for (const to of nodes) {
      const name = linkName(from, to);
      const rule = desired.get(name) ?? openLink;
      if (!sameRule(current.get(name) ?? openLink, rule)) actions.push({ kind: 'link', from, to, rule });
    }
  }
  return actions;
}

/**
 * Whether an effect hits the leader: it is removed, down, paused or skewed, or lacks undisturbed two-way links to a
 * majority.
 */
export function hitsLeader(effect: FaultEffect, nodes: readonly NodeId[], leader: NodeId | null): boolean {
  if (leader === null) return false;
  if (effect.members?.leaves === leader) return true;
  if (nodesHitBy(effect).includes(leader)) return true;
  const { links = [] } = effect;
  const leaderLinks = links.filter(({ from, to }) => from === leader || to === leader);
  const disturbed = new Set(leaderLinks.flatMap(({ from, to }) => [from, to]));
  disturbed.delete(leader);
  return nodes.filter((node) => !disturbed.has(node)).length <= nodes.length / 2;
}

/** The nodes on whose processes an effect acts. */
export function nodesHitBy({
  down = [],
  paused = [],
  clocks = [],
  disks = [],
  custom = [],
}: FaultEffect): readonly NodeId[] {
  return [...down, ...clocks, ...disks, ...custom].map(({ node }) => node).concat(paused);
}

/** Actions that restore a cluster to health from an unknown state. */
export function repairActions(nodes: readonly NodeId[]): readonly ClusterAction[] {
  return nodes.flatMap((node): ClusterAction[] => [
    { kind: 'start', node },
    { kind: 'resume', node },
    { kind: 'clock', node, offsetMs: 0 },
    ...nodes
      .filter((to) => to !== node)
      .map((to): ClusterAction => ({ kind: 'link', from: node, to, rule: openLink })),
  ]);
}
