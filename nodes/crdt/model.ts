/** The CRDT model definition: its claims for each set of options, the faults it tolerates, and its constructor. */
import { gossipConvergence } from '../kernel/gossip.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { Claim } from '../../harness/contract/claim.ts';
import type { FaultKind, OptionValues } from '../../harness/contract/system.ts';
import type { NodeModel } from '../kernel/model.ts';
import { localRedundancy, type Redundancy } from '../../harness/contract/redundancy.ts';
import { transportOption } from '../../harness/contract/transport.ts';
import { bugSpecs } from './bugs.ts';
import { CrdtCore } from './core.ts';
import { display } from './display.ts';
import { onResponse, carried, routes, routesOf, toWireResponse } from './http.ts';
import { invariants } from './invariants.ts';
import type { CrdtProtocol } from './messages.ts';
import { messageSchemas } from './messageSchemas.ts';
import { optionSpecs, parseOptions } from './options.ts';

/** The default data type for each workload. */
const typeByWorkload: Readonly<Record<string, string>> = {
  counter: 'g-counter',
  set: 'or-set',
  register: 'lww-register',
  inventory: 'bounded-counter',
};

function claim(values: OptionValues): Claim {
  const { type, syncInterval } = parseOptions(values);
  const isBounded = type === 'bounded-counter';
  return {
    guarantees: ['convergence', 'no-lost-writes', ...(isBounded ? (['never-oversold'] as const) : [])],
    because: isBounded
      ? 'merges are commutative, associative and idempotent, and a replica decrements only its own share of the counter'
      : 'merges are commutative, associative and idempotent, and every operation only grows the state',
    converges: gossipConvergence(syncInterval),
    showsOwn: true,
    ...(type === 'mv-register' && { siblings: true }),
  };
}

function survives(values: OptionValues): readonly FaultKind[] {
  const { durable } = parseOptions(values);
  return [
    'partitions',
    ...(durable ? (['crashes', 'disks'] as const) : []),
    'pauses',
    'poor-links',
    'clocks',
  ];
}

function redundancy(values: OptionValues, nodes: readonly NodeId[]): readonly Redundancy[] {
  const { type, durable } = parseOptions(values);
  // A decrement depends on which nodes hold the rights to it.
  if (type === 'bounded-counter') return [];
  return [{ ...localRedundancy(nodes), ...(!durable && { copies: null }) }];
}

export const crdt: NodeModel<CrdtProtocol> = {
  name: 'crdt',
  summary:
    'CRDT counters, sets and registers: every node updates its own replica, and replicas merge without conflicts',
  nodesDefault: 3,
  workloads: ['counter', 'set'],
  api: 'crdt',
  survives,
  deduplicates: false,
  options: [...optionSpecs, transportOption],
  bugs: bugSpecs,
  invariants,
  display,
  routes,
  messageSchemas,
  servedRoutes: (options) => routesOf(parseOptions(options).type),
  defaultsFor: (workload) => {
    const type = typeByWorkload[workload];
    return type === undefined ? {} : { type };
  },
  claim: (options) => ({ ...claim(options), writeOrder: 'merged' }),
  redundancy,
  carried,
  onResponse,
  stores: ({ type }) => type === 'sync' || type === 'rights',
  toWireResponse,
  leaderless: true,
  leader: () => null,
  create: (init) => new CrdtCore(init),
};
