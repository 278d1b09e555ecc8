/** A test file as a guest, whose sockets and timers are simulated: once for the clients, and once for each replica. */
import { libraryFile } from '../../../build/library.ts';
import { simulatedDatabasesModule } from '../../../build/processes.ts';
import type { RunConfig } from '../../../contract/config.ts';
import { ProgramError } from '../../../contract/exit.ts';
import { message } from '../../../contract/messages/index.ts';
import type { Exports } from '../../../guests/javascript/bundle.ts';
import type { Environment } from '../../../guests/javascript/environment.ts';
import {
  loadCompanion,
  loadLibrary,
  loadServed,
  type LibraryGuest,
} from '../../../guests/javascript/libraryGuest.ts';
import { Unsupported, type Guest, type Machine } from '../../../guests/machine.ts';
import type { ClientGuest } from '../../../guests/transport.ts';
import { importUserModule } from '../../../runtime/userModule.ts';
import type { Server } from '../../database/deployment.ts';
import { builtInCopy } from '../../database/virtual.ts';
import { virtualClient } from '../../deployment/virtualClient.ts';
import type { TestDefinition } from '../defineTest.ts';
import { isReplicas, replicasAsTest } from '../replicas/asTest.ts';
import type { ReplicasTest } from '../replicas/defineReplicas.ts';
import type { Platform } from '../replicas/platform.ts';
import { serveReplica } from '../replicas/serve.ts';
import type { DeclaredRole } from '../roles.ts';
import { roleClientOf, testDeployment } from '../testTarget.ts';
import type { CurrentCopy } from './currentCopy.ts';

interface ClientSetup {
  readonly file: string;
  readonly name: string;
  readonly roles: readonly DeclaredRole[];
  readonly copy: CurrentCopy;
}

/** These exports of the library start real processes. */
const withheld = new Set(['runTest', 'verify', 'simulate']);

/** Throws Unsupported. */
export async function loadUserFile(
  file: string,
  exports?: Exports,
): Promise<(machine: Machine) => LibraryGuest> {
  const create = await loadLibrary(file, ordealModule, exports).catch(rejectImport);
  // The file may choose what it exports by a variable.
  const env = { ...process.env } as Machine['env'];
  return (machine) => create({ ...machine, env });
}

/** Throws Unsupported. */
export async function loadClient(
  setup: ClientSetup,
): Promise<(machine: Machine, config: RunConfig) => ClientGuest> {
  const { file, name, roles, copy } = setup;
  const create = await loadUserFile(file);
  const hasDatabase = roles.some(({ database }) => database !== undefined);
  const builtInsIn = hasDatabase ? await loadCompanion(await simulatedDatabasesModule()) : undefined;
  return (machine, config) => {
    const { nodes, options } = config;
    const library = create(machine);
    const { environment } = library;
    return virtualClient(library, config, testDeployment(roles, nodes, options), async (exported) => {
      const test = isReplicas(exported)
        ? replicasAsTest(exported, file, platformOf(environment))
        : (exported as TestDefinition);
      const clone = environment.realm.global.structuredClone;
      copy.set(test, clone);
      const builtIns = await builtInsIn?.(environment);
      const guestRoles = roles.map((role) => withGuestFunctions(role, test, builtIns));
      return testDeployment(guestRoles, nodes, options, roleClientOf(test, name, clone));
    });
  };
}

/** Throws Unsupported. */
export async function loadReplica(file: string): Promise<(machine: Machine) => Guest> {
  const serve = (exported: unknown, environment: Environment): Promise<void> =>
    serveReplica(exported as ReplicasTest, platformOf(environment));
  return loadServed(file, await ordealModule(), serve).catch(rejectImport);
}

/** `test` and `builtIns` are the guest's copies. */
function withGuestFunctions(role: DeclaredRole, test: TestDefinition, builtIns: unknown): DeclaredRole {
  if (role.database !== undefined) {
    const database = builtInCopy(builtIns, role.database);
    return { ...role, server: database, client: database };
  }
  const own = (test.nodes as Readonly<Record<string, unknown>>)[role.name] as Server;
  const server: Server = {
    ...role.server,
    command: (node) => own.command(node),
    env: (node) => own.env?.(node) ?? {},
    prepare: (node) => own.prepare?.(node),
    started: (node) => own.started?.(node),
  };
  return { ...role, server };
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
