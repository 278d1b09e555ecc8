/** Python, with the user's interpreter and packages. See README.md. */
import { realpathSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { message } from '../../../contract/messages/index.ts';
import { Unsupported, type Language } from '../machine.ts';
import { isSharedFolder } from '../nodeFiles.ts';
import { parseCommand, type PythonLaunch } from './command.ts';
import { ForkServer } from './forkServer.ts';
import { pythonLimits } from './protocol.ts';
import { PythonGuest } from './pythonGuest.ts';

const servers: ForkServer[] = [];

export const python: Language = {
  parse: parseCommand,
  async load(script, { command, folder, subfolder = '.', env }) {
    const launch = parseCommand(command, join(folder, subfolder)) as PythonLaunch;
    const { module, args } = launch;
    const settings = { folder: folderOf(launch, command, folder), subfolder, script, module, args, env };
    requireOwnFolder(settings.folder);
    const server = await ForkServer.start(launch, { ...settings, limits: pythonLimits });
    servers.push(server);
    return (machine) => new PythonGuest(machine, server);
  },
};

/** For a process that goes on after its simulations. Otherwise the servers end with the process. */
export async function closeForkServers(): Promise<void> {
  await Promise.all(servers.splice(0).map((server) => server.close()));
}

/** A Maelstrom command has no folder of its own, and the one that is guessed for it may be the interpreter's. */
function folderOf({ script, module }: PythonLaunch, [first = '']: readonly string[], given: string): string {
  const folder = realpathSync(given);
  const isGuessedWrong = given === sep || given === dirname(first);
  return module === null && isGuessedWrong && !script.startsWith(folder + sep) ? dirname(script) : folder;
}

/** Every node gets a copy of the folder, and a lone script may lie anywhere. */
function requireOwnFolder(folder: string): void {
  if (isSharedFolder(folder)) throw new Unsupported(message('python-in-shared-folder', { folder }));
}
