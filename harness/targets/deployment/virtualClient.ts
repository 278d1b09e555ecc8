/**
 * The clients and hooks of a deployment in virtual time; lifecycle.ts has the real ones. The module that defines them is
 * evaluated as a guest, so their sockets, timers and files are simulated.
 */
import type { NodeId } from '../../base/ids.ts';
import { causeOf } from '../../client/userResults.ts';
import type { RunConfig } from '../../contract/config.ts';
import { messageOf } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { losesPower } from '../../faults/disk.ts';
import type { LibraryGuest } from '../../guests/javascript/libraryGuest.ts';
import type { Machine } from '../../guests/machine.ts';
import { mountOf } from '../../guests/nodeFolders.ts';
import type { ClientGuest } from '../../guests/transport.ts';
import { dataDirectory } from '../../guests/virtualProcess.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { ClusterClient } from './clusterClient.ts';
import type { Deployment } from './deployment.ts';
import { RoleNodes, type PlacedNode } from './roleNodes.ts';
import { placesOf, programIn, timersOf } from './virtual.ts';

interface Cluster {
  readonly machine: Machine;
  readonly config: RunConfig;
  /** Its functions are those of the guest. */
  readonly deployment: Deployment;
}

/** `deploymentIn` builds the `planned` deployment again, from what the library exports. */
export function virtualClient(
  library: LibraryGuest,
  config: RunConfig,
  planned: Deployment,
  deploymentIn: (exported: unknown) => Deployment | Promise<Deployment>,
): ClientGuest {
  const { machine } = library.environment;
  const places = placesOf(planned);
  const client = new ClusterClient(timersOf(machine));
  const { signal } = new AbortController();
  let loading: Promise<Deployment> | undefined;

  function problemOf(act: (cluster: Cluster) => Promise<void> | undefined): Promise<string | null> {
    loading ??= library.exported.then(deploymentIn, (error: unknown) =>
      machine.unsupported(message('own.import', { why: causeOf(error) }).text),
    );
    return loading.then((deployment) => act({ machine, config, deployment })).then(() => null, messageOf);
  }

  return {
    ...library,
    hasOperations: true,
    hooks: {
      beforeStart: (node) => problemOf((cluster) => beforeStart(cluster, node, planned)),
      afterStart: (node) => problemOf((cluster) => afterStart(cluster, node)),
      afterWave: (wave) =>
        problemOf((cluster) => client.addRoles(cluster.deployment, wave, nodesOf(cluster), signal)),
    },
    prepare: () =>
      problemOf((cluster) => {
        const { client: definition, clientRole } = cluster.deployment;
        return definition && client.add(definition, nodesOf(cluster).inRole(clientRole), signal);
      }),
    ask: (node, request, timeoutMs) => client.send(places.get(node)!, request, timeoutMs),
  };
}

async function beforeStart(cluster: Cluster, node: NodeId, planned: Deployment): Promise<void> {
  const { machine, config, deployment } = cluster;
  const placed = nodesOf(cluster, node).at(node);
  if (!(await endsInTime('prepare', placed, machine)))
    machine.unsupported(message('own.waiting-prepare', { node, time: limitOf(placed) }).text);
  // The node runs the command that was planned outside the simulator, where its files cannot be seen.
  const [wanted, given] = [deployment, planned].map((one) => JSON.stringify(programIn(one, node, config)));
  if (wanted !== given) machine.unsupported(message('own.changing-command', { role: placed.role.name }).text);
}

async function afterStart(cluster: Cluster, node: NodeId): Promise<void> {
  const placed = nodesOf(cluster).at(node);
  if (await endsInTime('started', placed, cluster.machine)) return;
  const error = message('hook-overdue', { origin: `started on ${node}`, time: limitOf(placed) });
  throw new NotStarted(message('slow-hook', { error }));
}

/** Runs a hook of the node's role, if it has one. Throws NotStarted if the hook throws. */
async function endsInTime(
  name: 'prepare' | 'started',
  { role, own }: PlacedNode,
  machine: Machine,
): Promise<boolean> {
  if (role.hooks?.[name] === undefined) return true;
  const overdue = new Promise<boolean>((resolve) =>
    timersOf(machine).after(role.readyMs, () => resolve(false)),
  );
  try {
    return await Promise.race([Promise.resolve(role.hooks[name](own)).then(() => true), overdue]);
  } catch (error) {
    throw new NotStarted(`your ${name} on ${own.name} threw: ${causeOf(error)}`);
  }
}

function limitOf({ role }: PlacedNode): string {
  return `${role.readyMs / 1000} s`;
}

/** Only the folder of the node that is `preparing` can be changed. */
function nodesOf({ machine, config, deployment }: Cluster, preparing?: NodeId): RoleNodes {
  const places = placesOf(deployment);
  return new RoleNodes(deployment, {
    clients: config.concurrency,
    losesPower: losesPower(config.faults),
    placeOf: (node) => ({
      ...places.get(node)!,
      dataDirectory: node === preparing ? dataDirectory : mountOf(node, 'data'),
    }),
    run: () => machine.unsupported('node.run'),
  });
}
