/** `sim --system FILE`: a user's test or system definition as a target in virtual time. */
import { realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { RunConfig } from '../../../contract/config.ts';
import { message } from '../../../contract/messages/index.ts';
import type { RunSettings } from '../../../contract/runOptions.ts';
import { Unsupported } from '../../../guests/machine.ts';
import type { VirtualProgram } from '../../../guests/transport.ts';
import type { Database } from '../../database/database.ts';
import { rejectConflicts } from '../../database/target.ts';
import { databaseProgram, inVirtualTime, withoutNetwork } from '../../database/virtual.ts';
import { readyMsOf, type Deployment } from '../../deployment/deployment.ts';
import { shareScratch, virtualServers } from '../../deployment/virtualServers.ts';
import type { SystemUnderTest } from '../../systemUnderTest.ts';
import { fileAt, loadDefinition, systemWithDefaults, type LoadedTest } from '../load.ts';
import { declaredRoles, type DeclaredRole } from '../roles.ts';
import { guardedSystem, loadedTarget } from '../target.ts';
import { testDeployment } from '../testTarget.ts';
import { CurrentCopy } from './currentCopy.ts';
import { loadClient, loadReplica, loadUserFile } from './guests.ts';
import { withoutSockets } from './socketGuard.ts';

/** Replicas are compared only at the end, and later updates hide a divergence. So their seeds are short. */
const replicaSeconds = 3;

/** Throws UsageError or Unsupported. */
export async function virtualTarget(path: string, settings: RunSettings): Promise<SystemUnderTest> {
  rejectConflicts(settings);
  const loaded = await withoutSockets(() => loadDefinition(path));
  const file = realpathSync(fileAt(path));
  const copy = new CurrentCopy();
  const program = 'system' in loaded ? systemProgram(loaded.system, file) : testProgram(loaded, file, copy);
  const planned = 'system' in loaded ? loaded : { ...loaded, test: copy.delegating(loaded.test) };
  const target = loadedTarget(planned, resolve(path), withoutNetwork(settings));
  const assumptions = [...loaded.warnings, ...(target.assumptions ?? [])];
  return inVirtualTime({ ...target, assumptions }, settings, program);
}

function systemProgram(system: Database, file: string): VirtualProgram {
  return databaseProgram(guardedSystem(system), {
    file,
    load: () => loadUserFile(file),
    definitionIn: systemWithDefaults,
  });
}

function testProgram(loaded: LoadedTest, file: string, copy: CurrentCopy): VirtualProgram {
  const folder = dirname(file);
  const roles = simulatedRoles({ ...loaded, folder });
  const deploymentOf = ({ nodes, options }: RunConfig): Deployment => testDeployment(roles, nodes, options);
  const readyMs = Math.max(...roles.map(({ server }) => readyMsOf(server)));
  return {
    ...virtualServers(deploymentOf, folder, readyMs),
    ...(roles.some(({ server }) => server.initialize) && { build: shareScratch }),
    loadClient: () => loadClient({ file, name: loaded.name, roles, copy }),
    ...(loaded.replicas && { loadNode: () => loadReplica(file), timeLimitDefault: replicaSeconds }),
  };
}

function simulatedRoles(loaded: LoadedTest): readonly DeclaredRole[] {
  if (Array.isArray(loaded.test.nodes)) throw new Unsupported(message('own.running-cluster'));
  return declaredRoles(loaded);
}
