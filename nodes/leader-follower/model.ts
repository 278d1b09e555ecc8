/** The leader–follower model definition. */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Claim } from '../../harness/contract/claim.ts';
import type { NodeModel } from '../kernel/model.ts';
import { majority } from '../kernel/quorum.ts';
import { anyOf, type Needs, type Redundancy } from '../../harness/contract/redundancy.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import { transportOption } from '../../harness/contract/transport.ts';
import { localReadsClaim, logModel, logConvergence } from '../log/model.ts';
import { frequentSnapshots } from '../log/options.ts';
import { logStatusCodec } from '../log/statusCodec.ts';
import { bugSpecs } from './bugs.ts';
import { copiesOf } from './confirmations.ts';
import { LeaderFollowerCore } from './core.ts';
import { display } from './display.ts';
import { routes, servedRoutes, toWireResponse } from './http.ts';
import { invariants } from './invariants.ts';
import type { Entry, LeaderFollowerProtocol } from './messages.ts';
import { messageSchemas } from './messageSchemas.ts';
import { optionSpecs, parseOptions, type LeaderFollowerOptions } from './options.ts';

/** Whether a failover may lose acknowledged writes. A numeric `ack` may be less than a majority. */
function mayLoseWrites(values: OptionValues): boolean {
  const { ack, failover } = parseOptions(values);
  return failover !== 'none' && ack !== 'majority' && ack !== 'all';
}

/**
 * Whether reads are as current as the leader's state, or may return any node's local state. Without failover, entries
 * are visible before a majority has them, so a quorum read may miss a visible entry.
 */
function readersOf({ failover, reads, proxy, proxyReads }: LeaderFollowerOptions): 'leader' | 'any' {
  if (!proxy || proxyReads !== 'quorum') return reads;
  return failover === 'none' ? 'any' : 'leader';
}

function claim(values: OptionValues): Claim {
  const options = parseOptions(values);
  const { failover, heartbeatInterval, heartbeatTimeout } = options;
  const reads = readersOf(options);
  const converges = logConvergence(heartbeatTimeout, heartbeatInterval);
  if (mayLoseWrites(values)) {
    const because = 'a failover loses acknowledged writes that had not reached a majority';
    // If only the leader serves reads, there are no other nodes to compare for convergence.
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

function redundancy(values: OptionValues, nodes: readonly NodeId[]): readonly Redundancy[] {
  const options = parseOptions(values);
  const { toAck } = copiesOf(options, nodes.length);
  const read = readNeeds(options, nodes);
  if (read === null) return [];
  if (options.failover === 'none') {
    const write = [...anyOf(1, nodes.slice(0, 1)), ...anyOf(toAck - 1, nodes.slice(1))];
    return [{ read, write, copies: write }];
  }
  // A leader steps down without a majority, and a failover discards a write that its majority lacks.
  const quorum = majority(nodes.length);
  const copies = toAck + quorum > nodes.length ? anyOf(toAck, nodes) : null;
  return [{ read, write: anyOf(Math.max(toAck, quorum), nodes), copies }];
}

/** Null if the nodes that are up do not determine whether reads succeed. */
function readNeeds(options: LeaderFollowerOptions, nodes: readonly NodeId[]): Needs | null {
  const { failover, reads, proxy, proxyReads } = options;
  const isFixed = failover === 'none';
  const leader = isFixed ? anyOf(1, nodes.slice(0, 1)) : anyOf(majority(nodes.length), nodes);
  // Without a leader, a quorum read waits forever if a write was under way.
  if (proxy && proxyReads === 'quorum') return isFixed ? null : leader;
  if (reads === 'leader') return leader;
  // Proxies keep reading from the last leader, which may or may not be in a surviving minority.
  if (proxy && proxyReads === 'leader') return isFixed ? leader : null;
  return anyOf(1, nodes);
}

export const leaderFollower: NodeModel<LeaderFollowerProtocol> = {
  name: 'leader-follower',
  summary: 'a leader replicates its log to followers, with configurable acknowledgements, failover and reads',
  nodesDefault: 3,
  ...logModel,
  survives: () => ['partitions', 'crashes', 'pauses', 'poor-links', 'clocks', 'disks'],
  // If a failover loses an applied request, the next leader treats its retry as new.
  deduplicates: (options) => !mayLoseWrites(options),
  options: [...optionSpecs, transportOption],
  situationDefaults: frequentSnapshots,
  bugs: bugSpecs,
  invariants,
  statusCodec: logStatusCodec((entry: Entry) => entry.epoch),
  display,
  routes,
  messageSchemas,
  servedRoutes: (options) => servedRoutes(parseOptions(options).machine),
  claim: (options) => ({
    ...claim(options),
    writeOrder: 'log',
    ...(!mayLoseWrites(options) && { catchesUp: true }),
  }),
  redundancy,
  failoverTimeoutMs: (values) => {
    const { failover, heartbeatTimeout } = parseOptions(values);
    return failover === 'none' ? null : heartbeatTimeout;
  },
  stores: (message) =>
    message.type === 'install' || (message.type === 'append' && message.entries.length > 0),
  toWireResponse,
  firstLeads: true,
  leader: ({ leader, epoch }) => ({ leader, term: epoch }),
  commitField: 'safeIndex',
  create: (init) => new LeaderFollowerCore(init),
};
