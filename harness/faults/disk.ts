/**
 * Power loss. Nodes are killed, and their unsynced writes are damaged before they restart: truncated, torn (later
 * data reached the disk but earlier data did not), or bit-flipped. Synced data is never touched, so a system that
 * syncs before it responds survives. A kill alone cannot reveal a missing sync, because the operating system keeps
 * the written data.
 */
import type { NodeId } from '../base/ids.ts';
import type { RunConfig } from '../contract/config.ts';
import { isBadDisk } from '../contract/diskTrouble.ts';
import type { Fault, FaultEffect } from './fault.ts';
import { choiceOf, namedNodes, pickWeighted, resolveTarget, targets, type Target } from './targets.ts';

const damages = ['cut', 'tear', 'flip'] as const;

const weights: Readonly<Record<Target, number>> = { one: 2, minority: 2, majority: 2, all: 2, leader: 3 };

export const disk: Fault = {
  name: 'disk',
  meaning: 'kills a node, then truncates, tears or corrupts its unsynced writes before it restarts',
  kind: 'disks',
  evidence: ['power-lost', 'data-reached'],
  simulated: 'seldom',
  plot: { color: '#5a6c1d', label: 'disk' },
  lasts: { min: 0.08, max: 0.6 },
  defaults: { damage: 'cut' },
  generate: (prng, { aim, damages: allowed = damages }) => {
    const target = pickWeighted(prng, weights);
    return { target: aim ?? target, damage: prng.pick(allowed) };
  },
  effect: (params, view, prng) => {
    const damage = choiceOf(params, 'damage', damages);
    const named = namedNodes(params, view);
    const target = named === null ? choiceOf(params, 'target', targets) : 'named';
    const nodes = target === 'named' ? (named ?? []) : resolveTarget(target, view, prng);
    if ('unavailable' in nodes) return nodes;
    return { down: nodes.map((node) => ({ node, by: damage })), resolved: { target, nodes, mode: damage } };
  },
};

/** The nodes whose disks an effect damages. */
export function damagedBy(effect: FaultEffect): readonly NodeId[] {
  return (effect.down ?? []).flatMap(({ node, by }) =>
    damages.some((damage) => damage === by) ? [node] : [],
  );
}

/** The fault with which rounds take a node down. Only a program that claims to survive power loss has `disk` in them. */
export function crashOf({ faults, submission, maelstrom }: RunConfig): 'disk' | 'kill' {
  const isClaimed = (submission?.manifest ?? maelstrom)?.survivesPowerLoss === true;
  return isClaimed && faults.includes(disk.name) ? 'disk' : 'kill';
}

/** Whether a run with these faults has power losses. Each trouble of a disk ends with one. */
export function losesPower(faults: readonly string[]): boolean {
  return faults.some((name) => name === disk.name || isBadDisk(name));
}
