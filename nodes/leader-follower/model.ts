/** The leader–follower model as hosts and harness see it. */
import type { Claim, NodeModel, OptionValues } from '../kernel/model.ts';
import { transportOption } from '../kernel/transport.ts';
import { localReadsClaim, logModel, logSettling } from '../log/model.ts';
import { bugSpecs } from './bugs.ts';
import { LeaderFollowerCore } from './core.ts';
import { routes, servedRoutes, toAnswer } from './http.ts';
import { invariants } from './invariants.ts';
import type { LeaderFollowerProtocol } from './messages.ts';
import { messageSchemas } from './messageSchemas.ts';
import { optionSpecs, parseOptions, type LeaderFollowerOptions } from './options.ts';

/** Whether a change of leaders may lose what was answered. A number of confirmations may be less than a majority. */
function mayLose(values: OptionValues): boolean {
  const { ack, failover } = parseOptions(values);
  return failover !== 'none' && ack !== 'majority' && ack !== 'all';
}

/**
 * Whose state reads show: the leader's, or something that is as current; or that of any node as it is. Without failover
 * entries are shown before a majority has them, so that the logs of a majority do not say what was shown.
 */
function readersOf({ failover, reads, proxy, proxyReads }: LeaderFollowerOptions): 'leader' | 'any' {
  if (!proxy || proxyReads !== 'quorum') return reads;
  return failover === 'none' ? 'any' : 'leader';
}

function claim(values: OptionValues): Claim {
  const options = parseOptions(values);
  const { failover, heartbeatInterval, heartbeatTimeout } = options;
  const reads = readersOf(options);
  const converges = logSettling(heartbeatTimeout, heartbeatInterval);
  if (mayLose(values)) {
    const because = 'a failover loses acknowledged writes that had not reached a majority';
    // Where the leader alone answers reads, there is nobody else whose answers could agree with its own.
    if (reads === 'leader') return { guarantees: [], because };
    return {
      guarantees: ['convergence'],
      because: `${because}; all nodes eventually adopt the log of the last leader`,
      converges,
    };
  }
  if (reads === 'any') return localReadsClaim(options.proxy, converges);
  return {
    guarantees: ['linearizable', 'strict-serializable'],
    because: options.proxy
      ? 'no acknowledged write is lost, and a read sees every write that was acknowledged before it arrived'
      : failover === 'none'
        ? 'one fixed leader serves all reads and writes from a durable log'
        : 'acknowledged writes are durable on a majority, failover promotes the most up-to-date node of a majority, and the leader confirms its leadership before it serves a read',
  };
}

export const leaderFollower: NodeModel<LeaderFollowerProtocol> = {
  name: 'leader-follower',
  summary: 'a leader replicates its log to followers, with configurable acknowledgements, failover and reads',
  nodesDefault: 3,
  ...logModel,
  survives: () => ['partitions', 'crashes', 'pauses', 'poor-links', 'clocks', 'disks'],
  // A request that was applied, and lost with its leader, is a new one to the next leader.
  deduplicates: (options) => !mayLose(options),
  options: [...optionSpecs, transportOption],
  bugs: bugSpecs,
  invariants,
  routes,
  messageSchemas,
  servedRoutes: (options) => servedRoutes(parseOptions(options).machine),
  claim,
  stores: (message) =>
    message.type === 'install' || (message.type === 'append' && message.entries.length > 0),
  toAnswer,
  firstLeads: true,
  leader: ({ leader, epoch }) => ({ leader, term: epoch }),
  create: (init) => new LeaderFollowerCore(init),
};
