/** Runs the command line as one compiled program: that of the package, or in a checkout one that is made of its sources. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from './program.js';

export async function launch() {
  const command = process.argv[2] ?? '';
  const program = command === 'check' ? 'checkMain' : 'main';
  const packed = fileURLToPath(new URL(`../../dist/programs/${program}.cjs`, import.meta.url));
  const isCheckout = existsSync(new URL('../cli/main.ts', import.meta.url));
  runProgram(isCheckout ? await compiledSources(program) : packed, command);
}

/** @param {string} program */
async function compiledSources(program) {
  const { compiled, sourceFolders } = await import('./compiled.js');
  const entries = ['harness/cli/main.ts', 'harness/cli/checkMain.ts'];
  const folder = await compiled({ entries, folders: sourceFolders, format: 'cjs' }).catch(async (error) =>
    (await import('./installed.js')).exitIfNotInstalled(error),
  );
  return join(folder, `harness/cli/${program}.cjs`);
}
