/** `sim --system etcd`: a database in virtual time. Users' definitions and tests build on this, in ../custom/virtual. */
import { dirname } from 'node:path';
import { simulatedDatabasesModule } from '../../build/processes.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { System } from '../../contract/system.ts';
import { faultOf, faultsDefault, survivedBy } from '../../faults/index.ts';
import { loadLibrary, type LibraryGuest } from '../../guests/javascript/libraryGuest.ts';
import type { Machine } from '../../guests/machine.ts';
import type { VirtualProgram } from '../../guests/transport.ts';
import { readyMsOf, type Deployment } from '../deployment/deployment.ts';
import { virtualClient } from '../deployment/virtualClient.ts';
import { shareScratch, virtualServers } from '../deployment/virtualServers.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';
import type { Database } from './database.ts';
import { databaseDeployment } from './deployment.ts';
import { databaseTarget } from './target.ts';

/** The module from which a simulated client gets its own copy of a definition. */
interface DefinitionModule {
  readonly file: string;
  load(): Promise<(machine: Machine) => LibraryGuest>;
  definitionIn(exported: unknown): Database;
}

/** A failover takes seconds, which the short seeds of other slow programs would rarely leave room for. */
const databaseSeconds = 8;
/** As for reference models. At the rate of a real run, most requests would be for the status. A timed fault polls it anyway. */
const leaderPollMs = 1000;

/** `exported` is a guest's copy of simulatedDatabases.ts. */
export function builtInCopy(exported: unknown, { name }: Database): Database {
  return (exported as Readonly<Record<string, Database>>)[name]!;
}

/** Throws UsageError or Unsupported. */
export async function virtualDatabaseTarget(
  database: Database,
  settings: RunSettings,
): Promise<SystemUnderTest> {
  const { name } = database;
  const target = databaseTarget(database, name, withoutNetwork(settings));
  const file = await simulatedDatabasesModule();
  const program = databaseProgram(database, {
    file,
    load: () => loadLibrary(file),
    definitionIn: (exported) => builtInCopy(exported, database),
  });
  return {
    ...inVirtualTime(target, settings, { ...program, build: shareScratch }),
    // Such a database has no standbys in virtual time, and so no quorums.
    ...('initialize' in database && { compared: undefined }),
    runnerOptions(config) {
      const options = target.runnerOptions?.(config);
      return { ...options, timings: { ...options?.timings, leaderPollMs } };
    },
  };
}

export function databaseProgram(database: Database, module: DefinitionModule): VirtualProgram {
  const deploymentOf = ({ nodes, options }: RunConfig, definition = database): Deployment =>
    databaseDeployment(definition, nodes, options);
  return {
    ...virtualServers(deploymentOf, dirname(module.file), readyMsOf(database)),
    timeLimitDefault: databaseSeconds,
    async loadClient() {
      const create = await module.load();
      return (machine, config) =>
        virtualClient(create(machine), config, deploymentOf(config), (exported) =>
          deploymentOf(config, module.definitionIn(exported)),
        );
    },
  };
}

/** For opening a target. What this machine's network can do is of no concern to the simulator. */
export function withoutNetwork({ latency: _, ...others }: RunSettings): RunSettings {
  return { ...others, network: 'loopback' };
}

export function inVirtualTime(
  target: SystemUnderTest,
  settings: RunSettings,
  program: VirtualProgram,
): SystemUnderTest {
  const model = survivingDeclared(target.model);
  return {
    ...target,
    model,
    baseModel: model,
    settings,
    onlyFaults: model.faultsDefault ?? faultsDefault.filter((fault) => survivedBy(model, {}).includes(fault)),
    warnings: () => target.assumptions ?? [],
    virtual: () => Promise.resolve(program),
  };
}

/** Profiles inject only what a system claims to survive, and to declare a fault is to claim that. */
function survivingDeclared(model: System): System {
  const kinds = (model.declaredFaults ?? []).flatMap((declared) => faultOf(declared).kind ?? []);
  return { ...model, survives: (options) => [...new Set([...model.survives(options), ...kinds])] };
}
