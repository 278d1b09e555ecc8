/**
 * Separate quorum sizes for elections and for commits, as in Flexible Paxos (Howard, Malkhi & Spiegelman 2016).
 *
 * A commit quorum also confirms reads, extends leases and keeps a leader in office: each of these has to rule out an
 * election. A quorum read asks an election quorum, because it has to find every committed entry.
 */
import { nodeNumber, type NodeId } from '../../harness/base/ids.ts';
import { OptionsError } from '../../harness/contract/options.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import { majority } from '../kernel/quorum.ts';
import { parseOptions, type RaftOptions } from './options.ts';

export type QuorumKind = 'electionQuorum' | 'commitQuorum';

/** Whether the sizes are fixed numbers. The membership then cannot change. */
export function hasFixedQuorums({ electionQuorum, commitQuorum }: RaftOptions): boolean {
  return electionQuorum > 0 || commitQuorum > 0;
}

/** The election quorum defaults to the smallest that is safe. */
export function quorumSizes(options: RaftOptions, nodes: number): Record<QuorumKind, number> {
  const commitQuorum = options.commitQuorum || majority(nodes);
  const electionQuorum = options.electionQuorum || Math.max(majority(nodes), nodes - commitQuorum + 1);
  return { electionQuorum, commitQuorum };
}

/**
 * Null if the sizes are safe. Flexible Paxos needs only that the two kinds intersect, because each ballot belongs to one
 * proposer. Raft's candidates share terms, so election quorums must also intersect each other.
 */
export function whyUnsafe(options: RaftOptions): string | null {
  const { voters } = options;
  if (options.electionQuorum === 0) return null;
  if (voters === 0) return 'whether the quorums intersect depends on the size of the cluster';
  const { electionQuorum, commitQuorum } = quorumSizes(options, voters);
  if (electionQuorum < majority(voters))
    return `an election quorum of ${electionQuorum} is no majority of ${voters}, so two candidates may win the same term`;
  if (electionQuorum + commitQuorum <= voters)
    return `an election quorum of ${electionQuorum} and a commit quorum of ${commitQuorum} need not intersect among ${voters} nodes, so a new leader may lack committed entries`;
  return null;
}

/** Resolves fixed quorums for a cluster size. Throws `OptionsError` if they, or the first leader, do not fit it. */
export function sizedQuorums(values: OptionValues, nodes: number): OptionValues {
  const options = parseOptions(values);
  const { firstLeader, voters } = options;
  const problems: string[] = [];
  for (const name of ['electionQuorum', 'commitQuorum'] as const) {
    const size = options[name];
    if (!Number.isInteger(size)) problems.push(`option "${name}" must be a whole number, not ${size}`);
    else if (size > nodes) problems.push(`${name} is ${size}, but the cluster has only ${nodes} nodes`);
  }
  if (voters !== 0 && voters !== nodes)
    problems.push(
      `voters is ${voters}, but the cluster has ${nodes} nodes. Leave voters out, and use --nodes`,
    );
  if (firstLeader !== '' && nodeNumber(firstLeader as NodeId) > nodes)
    problems.push(`firstLeader is ${firstLeader}, but the cluster has only ${nodes} nodes`);
  if (problems.length > 0) throw new OptionsError(problems);
  return hasFixedQuorums(options) ? { ...values, ...quorumSizes(options, nodes), voters: nodes } : values;
}
