/**
 * Builds the NAT rules that lead all TCP and UDP between nodes through the links, unseen by the programs. No I/O.
 *
 * A node translates between the addresses that programs use and the stand-ins of its peers (addressPlan.ts). The harness
 * redirects what is sent to a stand-in to the link's proxy, which passes it on from the stand-in of the sender.
 *
 * A proxy cannot refuse a connection once it has seen it. So a connection first visits its destination, whose kernel
 * refuses it if nothing listens on that port, and otherwise sends it back:
 *
 *   n1 ──▶ harness ──▶ n2: listening? ──▶ harness: proxy of n1→n2 ──▶ n2
 *
 * Only NAT is used, since recent kernels do not let a user namespace rewrite packets in any other way.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Direction, LinkAddress } from '../process/links/mesh.ts';
import { addressOf, harnessAddress, pairAddress, portAsAddress, ranges, standInOf } from './addressPlan.ts';

export const loopback = '127.0.0.1';

export interface PortMapping {
  readonly protocol: 'tcp' | 'udp';
  /** What a program dials. */
  readonly address: string;
  readonly port: number;
  /** Where that leads. */
  readonly node: NodeId;
  readonly nodePort: number;
}

/**
 * Packets that are sent back carry a node's own address, which may be a loopback address, and must be routed even if a
 * local socket matches them. Closed connections expire quickly, because thousands per second would fill the conntrack
 * table. Out-of-window packets, which occur after a pause, are translated too.
 */
const settings = `cd /proc/sys/net/ipv4
for device in conf/*; do
  echo 1 >$device/route_localnet
  echo 1 >$device/accept_local
  echo 0 >$device/rp_filter
  echo 0 >$device/send_redirects
done
echo 1 >ip_forward
echo 0 >ip_early_demux
echo 1 >tcp_tw_reuse
echo 0 >ip_unprivileged_port_start
for name in time_wait close last_ack; do
  echo 1 >../netfilter/nf_conntrack_tcp_timeout_$name || true
done 2>/dev/null
echo 1 2>/dev/null >../netfilter/nf_conntrack_tcp_be_liberal || true`;

/** Script for the harness's namespace. Nodes can reach each other and nothing else. It replaces the rules of an earlier cluster. */
export const harnessScript = `ip route replace local ${ranges.standIns} dev lo
${nft('add table inet ordeal', 'delete table inet ordeal')}
${nft(`table inet ordeal {
  map clients { type inet_service : ipv4_addr . inet_service; }
  set hidden { type ipv4_addr . ipv4_addr; }
  chain relayed {
    type filter hook output priority -300;
    ip saddr ${ranges.standIns} meta l4proto udp notrack;
  }
  chain from_clients {
    type nat hook output priority -100;
    ip daddr ${loopback} dnat ip addr . port to tcp dport map @clients;
  }
  chain links {}
  chain from_nodes {
    type nat hook prerouting priority -100;
    jump links;
    ip daddr ${ranges.standIns} meta l4proto { tcp, udp } dnat ip to ip daddr & 0.0.0.255 | 10.77.0.0;
  }
  chain datagram_ports {
    type nat hook input priority 100;
    meta l4proto udp ct status dnat snat ip to ip daddr;
  }
  chain to_nodes {
    type nat hook postrouting priority 100;
    ip daddr ${ranges.pairs} snat ip to ip daddr & 0.0.0.255 | 10.77.2.0;
    oifname "n*" ip saddr 127.0.0.0/8 masquerade;
  }
  chain translated_only {
    ct state established,related accept;
    ct status dnat accept;
    ct state invalid drop;
    meta l4proto tcp reject with tcp reset;
    drop;
  }
  chain incoming {
    type filter hook input priority 0;
    iifname "n*" jump translated_only;
  }
  chain forwarded {
    type filter hook forward priority 0;
    jump translated_only;
  }
}`)}
${settings}`;

/** Script for the harness's namespace: passes traffic straight on. From a stand-in, it is not sent back. */
export const bypassLinks = nft(
  `add rule inet ordeal to_nodes ct status dnat ip saddr ${ranges.interfaces} ip saddr != ${harnessAddress} ` +
    'snat ip to ip saddr & 0.0.0.255 | 10.77.2.0',
);

/** Script for the harness's namespace: redirects each link's traffic to its proxy. */
export function openLinks(links: readonly LinkAddress[]): string {
  const rules = links.flatMap(({ from, to, port }) =>
    [
      `ip saddr ${pairAddress(from, to)} meta l4proto tcp`,
      `ip saddr ${addressOf(from)} ip daddr ${standInOf(to)} meta l4proto udp`,
      `ip saddr ${addressOf(from)} ip daddr ${standInOf(to)} ip saddr . ip daddr @hidden meta l4proto tcp`,
    ].map((match) => `add rule inet ordeal links ${match} dnat ip to ${portAsAddress} : ${port}`),
  );
  return nft(...rules);
}

/** Script for the harness's namespace: exactly these connections go to their proxy without asking who listens. */
export function hideListeners(directions: readonly Direction[]): string {
  const pairs = directions.map(({ from, to }) => `${addressOf(from)} . ${standInOf(to)}`);
  return nft('flush set inet ordeal hidden', ...addElements('hidden', pairs));
}

/** Script for the harness's namespace: lets clients reach nodes at ports of 127.0.0.1. */
export function clientPorts(mappings: readonly Pick<PortMapping, 'port' | 'node' | 'nodePort'>[]): string {
  const elements = mappings.map(({ port, node, nodePort }) => `${port} : ${addressOf(node)} . ${nodePort}`);
  return nft(...addElements('clients', elements));
}

/** Needs the kernel's nft_socket. Without it, every connection is sent back, as if something listened. */
export const listenerTest = 'socket transparent 0';

/**
 * Script for the namespace of a node whose programs know it as `own`.
 *
 * A UDP flow keeps its first translation for as long as it lasts. So datagrams to a shared host are not tracked until
 * their port is known to be a peer's: it has been mapped, or a peer has sent from it.
 */
export function nodeScript(node: NodeId, own: string): string {
  const isInterface = own === addressOf(node);
  const fromPeer = `iifname eth0 ip saddr ${ranges.interfaces} ip saddr != ${harnessAddress}`;
  const sendBack = (test: string): string =>
    `nft insert rule inet ordeal arriving '${fromPeer} ct state new meta l4proto tcp ${test} ct mark set 1'`;
  return `ip -batch - <<'END'
${isInterface || isLoopback(own) ? '' : `address add ${own}/32 dev lo`}
route add default via ${harnessAddress} table 1
rule add preference 1 fwmark 1 table 1
rule add preference 2 table local
rule delete preference 0
END
${nft(`table inet ordeal {
  map hosts { type ipv4_addr : ipv4_addr; }
  map ports { type ipv4_addr . inet_proto . inet_service : ipv4_addr . inet_service; }
  map found { type ipv4_addr . inet_proto . inet_service : ipv4_addr . inet_service; }
  map senders { type ipv4_addr : ipv4_addr; }
  map returning { type ipv4_addr : ipv4_addr; }
  set shared { type ipv4_addr; }
  set mapped { type inet_service; }
  set heard { type inet_service; size 65536; flags dynamic, timeout; timeout 2m; }
  chain unknown_ports {
    type filter hook output priority -300;
    ip daddr @shared udp dport != @mapped udp dport != @heard notrack;
  }
  chain to_peers {
    type nat hook output priority -100;
    meta l4proto { tcp, udp } dnat ip addr . port to ip daddr . meta l4proto . th dport map @ports;
    meta l4proto { tcp, udp } dnat ip addr . port to ip daddr . meta l4proto . th dport map @found;
    dnat ip to ip daddr map @hosts;
  }
  chain from_node {
    type nat hook postrouting priority 100;
    ct mark 1 snat ip to ip saddr map @returning;
    oifname eth0 masquerade;
  }
  chain to_node {
    type nat hook prerouting priority -100;
    iifname eth0 dnat ip to ${own};
  }
  chain arriving {
    type filter hook prerouting priority 0;
    ct direction original ct mark 1 meta mark set 1;
    iifname eth0 meta l4proto udp update @heard { udp sport };
  }
  chain from_peers {
    type nat hook input priority 100;
    snat ip to ip saddr map @senders;
    ${isInterface ? '' : `ip saddr ${harnessAddress} snat ip to ${loopback};`}
  }
}`)}
${sendBack(listenerTest)} 2>/dev/null || ${sendBack('')}
${settings}`;
}

/** A peer, as the programs of another node know it. */
export interface Peer {
  readonly node: NodeId;
  readonly address: string;
  /** Whether other nodes have this address too, so that only a port tells them apart. */
  readonly isShared: boolean;
}

/** Script for the namespace of `node`, whose address is `own`: makes these peers reachable and recognizable. */
export function addPeers(node: NodeId, own: string, peers: readonly Peer[]): string {
  const each = (map: string, of: readonly Peer[], element: (peer: Peer) => string): readonly string[] =>
    addElements(map, of.map(element));
  const [shared, exclusive] = [peers.filter((peer) => peer.isShared), peers.filter((peer) => !peer.isShared)];
  // connect() needs a route before NAT can redirect it.
  const routes = peers
    .filter(({ address }) => address !== own && !isLoopback(address))
    .map(
      ({ address }) =>
        `route replace ${address} via ${harnessAddress}${isLoopback(own) ? '' : ` src ${own}`}`,
    );
  return `${routes.length === 0 ? ':' : `ip -batch - <<'END'\n${routes.join('\n')}\nEND`}
${nft(
  ...each('hosts', exclusive, (peer) => `${peer.address} : ${standInOf(peer.node)}`),
  ...each('shared', shared, (peer) => peer.address),
  ...each('senders', peers, (peer) => `${standInOf(peer.node)} : ${peer.address}`),
  ...each('returning', peers, (peer) => `${addressOf(peer.node)} : ${pairAddress(peer.node, node)}`),
)}`;
}

/** Script for a node's namespace: leads declared ports to peers. */
export function mapPorts(mappings: readonly PortMapping[]): string {
  return nft(...addMappings('ports', mappings));
}

/** Script for a node's namespace: leads exactly these undeclared ports to peers. */
export function mapFoundPorts(mappings: readonly PortMapping[]): string {
  return nft('flush map inet ordeal found', ...addMappings('found', mappings));
}

function addMappings(map: string, mappings: readonly PortMapping[]): readonly string[] {
  const elements = mappings.map(
    ({ address, protocol, port, node, nodePort }) =>
      `${address} . ${protocol} . ${port} : ${standInOf(node)} . ${nodePort}`,
  );
  const datagramPorts = mappings.filter(({ protocol }) => protocol === 'udp').map(({ port }) => String(port));
  return [...addElements(map, elements), ...addElements('mapped', datagramPorts)];
}

function isLoopback(address: string): boolean {
  return address.startsWith('127.');
}

function addElements(set: string, elements: readonly string[]): readonly string[] {
  return elements.length === 0
    ? []
    : [`add element inet ordeal ${set} { ${[...new Set(elements)].join(', ')} }`];
}

/** A script that runs these commands as one transaction. */
function nft(...commands: readonly string[]): string {
  return commands.length === 0 ? ':' : `nft -f - <<'END'\n${commands.join('\n')}\nEND`;
}
