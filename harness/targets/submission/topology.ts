/** The layout that a program expects: hard-coded ports and hosts, and the order in which its processes start. Pure. */
import { isIPv4 } from 'node:net';
import { nodeId, type NodeId } from '../../base/ids.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Manifest, StartGroup } from '../../contract/submission.ts';
import { nodesDefault, proxiesOf } from './asModel.ts';
import { leaderNumber } from './placeholders.ts';

/** Addresses that no interface can have, and the range used by the namespaces' own network. */
const reserved = /^(0\.|10\.77\.|2(2[4-9]|[3-5]\d)\.)/;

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
    ...(manifest.clients === 'proxy' && proxy === undefined ? [message('clients-need-proxy')] : []),
    ...(startOrder.includes('proxy') && proxy === undefined ? [message('order-needs-proxy')] : []),
  ];
}
