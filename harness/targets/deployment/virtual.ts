/** A deployment in virtual time: its nodes get the commands of a real run, and talk HTTP over the simulated network. */
import { nodeNumber, type NodeId } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import { HarnessError } from '../../contract/exit.ts';
import { HttpTransport } from '../../runtime/guest/httpTransport.ts';
import type { VirtualProgram } from '../../runtime/guest/transport.ts';
import { dataDirectory } from '../../runtime/guest/virtualProcess.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { membersOf, type Deployment } from './deployment.ts';
import { RoleNodes } from './roleNodes.ts';

const firstPort = 8001;

/** The deployment's hooks and clients are not simulated. */
export function virtualDeployment(
  deploymentOf: (config: RunConfig) => Deployment,
): Pick<VirtualProgram, 'startWaves' | 'programOf' | 'connect'> {
  return {
    startWaves: (config) => deploymentOf(config).startOrder,
    programOf(node, config) {
      const deployment = deploymentOf(config);
      const places = placesOf(deployment);
      const placeOf = (name: NodeId): NodePlace => places.get(name) as NodePlace;
      const run = (): Promise<void> => Promise.reject(new HarnessError('the simulator cannot run commands'));
      const { role, own } = new RoleNodes(deployment, { clients: config.concurrency, placeOf, run }).at(node);
      return role.program(placeOf(node), own);
    },
    connect: (parts) => new HttpTransport(parts, placesOf(deploymentOf(parts.config))),
  };
}

function placesOf(deployment: Deployment): ReadonlyMap<NodeId, NodePlace> {
  const all = membersOf(deployment).map(({ node, host = '127.0.0.1', port }, at) => ({
    ...{ node, number: nodeNumber(node) },
    ...{ host, port: port ?? firstPort + at },
  }));
  const urls = all.map(({ node, number, host, port }) => ({ node, number, url: `http://${host}:${port}` }));
  return new Map(
    all.map((own) => [
      own.node,
      { ...own, dataDirectory, peers: urls.filter(({ node }) => node !== own.node) },
    ]),
  );
}
