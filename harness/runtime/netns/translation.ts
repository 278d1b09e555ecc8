/**
 * Builds NAT rules that let programs on both sides of a veth pair use 127.0.0.1, as they do without namespaces. No
 * I/O.
 *
 *   node n1, 10.77.0.1                harness, 10.77.0.254
 *   127.0.0.1:LINK ──NAT── veth ──NAT──▶ 127.0.0.1:LINK, a link of n1
 *   127.0.0.1:PORT ◀─NAT── veth ──NAT─── 127.0.0.1:PORT, for clients and links
 */
import type { NodeId } from '../../base/ids.ts';
import type { LinkAddress } from '../process/links/mesh.ts';
import { addressOf, harnessAddress } from './veth.ts';
import type { Rules } from './namespaces.ts';

/** The address and port that a node dials, and the harness port that it reaches. */
export interface PortMapping {
  readonly address: string;
  readonly from: number;
  readonly to: number;
}

/**
 * Expire closed connections quickly: thousands per second would fill the conntrack table. Also translate
 * out-of-window packets, which occur after a pause.
 */
const settings = `echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
for name in time_wait close last_ack; do
  echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_$name || true
done 2>/dev/null
echo 1 2>/dev/null >/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal || true`;

/** A node can connect to its own links and nothing else. */
const harnessScript = `nft -f - <<'END'
table inet ordeal {
  map nodes { type inet_service : ipv4_addr; }
  set links { type ifname . inet_service; }
  chain to_nodes {
    type nat hook output priority -100;
    ip daddr 127.0.0.1 dnat ip to tcp dport map @nodes;
  }
  chain to_links {
    type nat hook prerouting priority -100;
    iifname . tcp dport @links dnat ip to 127.0.0.1;
  }
  chain from_harness {
    type nat hook postrouting priority 100;
    oifname "n*" masquerade;
  }
  chain from_nodes {
    type filter hook input priority 0;
    iifname != "n*" accept;
    ct state established,related accept;
    ct status dnat accept;
    meta l4proto tcp reject with tcp reset;
    drop;
  }
}
END
${settings}`;

const nodeScript = `nft -f - <<'END'
table inet ordeal {
  map links { type ipv4_addr . inet_service : ipv4_addr . inet_service; }
  chain to_links {
    type nat hook output priority -100;
    dnat ip addr . port to ip daddr . tcp dport map @links;
  }
  chain unlinked {
    type filter hook output priority 0;
  }
  chain from_node {
    type nat hook postrouting priority 100;
    oifname "eth0" masquerade;
  }
  chain to_node {
    type nat hook prerouting priority -100;
    iifname "eth0" dnat ip to 127.0.0.1;
  }
  chain clients {
    type nat hook input priority 100;
    ip saddr ${harnessAddress} snat ip to 127.0.0.1;
  }
}
END
${settings}`;

export const translation: Rules = { harnessScript, nodeScript };

/** Script for the harness's namespace: forwards each port to its node. */
export function nodePorts(ports: ReadonlyMap<NodeId, number>): string {
  return addElements(
    'nodes',
    [...ports].map(([node, port]) => `${port} : ${addressOf(node)}`),
  );
}

/** Script for the harness's namespace: lets each link's source node connect to the link. */
export function openLinks(links: readonly Pick<LinkAddress, 'from' | 'port'>[]): string {
  return addElements(
    'links',
    links.map(({ from, port }) => `"${from}" . ${port}`),
  );
}

/** Script for a node's namespace: forwards local ports to the harness. */
export function forwardPorts(mappings: readonly PortMapping[]): string {
  return addElements(
    'links',
    mappings.map(({ address, from, to }) => `${address} . ${from} : ${harnessAddress} . ${to}`),
  );
}

function addElements(set: string, elements: readonly string[]): string {
  return elements.length === 0 ? ':' : `nft add element inet ordeal ${set} '{ ${elements.join(', ')} }'`;
}
