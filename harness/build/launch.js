/** Starts a compiled program: the prebuilt one in the package, or, in a checkout, one compiled from the sources. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { delayOptimising, runProgram } from './program.js';

/** Compiled together, since they share most of their sources. */
const programs = {
  main: 'harness/cli/main.ts',
  checkMain: 'harness/cli/checkMain.ts',
  workerMain: 'harness/workerMain.ts',
  replicaMain: 'harness/targets/custom/replicas/replicaMain.ts',
};

export async function launch() {
  delayOptimising();
  const command = process.argv[2] ?? '';
  runProgram(await compiledProgram(command === 'check' ? 'checkMain' : 'main'), command);
}

export async function launchWorker() {
  delayOptimising();
  runProgram(await compiledProgram('workerMain'), 'run');
}

export async function launchReplica() {
  runProgram(await compiledProgram('replicaMain'), 'replica');
}

/** @param {keyof typeof programs} name */
async function compiledProgram(name) {
  const isCheckout = existsSync(new URL('../cli/main.ts', import.meta.url));
  if (!isCheckout) return fileURLToPath(new URL(`../../dist/programs/${name}.cjs`, import.meta.url));
  const { compiled, sourceFolders } = await import('./compiled.js');
  const entries = Object.values(programs);
  const folder = await compiled({ entries, folders: sourceFolders, format: 'cjs' }).catch(async (error) =>
    (await import('./installed.js')).exitIfNotInstalled(error),
  );
  return join(folder, dirname(programs[name]), `${name}.cjs`);
}
