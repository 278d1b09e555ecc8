/** A deployment in virtual time: its nodes get the commands of a real run, and talk over simulated sockets. */
import { nodeNumber, type NodeId } from '../../base/ids.ts';
import type { Timers } from '../../client/timers.ts';
import type { RunConfig } from '../../contract/config.ts';
import { HarnessError } from '../../contract/exit.ts';
import { losesPower } from '../../faults/disk.ts';
import type { Environment } from '../../guests/javascript/environment.ts';
import type { Machine } from '../../guests/machine.ts';
import type { NodeAddress } from '../../guests/sockets/addresses.ts';
import { SocketTransport, type Dialect } from '../../guests/sockets/socketTransport.ts';
import { send, type Means } from '../../runtime/functions/send.ts';
import type { GrpcService } from '../../runtime/process/nodeClient.ts';
import { fixedAddressesOf } from './addresses.ts';
import type { Reach, VirtualProgram } from '../../guests/transport.ts';
import { dataDirectory } from '../../guests/virtualProcess.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { membersOf, type Deployment, type Role } from './deployment.ts';
import { RoleNodes, type PlacedNode } from './roleNodes.ts';

const firstPort = 8001;

/** The deployment's hooks and clients are left to virtualClient.ts. */
export function virtualDeployment(
  deploymentOf: (config: RunConfig) => Deployment,
  dialect?: Dialect,
  grpcOn?: (machine: Machine) => GrpcService | undefined,
): Pick<VirtualProgram, 'startWaves' | 'startPauseMs' | 'programOf' | 'connect' | 'reach'> {
  return {
    startWaves: (config) => deploymentOf(config).startOrder,
    startPauseMs: (config) => deploymentOf(config).startPauseMs ?? 0,
    programOf: (node, config) => programIn(deploymentOf(config), node, config),
    reach: (config) => (environment) =>
      reachOf(placesOf(deploymentOf(config)), environment, grpcOn?.(environment.machine)),
    connect: (parts) => new SocketTransport(parts, placesOf(deploymentOf(parts.config)), dialect),
  };
}

function reachOf(
  places: ReadonlyMap<NodeId, NodeAddress>,
  { require, realm }: Environment,
  grpc: GrpcService | undefined,
): ReturnType<Reach> {
  const means = { net: require('net') as Means['net'], timers: realm.global, grpc };
  return {
    addressOf(node) {
      const { host, address, port } = places.get(node)!;
      return { address, port, peerAddress: `${host}:${port}` };
    },
    send(node, request) {
      const { address: host, port } = places.get(node)!;
      return send({ host, port }, request, means);
    },
  };
}

export function programIn(
  deployment: Deployment,
  node: NodeId,
  config: RunConfig,
): ReturnType<Role['program']> {
  const { role, own } = plannedNode(deployment, node, config);
  return role.program(placesOf(deployment).get(node)!, own);
}

/** The node as it is seen outside the simulator. */
export function plannedNode(deployment: Deployment, node: NodeId, config: RunConfig): PlacedNode {
  const places = placesOf(deployment);
  const nodes = new RoleNodes(deployment, {
    clients: config.concurrency,
    losesPower: losesPower(config.faults),
    placeOf: (name) => places.get(name)!,
    run: () => Promise.reject(new HarnessError('the simulator cannot run commands')),
  });
  return nodes.at(node);
}

export function placesOf(deployment: Deployment): ReadonlyMap<NodeId, NodePlace & NodeAddress> {
  const members = membersOf(deployment).map(({ node, host, port }, at) => ({
    node,
    host,
    port: port ?? firstPort + at,
  }));
  const fixed = [...fixedAddressesOf(members)];
  const all = fixed.map(([node, { host, address, port }], at) => {
    // Real nodes with the same host and port each have a namespace, and reach each other at addresses that Ordeal picks.
    const isShared = fixed.some(
      ([other, its]) => other !== node && its.address === address && its.port === port,
    );
    const own =
      isShared || deployment.peering === 'direct'
        ? { host: `10.77.2.${at + 1}`, address: `10.77.2.${at + 1}` }
        : { host, address };
    const isTranslated = isShared && deployment.peering !== 'direct';
    return { node, number: nodeNumber(node), port, ...own, ...(isTranslated && { innerAddress: address }) };
  });
  const urls = all.map(({ node, number, host, port }) => ({ node, number, url: `http://${host}:${port}` }));
  return new Map(
    all.map((own) => [
      own.node,
      { ...own, dataDirectory, peers: urls.filter(({ node }) => node !== own.node) },
    ]),
  );
}

/** The timers of a client that runs as a guest. */
export function timersOf(machine: Machine): Timers {
  return {
    nowMs: () => machine.monotonicUs() / 1000,
    after(ms, run) {
      let isCancelled = false;
      machine.schedule(Math.max(1, Math.round(ms * 1000)), () => isCancelled || run());
      return () => (isCancelled = true);
    },
  };
}
