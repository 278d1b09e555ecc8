/** `sim --system FILE`: a user's test as a target in virtual time. */
import { realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { RunConfig } from '../../../contract/config.ts';
import { message } from '../../../contract/messages/index.ts';
import type { RunSettings } from '../../../contract/runOptions.ts';
import type { System } from '../../../contract/system.ts';
import { faultOf, faultsDefault, survivedBy } from '../../../faults/index.ts';
import { Unsupported } from '../../../runtime/guest/machine.ts';
import type { VirtualProgram } from '../../../runtime/guest/transport.ts';
import { rejectConflicts } from '../../database/target.ts';
import { readyMsOf, type Deployment } from '../../deployment/deployment.ts';
import { virtualDeployment } from '../../deployment/virtual.ts';
import type { SystemUnderTest } from '../../systemUnderTest.ts';
import { fileAt, loadDefinition, type LoadedTest } from '../load.ts';
import { declaredRoles } from '../roles.ts';
import { loadedTarget } from '../target.ts';
import { testDeployment } from '../testTarget.ts';
import { CurrentCopy } from './currentCopy.ts';
import { loadClient, loadReplica } from './guests.ts';
import { withoutSockets } from './socketGuard.ts';
import { requireSimulatedCommands, requireSimulatedFaults, requireSimulatedRoles } from './support.ts';

/** Replicas are compared only at the end, and later updates hide a divergence. So their seeds are short. */
const replicaSeconds = 3;

/** Throws UsageError or Unsupported. */
export async function virtualTarget(path: string, settings: RunSettings): Promise<SystemUnderTest> {
  rejectConflicts(settings);
  const loaded = await withoutSockets(() => loadDefinition(path));
  if ('system' in loaded) throw new Unsupported(message('own.database', { name: loaded.system.name }));
  requireSimulatedRoles(loaded);
  const copy = new CurrentCopy();
  // What this machine's network can do is of no concern here.
  const { latency: _, ...others } = settings;
  const test = copy.delegating(loaded.test);
  const target = loadedTarget({ ...loaded, test }, resolve(path), { ...others, network: 'loopback' });
  const model = survivingDeclared(target.model);
  const assumptions = [...loaded.warnings, ...(target.assumptions ?? [])];
  return {
    ...target,
    model,
    baseModel: model,
    settings,
    assumptions,
    onlyFaults: model.faultsDefault ?? faultsDefault.filter((fault) => survivedBy(model, {}).includes(fault)),
    warnings: () => assumptions,
    virtual: () => Promise.resolve(programOf(loaded, realpathSync(fileAt(path)), copy)),
  };
}

/** Profiles inject only what a system claims to survive, and to declare a fault is to claim that. */
function survivingDeclared(model: System): System {
  const kinds = (model.declaredFaults ?? []).flatMap((declared) => faultOf(declared).kind ?? []);
  return { ...model, survives: (options) => [...new Set([...model.survives(options), ...kinds])] };
}

function programOf(loaded: LoadedTest, file: string, copy: CurrentCopy): VirtualProgram {
  const roles = declaredRoles(loaded);
  const deploymentOf = ({ nodes, options }: RunConfig): Deployment => testDeployment(roles, nodes, options);
  const program: VirtualProgram = {
    ...virtualDeployment(deploymentOf),
    folder: dirname(file),
    // A command may have the size of its role built in.
    isResizable: false,
    readyMs: readyMsOf(loaded.test),
    requireSupported(config) {
      requireSimulatedFaults(config);
      requireSimulatedCommands(deploymentOf(config), program, config);
    },
    loadClient: () => loadClient({ file, name: loaded.name, deploymentOf, copy }),
    ...(loaded.replicas && { loadNode: () => loadReplica(file), timeLimitDefault: replicaSeconds }),
  };
  return program;
}
