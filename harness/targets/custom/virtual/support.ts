/** Names the part of a user's test that cannot be simulated, before any seed runs. Each function throws Unsupported. */
import type { RunConfig } from '../../../contract/config.ts';
import { message, phraseOfError } from '../../../contract/messages/index.ts';
import { faultNamed } from '../../../faults/index.ts';
import { messageFault } from '../../../faults/triggered.ts';
import { launchOf } from '../../../runtime/guest/languages.ts';
import { Unsupported } from '../../../runtime/guest/machine.ts';
import type { VirtualProgram } from '../../../runtime/guest/transport.ts';
import { unwrapped } from '../../../runtime/guest/wrappers.ts';
import type { Deployment } from '../../deployment/deployment.ts';
import type { LoadedTest } from '../load.ts';
import { declaredRoles } from '../roles.ts';

const startHooks = ['prepare', 'started'] as const;

export function requireSimulatedRoles(loaded: LoadedTest): void {
  if (Array.isArray(loaded.test.nodes)) throw new Unsupported(message('own.running-cluster'));
  for (const { name: role, database, server } of declaredRoles(loaded)) {
    if (database !== undefined) {
      const what = message('own.database', { name: database.name });
      throw new Unsupported(message('own.role', { role, what }));
    }
    const hook = startHooks.find((name) => server[name] !== undefined);
    if (hook !== undefined) throw new Unsupported(message('own.hook', { role, hook }));
  }
}

/** The test's own faults call its functions, and so do changes of its members. */
export function requireSimulatedFaults({ faults }: RunConfig): void {
  for (const fault of faults.filter((name) => name !== messageFault)) {
    const builtIn = faultNamed(fault);
    if (builtIn === undefined || builtIn.kind === 'members')
      throw new Unsupported(message('own.fault', { fault }));
  }
}

export function requireSimulatedCommands(
  { roles }: Deployment,
  program: VirtualProgram,
  config: RunConfig,
): void {
  const { folder } = program;
  for (const { name: role, members } of roles)
    for (const { node } of members) {
      const { command, env = {} } = program.programOf(node, config);
      try {
        const origin = unwrapped({ command, folder, env });
        launchOf(origin.command, folder, origin.subfolder);
      } catch (error) {
        if (!(error instanceof Unsupported)) throw error;
        throw new Unsupported(message('own.role', { role, what: phraseOfError(error) }));
      }
    }
}
