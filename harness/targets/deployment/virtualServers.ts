/** The servers of a database or of a user's test, as a program for the simulator. */
import type { RunConfig } from '../../contract/config.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { faultNamed } from '../../faults/index.ts';
import { messageFault } from '../../faults/triggered.ts';
import { Unsupported, UnsupportedInLanguage } from '../../guests/machine.ts';
import { native } from '../../guests/native/language.ts';
import { nodeLaunchOf } from '../../guests/nodeLaunch.ts';
import type { VirtualProgram } from '../../guests/transport.ts';
import type { Deployment, Role } from './deployment.ts';
import { plannedNode, virtualDeployment } from './virtual.ts';

/** The `build` of servers that have `initialize`. The workers do that, and need only a folder to share. */
export const shareScratch: NonNullable<VirtualProgram['build']> = (scratch) => Promise.resolve(scratch);

/** The caller adds `loadClient`, with virtualClient.ts. */
export function virtualServers(
  deploymentOf: (config: RunConfig) => Deployment,
  folder: string,
  readyMs: number,
): VirtualProgram {
  return {
    ...virtualDeployment(deploymentOf),
    folder,
    readyMs,
    runsInPlace: true,
    hasDurableSetup: true,
    // A command may have the size of its role built in.
    isResizable: false,
    serverOf(node, config) {
      const { role, own } = plannedNode(deploymentOf(config), node, config);
      return { dropsRoot: role.dropRoot === true, initialize: role.initialize?.(own) };
    },
    usesHooks(config) {
      return deploymentOf(config).roles.some((role) => usesHooks(role, this, config));
    },
    requireSupported(config) {
      requireSimulatedFaults(config);
      for (const role of deploymentOf(config).roles) {
        // A standby copies its data from the primary, and a failover changes the files of running nodes.
        if (role.initialize !== undefined && role.members.length > 1)
          throw new Unsupported(message('own.standby', { name: role.name }));
        requireSimulatedCommands(role, this, config);
      }
    },
  };
}

/** Hooks add steps to a run. Scripts that have none go without, so that their stored scenarios replay exactly. */
function usesHooks({ hooks, client, members }: Role, program: VirtualProgram, config: RunConfig): boolean {
  if (client !== undefined || hooks?.prepare !== undefined || hooks?.started !== undefined) return true;
  return members.some(({ node }) => nodeLaunchOf(program, node, config).language === native);
}

/** A test's own faults call its functions, and so do changes of members. */
function requireSimulatedFaults({ faults }: RunConfig): void {
  for (const fault of faults.filter((name) => name !== messageFault)) {
    const builtIn = faultNamed(fault);
    if (builtIn === undefined || builtIn.kind === 'members')
      throw new Unsupported(message('own.fault', { fault }));
  }
}

function requireSimulatedCommands({ name, members }: Role, program: VirtualProgram, config: RunConfig): void {
  try {
    for (const { node } of members) nodeLaunchOf(program, node, config);
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error;
    const feature = message('own.role', { role: name, what: phraseOfError(error) });
    throw error instanceof UnsupportedInLanguage
      ? new UnsupportedInLanguage(feature)
      : new Unsupported(feature);
  }
}
