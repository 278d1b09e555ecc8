/** A test file as a guest, whose sockets and timers are simulated: once for the clients, and once for each replica. */
import { libraryFile } from '../../../build/library.ts';
import { causeOf } from '../../../client/userResults.ts';
import type { RunConfig } from '../../../contract/config.ts';
import { messageOf, ProgramError } from '../../../contract/exit.ts';
import { message } from '../../../contract/messages/index.ts';
import type { Environment } from '../../../runtime/guest/javascript/environment.ts';
import {
  loadLibrary,
  loadServed,
  type LibraryGuest,
} from '../../../runtime/guest/javascript/libraryGuest.ts';
import { Unsupported, type Guest, type Machine } from '../../../runtime/guest/machine.ts';
import { mountOf } from '../../../runtime/guest/nodeFolders.ts';
import type { ClientGuest } from '../../../runtime/guest/transport.ts';
import { importUserModule } from '../../../runtime/userModule.ts';
import { ClusterClient } from '../../deployment/clusterClient.ts';
import type { Deployment } from '../../deployment/deployment.ts';
import { RoleNodes } from '../../deployment/roleNodes.ts';
import { placesOf, timersOf } from '../../deployment/virtual.ts';
import type { TestDefinition } from '../defineTest.ts';
import { isReplicas, replicasAsTest } from '../replicas/asTest.ts';
import type { ReplicasTest } from '../replicas/defineReplicas.ts';
import type { Platform } from '../replicas/platform.ts';
import { serveReplica } from '../replicas/serve.ts';
import { roleClientOf } from '../testTarget.ts';
import type { CurrentCopy } from './currentCopy.ts';

interface ClientSetup {
  readonly file: string;
  readonly name: string;
  readonly deploymentOf: (config: RunConfig) => Deployment;
  readonly copy: CurrentCopy;
}

/** These exports of the library start real processes. */
const withheld = new Set(['runTest', 'verify', 'simulate']);

/** Throws Unsupported. */
export async function loadClient(
  setup: ClientSetup,
): Promise<(machine: Machine, config: RunConfig) => ClientGuest> {
  const create = await loadLibrary(setup.file, await ordealModule()).catch(rejectImport);
  // The file may choose what it exports by a variable.
  const env = { ...process.env } as Machine['env'];
  return (machine, config) => clientOf(create({ ...machine, env }), config, setup);
}

/** Throws Unsupported. */
export async function loadReplica(file: string): Promise<(machine: Machine) => Guest> {
  const serve = (exported: unknown, environment: Environment): Promise<void> =>
    serveReplica(exported as ReplicasTest, platformOf(environment));
  return loadServed(file, await ordealModule(), serve).catch(rejectImport);
}

function clientOf(library: LibraryGuest, config: RunConfig, setup: ClientSetup): ClientGuest {
  const { file, name, copy } = setup;
  const { machine, realm } = library.environment;
  const deployment = setup.deploymentOf(config);
  const places = placesOf(deployment);
  const nodes = new RoleNodes(deployment, {
    clients: config.concurrency,
    placeOf: (node) => ({ ...places.get(node)!, dataDirectory: mountOf(node, 'data') }),
    run: () => machine.unsupported('node.run'),
  });
  const client = new ClusterClient(timersOf(machine));

  async function prepare(): Promise<void> {
    const exported = await library.exported.catch((error: unknown) =>
      machine.unsupported(message('own.import', { why: causeOf(error) }).text),
    );
    const test = isReplicas(exported)
      ? replicasAsTest(exported, file, platformOf(library.environment))
      : (exported as TestDefinition);
    const clone = realm.global.structuredClone;
    copy.set(test, clone);
    const entrances = nodes.inRole(deployment.clientRole);
    await client.add(roleClientOf(test, name, clone), entrances, new AbortController().signal);
  }

  return {
    ...library,
    hasOperations: true,
    prepare: () => prepare().then(() => null, messageOf),
    ask: (node, request, timeoutMs) => client.send(places.get(node)!, request, timeoutMs),
  };
}

function platformOf({ realm, require }: Environment): Platform {
  return { global: realm.global, net: require('net') as Platform['net'] };
}

/** What `import 'ordeal'` gives a guest. */
async function ordealModule(): Promise<object> {
  const library = (await importUserModule(await libraryFile())) as object;
  return Object.fromEntries(Object.entries(library).filter(([name]) => !withheld.has(name)));
}

/** Node has loaded the same file, so one that does not compile has something that bundles cannot hold, such as an add-on. */
function rejectImport(error: unknown): never {
  if (!(error instanceof ProgramError)) throw error;
  const [, firstError = ''] = error.problem.explanation.split('\n');
  throw new Unsupported(message('own.import', { why: firstError.trim() }));
}
