/** Starts a compiled program: that of the package, or in a checkout one that is compiled from the sources. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from './program.js';

const commandLine = ['harness/cli/main.ts', 'harness/cli/checkMain.ts'];

export async function launch() {
  const command = process.argv[2] ?? '';
  runProgram(await compiledProgram(commandLine, command === 'check' ? 'checkMain' : 'main'), command);
}

export async function launchWorker() {
  runProgram(await compiledProgram(['harness/engine/workerMain.ts'], 'workerMain'), 'run');
}

/**
 * @param {readonly string[]} entries are compiled together, and lie in one folder
 * @param {string} name
 */
async function compiledProgram(entries, name) {
  const isCheckout = existsSync(new URL('../cli/main.ts', import.meta.url));
  if (!isCheckout) return fileURLToPath(new URL(`../../dist/programs/${name}.cjs`, import.meta.url));
  const { compiled, sourceFolders } = await import('./compiled.js');
  const folder = await compiled({ entries, folders: sourceFolders, format: 'cjs' }).catch(async (error) =>
    (await import('./installed.js')).exitIfNotInstalled(error),
  );
  return join(folder, dirname(entries[0] ?? ''), `${name}.cjs`);
}
