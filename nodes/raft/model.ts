/** Raft's model definition: its claims for each set of options, the faults it tolerates, and its constructor. */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Claim } from '../../harness/contract/claim.ts';
import type { FaultKind, OptionValues } from '../../harness/contract/system.ts';
import type { NodeModel } from '../kernel/model.ts';
import { anyOf, type Redundancy } from '../../harness/contract/redundancy.ts';
import { transportOption } from '../../harness/contract/transport.ts';
import { logGuarantees, localReadsClaim, logModel, logConvergence } from '../log/model.ts';
import { frequentSnapshots } from '../log/options.ts';
import { logStatusCodec } from '../log/statusCodec.ts';
import { bugSpecs } from './bugs.ts';
import { RaftCore } from './core.ts';
import { display } from './display.ts';
import { describe } from './describe.ts';
import { membership, routes, servedRoutes, toWireResponse } from './http.ts';
import { invariants } from './invariants.ts';
import type { Entry, RaftProtocol } from './messages.ts';
import { messageSchemas } from './messageSchemas.ts';
import { clockDriftRatio, optionSpecs, parseOptions, type RaftOptions } from './options.ts';
import { hasFixedQuorums, quorumSizes, sizedQuorums, whyUnsafe } from './quorums.ts';

/**
 * The claim with `proxy=on`. Proxies move between nodes, and forget on restart which node they used, so guarantees
 * that require a client to stay on one node do not apply.
 */
function claimBehindProxies(options: RaftOptions): Claim {
  const { reads, proxyReads } = options;
  if (proxyReads === 'quorum') {
    return {
      guarantees: ['linearizable', 'strict-serializable'],
      because: `every write goes through the log, and a read waits until its node has applied the highest log index reported by ${hasFixedQuorums(options) ? 'an election quorum' : 'a majority'}`,
    };
  }
  if (reads === 'read-index' || reads === 'lease') {
    return {
      guarantees: ['linearizable', 'strict-serializable'],
      because:
        'every write goes through the log, and a node serves a read only after applying the log up to an index that the leader has confirmed',
    };
  }
  return localReadsClaim(true, logConvergence(options.electionTimeoutMs, options.heartbeatMs));
}

function claim(values: OptionValues): Claim {
  const options = parseOptions(values);
  const flaw = whyUnsafe(options);
  if (flaw !== null) return { guarantees: [], because: flaw };
  if (options.proxy) return claimBehindProxies(options);
  const quorum = hasFixedQuorums(options)
    ? 'a commit quorum, which intersects every election quorum,'
    : 'a majority';
  switch (options.reads) {
    case 'read-index':
      return {
        guarantees: ['linearizable', 'strict-serializable'],
        because: `every write goes through the log, and the leader confirms its leadership with ${quorum} before it serves a read`,
      };
    case 'lease':
      return {
        guarantees: ['linearizable', 'strict-serializable'],
        because: `no other leader can be elected during a lease, provided that monotonic clocks drift apart by less than ${clockDriftRatio * 100} %`,
      };
    case 'leader':
      return {
        guarantees: ['sequential', 'ccv', ...logGuarantees],
        because:
          'a deposed leader may serve stale reads, but a client that stays on one node sees the log in order',
        sessions: 'one-node',
      };
    case 'follower':
      return localReadsClaim(false, logConvergence(options.electionTimeoutMs, options.heartbeatMs));
  }
}

/** Proxies know only the initial nodes, so they rule out membership changes. So do quorums of a fixed size. */
function survives(values: OptionValues): readonly FaultKind[] {
  const options = parseOptions(values);
  const members = options.proxy || hasFixedQuorums(options) ? [] : (['members'] as const);
  return ['partitions', 'crashes', ...members, 'pauses', 'poor-links', 'clocks', 'disks'];
}

/** The leader may be among the nodes that are down, so a commit quorum alone is not enough. */
function redundancy(values: OptionValues, nodes: readonly NodeId[]): readonly Redundancy[] {
  const options = { ...parseOptions(values), voters: nodes.length };
  if (whyUnsafe(options) !== null) return [];
  const { reads, checkQuorum, proxy, proxyReads } = options;
  const { electionQuorum, commitQuorum } = quorumSizes(options, nodes.length);
  const quorum = anyOf(Math.max(electionQuorum, commitQuorum), nodes);
  const copies = anyOf(commitQuorum, nodes);
  const withReads = (read: Redundancy['read']): Redundancy[] => [{ read, write: quorum, copies }];
  if (proxy && proxyReads === 'quorum') return withReads(quorum);
  // In these two cases, a minority serves reads only if it includes the last leader.
  if (reads === 'leader' && !checkQuorum) return [];
  if (reads === 'follower' && proxy && proxyReads === 'leader') return [];
  return withReads(reads === 'follower' ? anyOf(1, nodes) : quorum);
}

export const raft: NodeModel<RaftProtocol> = {
  name: 'raft',
  summary: "Raft as in Ongaro's thesis, replicating a key–value store",
  nodesDefault: 5,
  ...logModel,
  sized: (options, nodes) => sizedQuorums(logModel.sized(options), nodes),
  survives,
  deduplicates: true,
  options: [...optionSpecs, transportOption],
  situationDefaults: frequentSnapshots,
  bugs: bugSpecs,
  invariants,
  statusCodec: logStatusCodec((entry: Entry) => entry.term),
  display,
  describe,
  routes,
  messageSchemas,
  servedRoutes: (options) => servedRoutes(parseOptions(options).machine),
  membership,
  claim: (options) => ({
    ...claim(options),
    writeOrder: 'log',
    ...(whyUnsafe(parseOptions(options)) === null && { catchesUp: true }),
  }),
  redundancy,
  hasSpecialQuorums: (options) => hasFixedQuorums(parseOptions(options)),
  failoverTimeoutMs: (options) => parseOptions(options).electionTimeoutMs,
  stores: (message) =>
    message.type === 'install-snapshot' || (message.type === 'append-entries' && message.entries.length > 0),
  toWireResponse,
  leader: ({ leader, term }) => ({ leader, term }),
  commitField: 'commitIndex',
  create: (init) => new RaftCore(init),
};
