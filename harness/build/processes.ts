/**
 * Where the programs are that commands start. The package brings them along, all in one folder with the compiled command line;
 * in a checkout each is compiled when a source has changed.
 */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compiled, sourceFolders } from './compiled.js';
import { kept } from './kept.js';

/** The file of a program that clusters consist of. */
export async function processProgram(name: 'node' | 'supervisor'): Promise<string> {
  const file = `${name}.mjs`;
  const make = async (folder: string): Promise<void> => {
    // Loading what compiles takes longer than the rest of the start of a run.
    const { bundleProcesses, processEntries } = await import('./processBundle.ts');
    await bundleProcesses(folder, { entries: processEntries });
  };
  return packed(file) ?? join(await kept({ what: ['processes'], folders: sourceFolders }, make), file);
}

/**
 * How V8 collects the garbage of such a job. Little outlives a simulated run, so it need not look often (32 MiB of new
 * objects at a time), and threads that help cost more than they take over.
 */
export const jobFlags: readonly string[] = [
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
];

/** The file of a job of the simulator. Compiled by itself it is a tenth faster than as a part of the command line. */
export function simJobProgram(name: 'simMain' | 'programMain'): Promise<string> {
  return jobProgram(`harness/engine/sim/${name}`);
}

/** The file of a job that measures in virtual time. */
export function benchJobProgram(): Promise<string> {
  return jobProgram('harness/bench/simulated/benchSimMain');
}

async function jobProgram(entry: string): Promise<string> {
  const entries = [`${entry}.ts`];
  const compile = (): Promise<string> => compiled({ entries, folders: sourceFolders, format: 'cjs' });
  return packed(`${basename(entry)}.cjs`) ?? join(await compile(), `${entry}.cjs`);
}

/** A file of the package; undefined in a checkout. */
function packed(name: string): string | undefined {
  const file = fileURLToPath(new URL(name, import.meta.url));
  return existsSync(file) ? file : undefined;
}
