/** The command registry. */
import type { Command } from 'commander';
import { unknownName } from '../text/choice.ts';

/** Commands are loaded lazily, to keep startup fast. */
const loaders: Readonly<Record<string, () => Promise<Command>>> = {
  jepsen: async () => (await import('./jepsen/jepsen.ts')).jepsenCommand(),
  init: async () => (await import('./init.ts')).initCommand(),
  sim: async () => (await import('./sim/sim.ts')).simCommand(),
  playground: async () => (await import('./playground.ts')).playgroundCommand(),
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
  // Internal: started only by bench-checkers.
  'bench-round': async () => (await import('./bench/self.ts')).benchRoundCommand(),
};
export const commandNames = Object.keys(loaders).filter((name) => name !== 'bench-round');

/** Also accepts the names of npm scripts, such as bench:harness. Throws UsageError for an unknown name. */
export async function commandNamed(name: string): Promise<Command> {
  const load = new Map(Object.entries(loaders)).get(name.replace(':', '-'));
  if (load) return load();
  throw unknownName('command', commandNames, name);
}
