/**
 * The variables that every node starts with. Even the length of one changes addresses, so of the user's own, a node gets only
 * those that say where libraries are installed.
 */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { userPackages } from '../../runtime/sandbox/userPackages.ts';
import { dataDirectory } from '../virtualProcess.ts';
import { commandsFolder } from './disk/paths.ts';
import { processorVariables } from './x64/layouts.ts';

/** Only compilers read these, and a build may create their folders between a run and its replay. */
const forCompilers = /^(GO|CARGO_|RUSTUP_)/;

export function searchedFolders(): readonly string[] {
  return (process.env['PATH'] ?? '').split(':').filter((folder) => isAbsolute(folder));
}

export function commonVariables(): Readonly<Record<string, string>> {
  const packages = Object.entries(userPackages(process.env, homedir()));
  // Python recognises a virtual environment by the folder of PATH in which it finds itself.
  const python = searchedFolders().find((folder) => existsSync(join(folder, 'python3')));
  const activated = python !== undefined && existsSync(join(python, '../pyvenv.cfg')) ? [python] : [];
  return {
    ...Object.fromEntries(packages.filter(([name]) => !forCompilers.test(name))),
    PATH: [...activated, commandsFolder, '/usr/local/bin:/usr/bin:/bin'].join(':'),
    HOME: dataDirectory,
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    PYTHONUNBUFFERED: '1',
    PYTHONDONTWRITEBYTECODE: '1',
    // Go then makes far fewer calls. Unlike a pool of threads it cannot hang, since it pre-empts goroutines.
    GOMAXPROCS: '1',
    ...processorVariables,
  };
}
