/** Describes a submission as a deployment: its nodes, followed by its proxies. Pure. */
import { isAdapted, type Manifest } from '../../contract/submission.ts';
import type { OptionValues } from '../../contract/system.ts';
import type { NodePlace, NodeProgram } from '../../runtime/process/program.ts';
import { nodesAfter, readyMsOf, type Deployment, type Role } from '../deployment/deployment.ts';
import { isProxied, proxiesOf } from './asModel.ts';
import { fillPlaceholders, leaderNumber, type ClusterPlace } from './placeholders.ts';
import { addressAt, startWaves } from './topology.ts';

export function submissionDeployment(manifest: Manifest, nodes: number, options: OptionValues): Deployment {
  const roleOf = (name: string, before: number, count: number): Role => ({
    name,
    members: nodesAfter(before, count).map((node, at) => ({ node, ...addressAt(manifest, before + at) })),
    readyMs: readyMsOf(manifest),
    // Hand-written TCP servers, which need an adapter, often crash on a connection that closes without a request.
    readyWhen: isAdapted(manifest) ? 'listens' : 'accepts',
    program: (place) => programOf(manifest, clusterPlace(place, nodes), options),
  });
  const proxies = proxiesOf(manifest);
  const waves = startWaves(manifest, nodes);
  const startPauseMs = Math.round(1000 * (manifest.startPauseSeconds ?? 0));
  return {
    roles: [roleOf('nodes', 0, nodes), ...(proxies === 0 ? [] : [roleOf('proxy', nodes, proxies)])],
    startOrder: startPauseMs === 0 ? waves : waves.flat().map((node) => [node]),
    startPauseMs,
    // A leader is not among them, since it may recover from its followers before it listens.
    prerequisites: manifest.startOrder?.[0] === 'proxy' ? waves[0]! : [],
    clientRole: isProxied(manifest) ? 'proxy' : 'nodes',
    peering: 'links',
    options,
    keepsData: true,
  };
}

/** Proxies are numbered after the nodes and are never listed as peers. */
function clusterPlace(place: NodePlace, nodes: number): ClusterPlace {
  const all = [...place.peers, { number: place.number, url: `http://${place.host}:${place.port}` }];
  const proxyUrl = all.find(({ number }) => number === nodes + 1)?.url;
  return { ...place, nodes, proxyUrl, peers: place.peers.filter(({ number }) => number <= nodes) };
}

/** The command, environment and input of one node or proxy. */
export function programOf(
  { leader, proxy, run, env, processes, stdin, peerPort }: Manifest,
  place: ClusterPlace,
  options: OptionValues,
): NodeProgram {
  const fill = (text: string): string => fillPlaceholders(text, { ...place, peerPort }, options);
  const nodeCommand = leader !== undefined && place.number === leaderNumber ? leader.run : run;
  const command = proxy !== undefined && place.number > place.nodes ? proxy.run : nodeCommand;
  const own = processes?.[place.number - 1];
  return {
    command: (own?.run ?? command).map(fill),
    env: Object.fromEntries(
      Object.entries({ ...env, ...own?.env }).map(([name, text]) => [name, fill(text)]),
    ),
    ...(stdin !== undefined && { stdin: fill(stdin) }),
  };
}
