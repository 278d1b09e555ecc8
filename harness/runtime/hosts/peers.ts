/** Finds the addresses by which a packet filter can tell the hosts apart. */
import { lookup } from 'node:dns/promises';
import { BlockList, isIPv6 } from 'node:net';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import type { Peer } from './firewall.ts';
import type { HostAccess } from './session.ts';

type Named = Pick<HostAccess, 'node' | 'addresses'>;

/** These mean the host itself, so dropping them would cut it off from its own services. */
const ownAddresses = new BlockList();
ownAddresses.addSubnet('127.0.0.0', 8);
ownAddresses.addAddress('0.0.0.0');
ownAddresses.addSubnet('::', 127, 'ipv6');

/** Throws UsageError. */
export async function peersOf(hosts: readonly Named[]): Promise<readonly Peer[]> {
  const peers = await Promise.all(hosts.map(resolved));
  const seen = new Set<string>();
  for (const { node, addresses } of peers) {
    for (const address of addresses) {
      if (seen.has(address) || ownAddresses.check(address, isIPv6(address) ? 'ipv6' : 'ipv4'))
        throw new UsageError(message('host-address-shared', { node, address }));
      seen.add(address);
    }
  }
  return peers;
}

async function resolved({ node, addresses }: Named): Promise<Peer> {
  try {
    // A URL has its IPv6 address in brackets.
    const names = addresses.map((name) => name.replace(/^\[(.*)\]$/, '$1'));
    const found = await Promise.all(names.map((name) => lookup(name, { all: true })));
    return { node, addresses: [...new Set(found.flat().map(({ address }) => address))] };
  } catch (error) {
    throw new UsageError(message('host-failed', { node, why: messageOf(error) }));
  }
}
