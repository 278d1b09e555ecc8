/** The built-in rubric of each model, by the model's name. */
import type { Rubric } from '../../../contract/grading.ts';
import { causal } from './causal.ts';
import { crdt } from './crdt.ts';
import { eventual } from './eventual.ts';
import { leaderFollower, raft } from './leaders.ts';
import { quorum } from './quorum.ts';

export const rubrics: Readonly<Record<string, Rubric>> = {
  causal,
  crdt,
  eventual,
  'leader-follower': leaderFollower,
  quorum,
  raft,
};
