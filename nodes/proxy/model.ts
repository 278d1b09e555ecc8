/** The proxy's model definition. Its nodes run in front of another model's nodes. */
import type { NodeModel } from '../kernel/model.ts';
import { transportOption } from '../../harness/contract/transport.ts';
import { leaderInfoOf } from './responses.ts';
import { bugSpecs } from './bugs.ts';
import { ProxyCore } from './core.ts';
import { display } from './display.ts';
import { routes } from './http.ts';
import { invariants } from './invariants.ts';
import type { ProxyProtocol } from './messages.ts';
import { optionSpecs, parseOptions } from './options.ts';

export const proxy: NodeModel<ProxyProtocol> = {
  name: 'proxy',
  summary: 'a stateless proxy that forwards writes to the leader and distributes reads',
  nodesDefault: 2,
  workloads: [],
  api: 'key-value',
  survives: () => ['partitions', 'crashes', 'pauses', 'poor-links'],
  deduplicates: ({ resend }) => resend === 'on',
  options: [...optionSpecs, transportOption],
  bugs: bugSpecs,
  invariants,
  display,
  routes,
  messageSchemas: { 'pass-on': null, answered: null, 'who-leads': null, leads: null },
  claim: () => ({ guarantees: [], because: 'a proxy adds no guarantee to those of the nodes behind it' }),
  carriedTimeoutMs: (options) => parseOptions(options).patienceMs,
  carried: (message) => {
    if (message.type === 'pass-on') return message.request;
    return message.type === 'who-leads' ? { method: 'GET', path: '/leader' } : null;
  },
  onResponse: (message, answer) => {
    if (message.type === 'pass-on') return { type: 'answered', attempt: message.attempt, answer };
    return message.type === 'who-leads' ? { type: 'leads', said: leaderInfoOf(answer) } : null;
  },
  stores: (message) => message.type === 'pass-on' && message.request.method !== 'GET',
  toWireResponse: (response) => response,
  leader: ({ leader, term }) => ({ leader, term }),
  create: (init) => new ProxyCore(init),
};
