/**
 * Shell commands that give nodes the host names, addresses and ports that a program has hard-coded. The addresses exist
 * only inside the namespaces: whatever they are on the internet, here they lead to a link proxy or nowhere. Pure.
 */
import { isIPv4 } from 'node:net';
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { harnessAddress } from './veth.ts';

export interface FixedAddress {
  /** A name or an IPv4 address, as the program writes it. */
  readonly host: string;
  /** What `host` resolves to. */
  readonly address: string;
  readonly port: number;
}

export type FixedAddresses = ReadonlyMap<NodeId, FixedAddress>;

/** Run in a node's namespace: gives it its address, and forwards the connections that arrive to its port. */
export function takeAddress(own: FixedAddress, all: FixedAddresses): string {
  const addresses = new Set([...all.values()].map(({ address }) => address));
  const remote = [...addresses].filter((address) => address !== own.address && !isLoopback(address));
  return [
    ...(isLoopback(own.address) ? [] : [`ip address add ${own.address}/32 dev lo`]),
    // connect() needs a route before NAT can redirect it. What NAT leaves unchanged is rejected.
    ...remote.flatMap((address) => [
      `ip route add ${address}/32 via ${harnessAddress}`,
      `nft add rule inet ordeal unlinked ip daddr ${address} reject`,
    ]),
    `nft insert rule inet ordeal to_node iifname eth0 meta l4proto tcp dnat ip to ${own.address}:${own.port}`,
  ].join('\n');
}

/** Undefined if another node has the same address and port, so that they identify neither. */
export function uniqueAddress(node: NodeId, all: FixedAddresses): FixedAddress | undefined {
  const own = all.get(node);
  const same = [...all.values()].filter(({ address, port }) => address === own?.address && port === own.port);
  return same.length === 1 ? own : undefined;
}

/** Whether any node is anywhere but on 127.0.0.1. */
export function hasHosts(all: FixedAddresses): boolean {
  return [...all.values()].some(({ address }) => address !== '127.0.0.1');
}

/** The nodes' /etc/hosts. Programs find their own address by resolving their host name. */
export function hostsFileText(all: FixedAddresses): string {
  const lines = [...all].map(
    ([node, { host, address }]) => `${address} ${isIPv4(host) ? '' : `${host} `}${node}\n`,
  );
  return ['127.0.0.1 localhost\n', ...lines].join('');
}

/** A command prefix that sets the host name and /etc/hosts, for this process only. It execs the command. */
export function withHostName(node: NodeId, { host }: FixedAddress, hostsFile: string): readonly string[] {
  // The environment is the program's, so its PATH is not used to find these tools.
  const script =
    '(PATH=/usr/bin:/bin; hostname "$1" && mount --bind "$2" /etc/hosts) && shift 2 && exec "$@"';
  // The kernel accepts any name, but the tool rejects underscores, which container names often have.
  const name = isIPv4(host) || host.includes('_') ? node : host;
  return ['unshare', '--uts', '--mount', 'sh', '-c', script, 'sh', name, hostsFile];
}

function isLoopback(address: string): boolean {
  return address.startsWith('127.');
}
