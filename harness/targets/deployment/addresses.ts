/** Gives the nodes of a deployment their addresses on real processes. */
import { isIPv4 } from 'node:net';
import { join } from 'node:path';
import { nodeNumber } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import { uniqueAddress, type FixedAddresses } from '../../runtime/netns/fixedAddresses.ts';
import { NamespaceNetwork } from '../../runtime/netns/namespaceNetwork.ts';
import type { ClusterOptions } from '../../runtime/process/processCluster.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { membersOf, type Deployment, type Member } from './deployment.ts';
import { mayHaveLinkFaults } from './linkFaults.ts';
import { LoopbackNetwork } from './loopbackNetwork.ts';

export interface Addressing {
  readonly cluster: Pick<ClusterOptions, 'network' | 'wiring' | 'ports' | 'handshake' | 'firstNumber'>;
  /** The addresses that exist only inside the nodes' namespaces. */
  readonly fixed: FixedAddresses;
}

const loopback = '127.0.0.1';

export function addressingOf(
  deployment: Deployment,
  config: Pick<RunConfig, 'network' | 'faults' | 'latency' | 'test'>,
  nodesFolder: string,
): Addressing {
  const { network, latency } = config;
  const members = membersOf(deployment);
  const ports = members.flatMap(({ port }) => port ?? []);
  if (typeof deployment.peering === 'object') {
    const firstNumber = nodeNumber(members[0]!.node);
    return { cluster: { ...deployment.peering, firstNumber, ports }, fixed: new Map() };
  }
  if (deployment.peering === 'direct') {
    if (network !== 'netns')
      return { cluster: { wiring: () => new LoopbackNetwork(), ports }, fixed: new Map() };
    const layout = { kind: 'direct', usesLinks: mayHaveLinkFaults(config) || latency !== undefined } as const;
    return { cluster: { network: new NamespaceNetwork(layout), ports }, fixed: new Map() };
  }
  // If several nodes share a port, the harness reaches each node through a free port instead.
  const distinct = new Set(ports).size === members.length && { ports };
  if (network !== 'netns') return { cluster: { ...distinct }, fixed: new Map() };
  const fixed = fixedAddressesOf(members);
  const layout = { kind: 'hosts', addresses: fixed, hostsFile: join(nodesFolder, 'hosts') } as const;
  const own = deployment.hasOwnClient !== true && distinct;
  return { cluster: { ...own, network: new NamespaceNetwork(layout) }, fixed };
}

/** The address that each member with a fixed port must have in its own namespace. */
export function fixedAddressesOf(members: readonly Member[]): FixedAddresses {
  const hosts = members.map(({ host }) => host);
  return new Map(
    members.flatMap(({ node, host = loopback, port }) => {
      // Each host name gets a distinct address, shared by all processes with that name.
      const named = host === 'localhost' ? loopback : `10.77.1.${hosts.indexOf(host) + 1}`;
      return port === undefined ? [] : [[node, { host, address: isIPv4(host) ? host : named, port }]];
    }),
  );
}

/**
 * The cluster's addresses as seen by one process. Fixed addresses also lead to its links, and are preferred because
 * they are the same on every node.
 */
export function seenFrom(place: NodePlace, fixed: FixedAddresses): NodePlace {
  const { host, port } = fixed.get(place.node) ?? place;
  const peers = place.peers.map((peer) => {
    const address = uniqueAddress(peer.node, fixed);
    return address === undefined ? peer : { ...peer, url: `http://${address.host}:${address.port}` };
  });
  return { ...place, host, port, peers };
}
