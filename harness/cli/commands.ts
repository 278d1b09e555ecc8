/** The commands by their names. */
import type { Command } from 'commander';
import { unknownName } from '../contract/choice.ts';

/** Each command is loaded only when it is asked for: starting up fast matters more than one long list of imports. */
const loaders: Readonly<Record<string, () => Promise<Command>>> = {
  jepsen: async () => (await import('./jepsen/jepsen.ts')).jepsenCommand(),
  init: async () => (await import('./init.ts')).initCommand(),
  sim: async () => (await import('./sim/sim.ts')).simCommand(),
  check: async () => (await import('./check/check.ts')).checkCommand(),
  runs: async () => (await import('./runs.ts')).runsCommand(),
  node: async () => (await import('./cluster/node.ts')).nodeCommand(),
  cluster: async () => (await import('./cluster/cluster.ts')).clusterCommand(),
  bench: async () => (await import('./bench/bench.ts')).benchCommand(),
  grade: async () => (await import('./grade/grade.ts')).gradeCommand(),
  // Ordeal's benchmarks of itself are not listed in the main help.
  'bench-checkers': async () => (await import('./bench/self.ts')).benchCheckersCommand(),
  'bench-harness': async () => (await import('./bench/self.ts')).benchHarnessCommand(),
  'bench-maelstrom': async () => (await import('./bench/self.ts')).benchMaelstromCommand(),
  'bench-porcupine': async () => (await import('./bench/self.ts')).benchPorcupineCommand(),
  'bench-sim': async () => (await import('./bench/self.ts')).benchSimCommand(),
  // Only bench-checkers starts it.
  'bench-round': async () => (await import('./bench/self.ts')).benchRoundCommand(),
};
export const commandNames = Object.keys(loaders).filter((name) => name !== 'bench-round');

/** The npm scripts of benchmarks have a colon, as in bench:harness. Throws UsageError for a name that is none. */
export async function commandNamed(name: string): Promise<Command> {
  const load = loaders[name.replace(':', '-')];
  if (load) return load();
  throw unknownName('command', commandNames, name);
}
