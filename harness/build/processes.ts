/**
 * Locates the programs that commands spawn or embed. The package ships them in the same folder as the compiled CLI; a checkout
 * recompiles them when a source has changed.
 */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compiled, sourceFolders } from './compiled.js';
import { cached } from './cache.js';

/** The path of a cluster program. */
export async function processProgram(name: 'node' | 'supervisor'): Promise<string> {
  const file = `${name}.mjs`;
  const make = async (folder: string): Promise<void> => {
    // Imported lazily: loading the compiler takes longer than the rest of a run's startup.
    const { bundleProcesses, processEntries } = await import('./processBundle.ts');
    await bundleProcesses(folder, { entries: processEntries });
  };
  return prebuilt(file) ?? join(await cached({ what: ['processes'], folders: sourceFolders }, make), file);
}

/** The path of the script that a browser runs. */
export async function playgroundScript(): Promise<string> {
  const file = 'playground.js';
  const make = async (folder: string): Promise<void> => {
    const { bundlePlayground } = await import('./playgroundBundle.ts');
    await bundlePlayground(folder);
  };
  return prebuilt(file) ?? join(await cached({ what: ['playground'], folders: sourceFolders }, make), file);
}

/**
 * V8 flags for simulation jobs. Few objects outlive a simulated run, so a large young generation (32 MiB) makes
 * collections rare, and GC helper threads cost more than they save.
 */
export const jobFlags: readonly string[] = [
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
];

/** The path of a simulator job's program. Compiled on its own, it runs 10% faster than as part of the CLI. */
export function simJobProgram(name: 'simMain' | 'programMain'): Promise<string> {
  return jobProgram(`harness/campaign/${name}`);
}

/** The path of a program that isolates a simulated submission. */
export function guestProgram(name: 'hostMain' | 'wardenMain'): Promise<string> {
  const program = guestPrograms.get(name) ?? jobProgram(`harness/guests/isolated/${name}`);
  guestPrograms.set(name, program);
  return program;
}

/** Every node asks for them, and each look-up reads the times of all sources. */
const guestPrograms = new Map<string, Promise<string>>();

/** The path of the program that benchmarks in virtual time. */
export function benchJobProgram(): Promise<string> {
  return jobProgram('harness/bench/simulated/benchSimMain');
}

/** The path of the program that times the search for planted bugs. */
export function searchJobProgram(): Promise<string> {
  return jobProgram('harness/selfbench/firstFailure/searchMain');
}

/** The path of the program that runs the trials of a grading in virtual time. */
export function gradeJobProgram(): Promise<string> {
  return jobProgram('harness/grading/simulation/gradeSimMain');
}

/** The path of the program that checks a real run while it goes on. */
export function watchJobProgram(): Promise<string> {
  return jobProgram('harness/check/watchMain');
}

/** The path of the built-in databases' definitions and drivers, for a simulated client. */
export function simulatedDatabasesModule(): Promise<string> {
  return jobProgram('harness/targets/database/simulatedDatabases');
}

async function jobProgram(entry: string): Promise<string> {
  const entries = [`${entry}.ts`];
  const compile = (): Promise<string> => compiled({ entries, folders: sourceFolders, format: 'cjs' });
  return prebuilt(`${basename(entry)}.cjs`) ?? join(await compile(), `${entry}.cjs`);
}

/** The path of a prebuilt file in the package; undefined in a checkout. */
function prebuilt(name: string): string | undefined {
  const file = fileURLToPath(new URL(name, import.meta.url));
  return existsSync(file) ? file : undefined;
}
