/**
 * The nftables scripts that cut a host off from its peers. They touch one table of Ordeal's own, and drop only packets
 * that come from a peer's address.
 */
import { isIPv6 } from 'node:net';
import type { NodeId } from '../../base/ids.ts';

export const table = 'ordeal_faults';

export interface Peer {
  readonly node: NodeId;
  /** IP addresses, so they need no quoting. */
  readonly addresses: readonly string[];
}

/**
 * Cuts nothing yet. `sshPorts` stay open in both directions, because Ordeal may run on a peer or jump through one. The
 * hook comes before address translation, so it also sees packets for a container's published port.
 */
export function createTable(peers: readonly Peer[], sshPorts: readonly number[]): string {
  const ports = [...new Set(sshPorts)].join(', ');
  const rules = peers.flatMap(({ node, addresses }) =>
    addresses.flatMap((address) => {
      const family = familyOf(address);
      return [
        `${family} saddr ${address} ${family} saddr @cut_${family} counter drop comment "${node}"`,
        `${family} saddr ${address} counter comment "${node}"`,
      ];
    }),
  );
  return [
    `table inet ${table} {`,
    'set cut_ip { type ipv4_addr; flags timeout; }',
    'set cut_ip6 { type ipv6_addr; flags timeout; }',
    'chain peers {',
    'type filter hook prerouting priority -300;',
    `tcp dport { ${ports} } accept`,
    `tcp sport { ${ports} } accept`,
    'icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept',
    ...rules,
    '}',
    '}',
  ].join('\n');
}

/** Replaces the cut peers in one transaction. The kernel lets them through again after `seconds`. */
export function cutOnly(peers: readonly Peer[], seconds: number): string {
  const additions = peers
    .flatMap(({ addresses }) => addresses)
    .map(
      (address) => `add element inet ${table} cut_${familyOf(address)} { ${address} timeout ${seconds}s }`,
    );
  return [`flush set inet ${table} cut_ip`, `flush set inet ${table} cut_ip6`, ...additions].join('\n');
}

export interface Packets {
  readonly passed: number;
  readonly dropped: number;
}

/** The packets from each peer, read from `nft list table`. */
export function packetsIn(listing: string): ReadonlyMap<NodeId, Packets> {
  const packets = new Map<NodeId, Packets>();
  for (const [, count, drop, name] of listing.matchAll(
    /counter packets (\d+) bytes \d+ (drop )?comment "(n\d+)"/g,
  )) {
    const node = name as NodeId;
    const sums = { passed: 0, dropped: 0, ...packets.get(node) };
    sums[drop === undefined ? 'passed' : 'dropped'] += Number(count);
    packets.set(node, sums);
  }
  return packets;
}

function familyOf(address: string): 'ip' | 'ip6' {
  return isIPv6(address) ? 'ip6' : 'ip';
}
