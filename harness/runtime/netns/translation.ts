/**
 * Lets programs on both sides of a cable speak to 127.0.0.1, as they do without namespaces: the kernel translates between the two.
 * Pure: the text of commands.
 *
 *   node n1, 10.77.0.1                        harness, 10.77.0.254
 *   127.0.0.1:LINK ──(translated)── cable ──(translated)──▶ 127.0.0.1:LINK, a link of n1
 *   127.0.0.1:PORT ◀─(translated)── cable ──(translated)─── 127.0.0.1:PORT, for clients and links
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { LinkAddress } from '../process/links/mesh.ts';
import { addressOf, harnessAddress } from './veth.ts';
import type { Rules } from './namespaces.ts';

/** A port under which a node finds something, and the port that it is at. */
export interface PortMapping {
  readonly from: number;
  readonly to: number;
}

/**
 * Connections that are over are forgotten at once: thousands a second are usual, and the table is finite. And whatever belongs
 * to a connection is translated, also what the table finds strange after a pause.
 */
const settings = `echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
for name in time_wait close last_ack; do
  echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_$name || true
done 2>/dev/null
echo 1 2>/dev/null >/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal || true`;

/** A node can open its own links at the harness, and nothing else. */
const ofHarness = `nft -f - <<'END'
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

const ofNode = `nft -f - <<'END'
table inet ordeal {
  map links { type inet_service : ipv4_addr . inet_service; }
  chain to_links {
    type nat hook output priority -100;
    ip daddr 127.0.0.1 dnat ip addr . port to tcp dport map @links;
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

export const translation: Rules = { ofHarness, ofNode };

/** In the namespace of the harness: nodes are found at these ports. */
export function nodePorts(ports: ReadonlyMap<NodeId, number>): string {
  return added(
    'nodes',
    [...ports].map(([node, port]) => `${port} : ${addressOf(node)}`),
  );
}

/** In the namespace of the harness: each of these links is open to the node that it starts from. */
export function openLinks(links: readonly Pick<LinkAddress, 'from' | 'port'>[]): string {
  return added(
    'links',
    links.map(({ from, port }) => `"${from}" . ${port}`),
  );
}

/** In the namespace of a node: what it finds at ports of its own. */
export function ways(found: readonly PortMapping[]): string {
  return added(
    'links',
    found.map(({ from, to }) => `${from} : ${harnessAddress} . ${to}`),
  );
}

function added(set: string, elements: readonly string[]): string {
  return elements.length === 0 ? ':' : `nft add element inet ordeal ${set} '{ ${elements.join(', ')} }'`;
}
