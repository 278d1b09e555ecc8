/** The proxy's invariants, which hold regardless of how the nodes and the network behave. */
import { message } from '../../harness/contract/messages/forModels.ts';
import type { Invariant } from '../kernel/model.ts';
import type { ProxyProtocol } from './messages.ts';

export const invariants: readonly Invariant<ProxyProtocol>[] = [
  {
    name: 'latest-leader',
    source: 'Ongaro §6.2',
    meaning: 'a proxy stops using a leader once it learns of one with a later term',
    observer:
      () =>
      ({ node, status: { leader, term, latestTerm } }) =>
        leader === null || term >= latestTerm
          ? null
          : message('outdated-leader', { node, leader, term, latestTerm }),
  },
];
