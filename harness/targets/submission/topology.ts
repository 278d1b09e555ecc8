/** The layout that a program expects: hard-coded ports and hosts, and the order in which its processes start. Pure. */
import { isIPv4 } from 'node:net';
import { nodeId, type NodeId } from '../../base/ids.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Manifest, StartGroup } from '../../contract/submission.ts';
import type { Member } from '../deployment/deployment.ts';
import { nodesDefault, proxiesOf } from './asModel.ts';
import { leaderNumber } from './placeholders.ts';

/** Addresses that no interface can have, and the range used by the namespaces' own network. */
const reserved = /^(0\.|10\.77\.|2(2[4-9]|[3-5]\d)\.)/;

const clientPort = 8000;

/**
 * What the manifest fixes of a process's address. With `peerPort`, each gets a host of its own: nodes tell each other where their
 * peers are, as in Raft's configuration, so an address has to mean the same to all of them.
 */
export function addressAt({ hosts, ports, peerPort }: Manifest, index: number): Omit<Member, 'node'> {
  if (peerPort === undefined) return { host: hosts?.[index], port: ports?.[index] };
  const port = ports?.[index] ?? (peerPort === clientPort ? clientPort + 1 : clientPort);
  return { host: `10.77.1.${index + 1}`, port };
}

/** Groups the processes in start order. Each group starts once the previous group accepts connections. */
export function startWaves(manifest: Manifest, nodes: number): readonly (readonly NodeId[])[] {
  const { startOrder = [] } = manifest;
  const order = [...new Set<StartGroup>([...startOrder, 'nodes', 'proxy'])];
  const groupOf = (number: number): StartGroup =>
    number > nodes ? 'proxy' : number === leaderNumber && order.includes('leader') ? 'leader' : 'nodes';
  const numbers = Array.from({ length: nodes + proxiesOf(manifest) }, (_, index) => index + 1);
  return order.map((group) => numbers.filter((number) => groupOf(number) === group).map(nodeId));
}

/** One message for each problem. */
export function topologyProblems(manifest: Manifest): readonly Phrase[] {
  const { ports, hosts, processes, nodes = nodesDefault, proxy, startOrder = [] } = manifest;
  const needed = nodes + proxiesOf(manifest);
  const clusterSize =
    proxy === undefined
      ? message('node-count', { nodes })
      : message('node-and-proxy-count', { nodes, proxies: needed - nodes });
  return [
    ...Object.entries({ ports, hosts, processes }).flatMap(([name, list]) =>
      list === undefined || list.length === needed
        ? []
        : [message('list-length', { name, count: list.length, clusterSize })],
    ),
    ...(hosts !== undefined && ports === undefined ? [message('hosts-need-ports')] : []),
    ...(hosts ?? [])
      .filter((host) => /^[\d.]+$/.test(host) && (!isIPv4(host) || reserved.test(host)))
      .map((host) => message('invalid-host', { host })),
    ...peerPortProblems(manifest),
    ...(manifest.clients === 'proxy' && proxy === undefined ? [message('clients-need-proxy')] : []),
    ...(startOrder.includes('proxy') && proxy === undefined ? [message('order-needs-proxy')] : []),
  ];
}

function peerPortProblems({ hosts, ports = [], peerPort }: Manifest): readonly Phrase[] {
  if (peerPort === undefined) return [];
  return [
    ...(hosts === undefined ? [] : [message('peer-port-with-hosts')]),
    ...(ports.includes(peerPort) ? [message('peer-port-in-ports', { port: peerPort })] : []),
  ];
}
