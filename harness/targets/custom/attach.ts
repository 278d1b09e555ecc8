/** Connects to a cluster that is already running. Ordeal does not start or stop any of its nodes. */
import { randomBytes } from 'node:crypto';
import { nodeId, nodeNumber, type NodeId } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import { EffectCounter } from '../../contract/effects.ts';
import { UsageError } from '../../contract/exit.ts';
import { ClusterClient } from '../deployment/clusterClient.ts';
import type { RoleClient, RoleNode } from '../deployment/deployment.ts';
import { asProgramError, type RunningRoles } from '../deployment/start.ts';
import type { RunningCluster } from '../systemUnderTest.ts';
import { withFreshKeys } from './freshKeys.ts';

const defaultPorts: Readonly<Record<string, number>> = { 'http:': 80, 'https:': 443, 'ws:': 80, 'wss:': 443 };

/** Throws ProgramError if a node does not become ready. */
export async function attach(
  urls: readonly string[],
  definition: RoleClient,
  config: Pick<RunConfig, 'options' | 'concurrency'>,
  signal: AbortSignal,
): Promise<RunningRoles> {
  const nodes = nodesAt(urls, config);
  // The prefix is not derived from the seed, because a rerun with the same seed also needs fresh keys.
  const prefix = `ordeal_${randomBytes(4).toString('hex')}_`;
  const client = new ClusterClient();
  const close = (): Promise<void> => Promise.resolve(client.close());
  try {
    await client.add(
      { ...definition, operations: withFreshKeys(definition.operations, prefix) },
      nodes,
      signal,
    );
  } catch (error) {
    await close();
    throw asProgramError(error);
  }
  const at = (name: NodeId): RoleNode => nodes[nodeNumber(name) - 1] as RoleNode;
  const cluster: RunningCluster = {
    nodes: nodes.map(({ name }) => name),
    endpoint: (name) => ({ host: at(name).address, port: at(name).port }),
    url: (name) => at(name).url,
    // A no-op. When a fault fails, the nemesis tries to restart and reconnect every node, which does not apply here.
    perform: () => Promise.resolve([]),
    isDown: () => false,
    watch: () => undefined,
    applied: new EffectCounter(),
    traffic: () => Promise.resolve([]),
    close,
  };
  const warnings = [`the keys of this run start with ${prefix} and remain in the cluster`];
  return {
    nodes,
    cluster,
    close,
    connect: () => Promise.resolve(client),
    warnings: () => Promise.resolve(warnings),
  };
}

export function nodesAt(
  urls: readonly string[],
  config: Pick<RunConfig, 'options' | 'concurrency'>,
): readonly RoleNode[] {
  const endpoints = urls.map((url) => {
    const { hostname, port, protocol } = new URL(url);
    return { url: String(url), address: hostname, port: Number(port) || (defaultPorts[protocol] ?? 0) };
  });
  if (new Set(endpoints.map(({ address, port }) => `${address}:${port}`)).size < endpoints.length)
    throw new UsageError('each URL in `nodes` must have a different host or port');
  const unavailable = (): never => {
    throw new Error('node.run and node.program are unavailable, because Ordeal did not start this node');
  };
  const nodes = endpoints.map((endpoint, at): RoleNode => ({
    ...endpoint,
    ...{ name: nodeId(at + 1), role: '', number: at + 1, folder: '', program: unavailable, run: unavailable },
    ...{
      addresses: endpoints.map(({ address }) => address),
      options: config.options,
      clients: config.concurrency,
    },
    urlOf: () => endpoints[0]?.url ?? '',
    nodesOf: () => nodes,
  }));
  return nodes;
}
