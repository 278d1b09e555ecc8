/**
 * Runs three nodes in its own namespaces: `isolatedMain.ts FOLDER PORT`. A node dials the ports that this program has
 * opened, and PORT, which the test has opened outside. Prints each result as JSON.
 */
import { createServer } from 'node:http';
import { listenOnFreePort, reservePort } from '../../../../harness/runtime/process/freePort.ts';
import { startCluster } from '../../../../harness/runtime/process/processCluster.ts';
import { NamespaceNetwork } from '../../../../harness/runtime/netns/namespaceNetwork.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { openLink } from '../../../../harness/contract/runtime.ts';
import { diallingNode } from './diallingNode.ts';

const [folder = '', outside = ''] = process.argv.slice(2);
const [n1, n2, n3] = [nodeId(1), nodeId(2), nodeId(3)];
const server = createServer((_, response) => response.end('the harness'));
// Reservations do not cross namespaces, so a node or a link could get the same number.
await reservePort(Number(outside));
const own = await listenOnFreePort(server);
const network = new NamespaceNetwork();
const linkPorts = new Map<string, number>();
const add = network.add.bind(network);
network.add = (ports, links) => {
  for (const { from, to, port } of links) linkPorts.set(`${from} ${to}`, port);
  return add(ports, links);
};
const cluster = await startCluster({ nodes: 3, folder, seed: 1, program: diallingNode(folder), network });

const get = async (path: string): Promise<string> => (await fetch(`${cluster.url(n1)}${path}`)).text();
const dial = (port: number | string, host = '127.0.0.1'): Promise<string> => get(`/dial/${host}/${port}`);
const link = (from: typeof n1, to: typeof n1): string => new URL(cluster.linkUrl(from, to)).port;

const found = {
  'itself, for a client': await get('/'),
  'its link': await dial(link(n1, n2)),
  'the port of a peer': await dial(cluster.place(n3).port),
  'a link of another node': await dial(linkPorts.get(`${n2} ${n3}`) ?? 0, '10.77.0.254'),
  'the address of a peer': await dial(cluster.place(n2).port, '10.77.0.2'),
  'the harness': await dial(own),
  'the harness, at its address': await dial(own, '10.77.0.254'),
  'the machine': await dial(outside),
};
const rule = { ...openLink, mode: 'refuse' as const };
await cluster.perform([{ kind: 'link', from: n1, to: n2, rule }]);
const cut = { 'its link, cut': await dial(link(n1, n2)), 'another link': await dial(link(n1, n3)) };
process.stdout.write(JSON.stringify({ ...found, ...cut }));
await cluster.close();
server.close();
