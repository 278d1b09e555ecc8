/** A notation for samples of Raft's state, a tenth of a second apart. */
import { nodeId } from '../../../../harness/base/ids.ts';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { RaftCheck, type RaftVerdict } from '../../../../harness/checkers/raft/raftCheck.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';

/** A node's number and state, or its restart. */
export type Step = readonly [node: number, state: JsonObject | 'restart'];

const as =
  (role: string) =>
  (node: number, term: number, more: JsonObject = {}): Step => [node, { role, term, ...more }];
export const [leader, candidate, follower] = [as('leader'), as('candidate'), as('follower')];
/** Long enough for a node to have stored it. */
export const held = (step: Step): Step[] => Array.from({ length: 12 }, () => step);
export const logOf = (commit: number, ...log: number[]): JsonObject => ({ commit, log });
/** All nodes get the same log, as after a run's recovery, and then commit one more entry. */
export const healed = (term: number, ...log: number[]): Step[] =>
  [log, [...log, term]].flatMap((terms) =>
    [1, 2, 3].map((node) => follower(node, term, logOf(terms.length, ...terms))),
  );

export function verdictOf(
  steps: readonly Step[],
  isAtomic = true,
  check = new RaftCheck(isAtomic ? { isAtomic } : {}),
): RaftVerdict {
  const lives = new Map<number, number>();
  for (const [at, [node, state]] of steps.entries()) {
    const life = lives.get(node) ?? 0;
    const times = { askedNs: at * 100e6, timeNs: at * 100e6 };
    if (state === 'restart') lives.set(node, life + 1);
    else check.add({ node: nodeId(node), life, isSimulatedRoute: true, ...times, ...readRaft(state) });
  }
  return check.verdict();
}
