/** What the start of a fault says about the leader. A fault may aim at a guess, but the history states only what is known. */
import type { NodeId } from '../base/ids.ts';
import type { JsonObject } from '../base/json.ts';
import type { LeaderSource } from '../contract/faultEvent.ts';
import { hitsLeader } from './clusterState.ts';
import type { ClusterView, FaultEffect } from './fault.ts';

/** What is known about the leader, and whom to tell when a fault may change that. */
export interface LeaderKnowledge {
  readonly leader: NodeId | null;
  readonly source: LeaderSource;
  onLeaderHit(): void;
  onGuess(): void;
}

/**
 * The effect as the history should describe it, and the leader's fields in its start event. `target` is the node that
 * stood for the leader. Without `knowledge`, it is the leader.
 */
export function aimedEffect(
  effect: FaultEffect,
  { nodes, leader: target }: ClusterView,
  knowledge: LeaderKnowledge | undefined,
): { readonly effect: FaultEffect; readonly fields: JsonObject } {
  const leader = target === null || knowledge === undefined ? target : knowledge.leader;
  const leaderFrom = knowledge?.source ?? 'state';
  const leaderHit = hitsLeader(effect, nodes, leader);
  const fields = leaderFrom === 'state' ? { leader, leaderHit } : { leader, leaderHit, leaderFrom };
  if (leaderHit) knowledge?.onLeaderHit();
  if (effect.resolved['target'] !== 'leader' || leader === target) return { effect, fields };
  knowledge?.onGuess();
  const aim = effect.resolved['shape'] === undefined ? { target: 'one' } : { target: 'one', shape: 'one' };
  return { effect: { ...effect, resolved: { ...effect.resolved, ...aim } }, fields };
}
