/**
 * The eventual model definition: its claims for each set of options, the faults it tolerates, and its constructor.
 *
 * A client that stays on one node reads its own writes. This is not claimed, because runs would then pin clients to
 * nodes.
 */
import { gossipConvergence } from '../kernel/gossip.ts';
import type { Claim } from '../../harness/contract/claim.ts';
import type { NodeModel } from '../kernel/model.ts';
import { localRedundancy } from '../../harness/contract/redundancy.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import { transportOption } from '../../harness/contract/transport.ts';
import { bugSpecs } from './bugs.ts';
import { EventualCore } from './core.ts';
import { display } from './display.ts';
import { onResponse, carried, routes, toWireResponse } from './http.ts';
import { invariants } from './invariants.ts';
import type { EventualProtocol } from './messages.ts';
import { messageSchemas } from './messageSchemas.ts';
import { optionSpecs, parseOptions } from './options.ts';

function claim(values: OptionValues): Claim {
  const { syncInterval, resolve } = parseOptions(values);
  return {
    guarantees: ['convergence', 'no-lost-writes'],
    because:
      'replicas exchange all versions, and merging gives the same result in any order; a write is replaced only by a causally later write, or by a concurrent one that wins on every node',
    converges: gossipConvergence(syncInterval),
    ...(resolve === 'siblings' && { siblings: true }),
  };
}

export const eventual: NodeModel<EventualProtocol> = {
  name: 'eventual',
  summary:
    'an eventually consistent key–value store with version vectors and anti-entropy; every node serves reads and writes',
  nodesDefault: 3,
  workloads: ['register', 'deletion', 'session'],
  api: 'key-value',
  survives: () => ['partitions', 'crashes', 'pauses', 'poor-links', 'clocks', 'disks'],
  deduplicates: false,
  options: [...optionSpecs, transportOption],
  bugs: bugSpecs,
  invariants,
  display,
  routes,
  messageSchemas,
  claim: (options) => ({ ...claim(options), writeOrder: 'merged' }),
  redundancy: (_, nodes) => [localRedundancy(nodes)],
  carried,
  onResponse,
  stores: ({ type }) => type === 'sync',
  toWireResponse,
  leaderless: true,
  leader: () => null,
  create: (init) => new EventualCore(init),
};
