/** The causal model definition: its claims for each set of options, the faults it tolerates, and its constructor. */
import { gossipConvergence } from '../kernel/gossip.ts';
import type { Claim } from '../../harness/contract/claim.ts';
import type { NodeModel } from '../kernel/model.ts';
import { localRedundancy } from '../../harness/contract/redundancy.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import { transportOption } from '../../harness/contract/transport.ts';
import { bugSpecs } from './bugs.ts';
import { CausalCore } from './core.ts';
import { display } from './display.ts';
import { routes, toWireResponse } from './http.ts';
import { invariants } from './invariants.ts';
import type { CausalProtocol } from './messages.ts';
import { messageSchemas } from './messageSchemas.ts';
import { optionSpecs, parseOptions } from './options.ts';

function claim(values: OptionValues): Claim {
  const { sessions, syncInterval } = parseOptions(values);
  const rule =
    sessions === 'sticky'
      ? 'a session stays on one node'
      : 'a node serves a session only after applying everything the session has seen';
  return {
    guarantees: ['ccv', 'convergence', 'no-lost-writes'],
    because: `a write is applied after all its dependencies, ${rule}, and conflicts are resolved by a total order that extends causality`,
    sessions: sessions === 'sticky' ? 'one-node' : 'roaming',
    converges: gossipConvergence(syncInterval),
  };
}

export const causal: NodeModel<CausalProtocol> = {
  name: 'causal',
  summary:
    'a causal+ key–value store: every node serves reads and writes, and applies writes in causal order',
  nodesDefault: 3,
  workloads: ['register', 'session'],
  unsuited: {
    deletion: 'a deleted key looks like one that was never written, which hides causal order',
    inventory: 'it tests the convergence of stock levels, not causal order',
  },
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
  stores: ({ type }) => type === 'writes' || type === 'state',
  toWireResponse,
  leaderless: true,
  leader: () => null,
  create: (init) => new CausalCore(init),
};
