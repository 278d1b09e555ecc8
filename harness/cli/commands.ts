/** The command registry. */
import type { Command } from 'commander';
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { unknownName } from '../text/choice.ts';
import { intendedCommands } from './guesses.ts';
import { withVersionWarning } from './handoutVersion.ts';
import { withLanguage } from './language.ts';
import { purposes } from './purposes.ts';

/** Commands are loaded lazily, to keep startup fast. */
const loaders: Readonly<Record<string, () => Promise<Command>>> = {
  init: async () => (await import('./init.ts')).initCommand(),
  jepsen: async () => withVersionWarning((await import('./jepsen/jepsen.ts')).jepsenCommand()),
  sim: async () => withVersionWarning((await import('./sim/sim.ts')).simCommand()),
  check: async () => (await import('./check/check.ts')).checkCommand(),
  grade: async () => withVersionWarning((await import('./grade/grade.ts')).gradeCommand()),
  bench: async () => (await import('./bench/bench.ts')).benchCommand(),
  open: async () => (await import('./open.ts')).openCommand(),
  runs: async () => (await import('./runs.ts')).runsCommand(),
  list: async () => (await import('./list.ts')).listCommand(),
  doctor: async () => (await import('./doctor.ts')).doctorCommand(),
  heal: async () => (await import('./heal.ts')).healCommand(),
  playground: async () => (await import('./playground.ts')).playgroundCommand(),
  cluster: async () => (await import('./cluster/cluster.ts')).clusterCommand(),
  node: async () => (await import('./cluster/node.ts')).nodeCommand(),
  // Ordeal's benchmarks of itself are not listed in the main help.
  'bench-checkers': async () => (await import('./bench/self.ts')).benchCheckersCommand(),
  'bench-harness': async () => (await import('./bench/self.ts')).benchHarnessCommand(),
  'bench-maelstrom': async () => (await import('./bench/self.ts')).benchMaelstromCommand(),
  'bench-porcupine': async () => (await import('./bench/self.ts')).benchPorcupineCommand(),
  'bench-sim': async () => (await import('./bench/self.ts')).benchSimCommand(),
  // Internal: started only by bench-checkers.
  'bench-round': async () => (await import('./bench/self.ts')).benchRoundCommand(),
};

/** The commands for users, in the order of the help. */
export const commandNames = Object.keys(purposes);

/** Also accepts the names of npm scripts, such as bench:harness. Throws UsageError for an unknown name. */
export async function commandNamed(name: string, args: readonly string[] = []): Promise<Command> {
  const load = new Map(Object.entries(loaders)).get(name.replace(':', '-'));
  if (load) return withLanguage(await load());
  const intended = intendedCommands(name, args);
  if (intended.length === 0) throw unknownName('command', commandNames, name);
  const commands = intended.map((line) => `  ${line}`).join('\n');
  throw new UsageError(message('cli.guessed-command', { name, commands }));
}
