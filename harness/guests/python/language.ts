/** Python, with the user's interpreter and packages. See README.md. */
import { realpathSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { freeBytesIn } from '../../runtime/process/diskSpace.ts';
import { Unsupported, type Guest, type Language, type Machine } from '../machine.ts';
import { forgetFilesIn, isSharedFolder } from '../nodeFiles.ts';
import { keepBytecode } from './bytecode.ts';
import { parseCommand, type PythonLaunch } from './command.ts';
import { ForkServer } from './forkServer.ts';
import { PdbSession } from './pdbSession.ts';
import { pythonLimits } from './protocol.ts';
import { PythonGuest } from './pythonGuest.ts';
import { ForkedProcess } from './pythonProcess.ts';

const servers = new Set<ForkServer>();

export const python: Language = {
  parse: parseCommand,
  precompile: keepBytecode,
  debug: (session) => new PdbSession(session),
  async load(script, { command, folder, subfolder = '.', env }) {
    const launch = parseCommand(command, join(folder, subfolder)) as PythonLaunch;
    const { module, args } = launch;
    const settings = { folder: folderOf(launch, command, folder), subfolder, script, module, args, env };
    requireOwnFolder(settings.folder);
    const server = await ForkServer.start(launch, { ...settings, limits: pythonLimits });
    servers.add(server);
    const create = (machine: Machine): Guest => new PythonGuest(machine, new ForkedProcess(machine, server));
    return Object.assign(create, { close: () => close(server) });
  },
};

/** With less, a write of the last run may have failed, although its files have been removed since. */
const scratchBytesMin = 2 ** 20;

/** Call it after a run. The nodes' files are real, so a full disk changes what they do. Throws HarnessError. */
export function requireScratchSpace(): void {
  for (const { settings } of servers)
    if (freeBytesIn(settings.scratch) < scratchBytesMin)
      throw new HarnessError(message('disturbance.scratch-full', { folder: dirname(settings.scratch) }));
}

/** For a process that goes on after its simulations. Otherwise the servers end with the process. */
export async function closeForkServers(): Promise<void> {
  await Promise.all([...servers].map(close));
}

async function close(server: ForkServer): Promise<void> {
  if (!servers.delete(server)) return;
  forgetFilesIn(server.settings.scratch);
  await server.close();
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
