/** Any Linux program, at the boundary of its system calls. See README.md. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { Unsupported, type Guest, type Language, type Machine } from '../machine.ts';
import { forgetFilesIn, isLeftOut, isSharedFolder } from '../nodeFiles.ts';
import { binaries, type Binaries } from './binaries.ts';
import { isBuildTool, refuseBuildTool } from './buildTools.ts';
import { GdbDebugger } from './debugger/gdbDebugger.ts';
import { commonVariables, searchedFolders } from './environment.ts';
import { installation, missingForNative } from './installation.ts';
import { NativeGuest } from './nativeGuest.ts';

export const native: Language = {
  parse(command, folder, subfolder) {
    const missing = missingForNative();
    if (missing !== undefined) throw new Unsupported(missing);
    const [program = '', ...args] = command;
    if (isBuildTool(program)) refuseBuildTool(command, folder, subfolder);
    // The executable need not exist yet, since a build may create it.
    const onPath = program.includes('/') ? null : findProgram(program);
    return { script: resolve(folder, onPath ?? program), args };
  },
  precompile: binaries,
  debug: (session) => new GdbDebugger(session),
  async load(script, { command, folder, isFolderGuessed = false, runsInPlace = false }, precompiled) {
    if (!isFolderGuessed && isSharedFolder(realpathSync(folder)))
      throw new Unsupported(message('native-in-shared-folder', { folder }));
    const installed = await installation(precompiled as Binaries | undefined);
    const scratch = mkdtempSync(join(installed.scratch, 'program-'));
    // A bare command runs where it is, in an empty working directory.
    const copied = isFolderGuessed || runsInPlace ? join(scratch, 'empty') : folder;
    mkdirSync(copied, { recursive: true });
    const variables = commonVariables();
    const uncovered = coveredFoldersOf([
      script,
      ...(copied === folder ? [] : command),
      ...(isFolderGuessed ? [] : [folder]),
      ...searchedFolders(),
      ...Object.values(variables).flatMap((value) => value.split(':')),
    ]);
    const files = { scratch, folder: realpathSync(copied), packages: packageFoldersIn(copied), uncovered };
    const create = (machine: Machine): Guest =>
      new NativeGuest(machine, { ...installed, ...files, variables, isFolderGuessed, runsInPlace });
    const close = (): void => {
      forgetFilesIn(scratch);
      // What a node has made read-only is removed when this process ends.
      orElse(() => rmSync(scratch, { recursive: true }), undefined);
    };
    return Object.assign(create, { close });
  },
};

function packageFoldersIn(root: string, subfolder = '.'): readonly string[] {
  return readdirSync(join(root, subfolder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(subfolder, entry.name);
    if (/^(node_modules|\.?venv)$/.test(entry.name)) return [path];
    return entry.isDirectory() && !isLeftOut(join(root, path)) ? packageFoldersIn(root, path) : [];
  });
}

/** The program and its tools may lie in a real folder that one of the node's own would hide. */
function coveredFoldersOf(paths: readonly string[]): readonly string[] {
  return paths
    .filter((path) => existsSync(path))
    .flatMap((path) => /^\/(?:data|tmp|var\/tmp|dev\/shm)\/[^/]+/.exec(path) ?? []);
}
