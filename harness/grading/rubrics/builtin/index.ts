/** The built-in rubrics by name: one per model, and one for a whole course. */
import type { Rubric } from '../../../contract/grading.ts';
import { causal } from './causal.ts';
import { course } from './course.ts';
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
  course,
};
