/** The catalogue of correct styles and planted mistakes, with a family for each model. See README.md. */
import { causal } from './families/causal.ts';
import { crdt } from './families/crdt.ts';
import { eventual } from './families/eventual.ts';
import { leaderFollower } from './families/leaderFollower.ts';
import { quorum } from './families/quorum.ts';
import { raft } from './families/raft.ts';
import type { Family } from './family.ts';

export const families: readonly Family[] = [causal, crdt, eventual, leaderFollower, quorum, raft];
