/** `--system FILE`: a user's test or system definition. Both run as a database does, with the user's code guarded. */
import { resolve } from 'node:path';
import { guaranteeNamed } from '../../verdict/guaranteeNamed.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { takeUserErrors } from '../../runtime/userCode.ts';
import type { Database } from '../database/database.ts';
import { databaseTarget, rejectConflicts } from '../database/target.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';
import { asUsageError, guarded, guardedClient } from './guard.ts';
import { withHostFaults } from './hosts.ts';
import { loadDefinition, type Loaded } from './load.ts';
import { withTransportKept } from './replicas/asTest.ts';
import { guardedOperate, guardedServer } from './serverGuard.ts';
import { testTarget } from './testTarget.ts';

export async function customTarget(path: string, settings: RunSettings): Promise<SystemUnderTest> {
  rejectConflicts(settings);
  return loadedTarget(await loadDefinition(path), resolve(path), settings);
}

export function loadedTarget(loaded: Loaded, given: string, settings: RunSettings): SystemUnderTest {
  const target = targetOf(loaded, given, settings);
  return {
    ...target,
    warnings: (config) => [...loaded.warnings, ...(target.warnings?.(config) ?? [])],
    start: async (config, context) => {
      const running = await target.start(config, context);
      return {
        ...running,
        warnings: async () => [...takeUserErrors(), ...((await running.warnings?.()) ?? [])],
      };
    },
  };
}

function targetOf(loaded: Loaded, given: string, settings: RunSettings): SystemUnderTest {
  if ('system' in loaded) return databaseTarget(guardedSystem(loaded.system), given, settings);
  const target = testTarget(loaded, given, settings);
  if (loaded.replicas) return withTransportKept({ ...target, isLibrary: true }, loaded.replicas);
  return loaded.test.hosts === undefined ? target : withHostFaults(target, loaded.test.hosts);
}

export function guardedSystem(system: Database): Database {
  const planning = guarded(system, ['claim', 'judged', 'refuses', 'nodesWith', 'compare'], asUsageError);
  return {
    ...guardedClient(system),
    ...guardedServer(system),
    ...guardedOperate(system),
    ...planning,
    claim: (options, workload) => {
      const claim = planning.claim(options, workload);
      return { ...claim, guarantees: claim.guarantees.map((level) => guaranteeNamed<never>(level)) };
    },
  };
}
