/** Starts a compiled program: the prebuilt one in the package, or, in a checkout, one compiled from the sources. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';
import { ignoreHangUpWithoutTerminal } from './hangUp.js';
import { runProgram } from './program.js';

const programs = {
  main: 'harness/cli/main.ts',
  checkMain: 'harness/cli/checkMain.ts',
  workerMain: 'harness/workerMain.ts',
  replicaMain: 'harness/targets/custom/replicas/replicaMain.ts',
};

/** They would be a seventh of a command's program, but it leaves runs to a worker. */
const databaseDrivers = ['ioredis', 'mysql2', 'pg'];

export async function launch() {
  const command = process.argv[2] ?? '';
  ignoreHangUpWithoutTerminal();
  runProgram(await compiledProgram(command === 'check' ? 'checkMain' : 'main'), command);
}

export async function launchWorker() {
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
  const { cacheIn, projectRoot } = await import('./cache.js');
  const isCommand = name === 'main' || name === 'checkMain';
  // Scripts may read stderr, so what they get must not change after every edit.
  const isAnnounced = isatty(2) || (!existsSync(cacheIn(projectRoot)) && !process.argv.includes('--json'));
  // A replica has little time to start, so its small program is compiled with the worker that starts it.
  const entries = isCommand ? [programs[name]] : [programs.workerMain, programs.replicaMain];
  const notice = isCommand && isAnnounced ? { onStart: sayCompiling } : {};
  const how = { external: isCommand ? databaseDrivers : [], isAlone: true, ...notice };
  const folder = await compiled({ entries, folders: sourceFolders, format: 'cjs', ...how }).catch(
    async (error) => (await import('./installed.js')).exitIfNotInstalled(error),
  );
  return join(folder, dirname(programs[name]), `${name}.cjs`);
}

/** The message catalogue and cli/language.ts are not compiled yet. */
function sayCompiling() {
  const flag = / --language[ =](\S+)/.exec(process.argv.join(' '))?.[1];
  const isSpanish = (flag ?? process.env['ORDEAL_LANGUAGE']) === 'es';
  const text = isSpanish
    ? 'compilando Ordeal; los próximos arranques serán más rápidos'
    : 'compiling Ordeal; later starts will be faster';
  // If nobody reads stderr, the command goes on.
  process.stderr.once('error', () => undefined).write(`${text}\n`);
}
