/** Any Linux program, at the boundary of its system calls. See README.md. */
import { existsSync, mkdirSync, mkdtempSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { message } from '../../../contract/messages/index.ts';
import { Unsupported, type Language } from '../machine.ts';
import { isSharedFolder } from '../nodeFiles.ts';
import { parseCommand } from './command.ts';
import { installation, missingForNative } from './installation.ts';
import { NativeGuest } from './nativeGuest.ts';

export const native: Language = {
  name: 'Linux',
  parse(command, folder) {
    const missing = missingForNative();
    if (missing !== undefined) throw new Unsupported(missing);
    return parseCommand(command, folder);
  },
  async load(script, { command, folder, isFolderGuessed = false }) {
    if (!isFolderGuessed && isSharedFolder(realpathSync(folder)))
      throw new Unsupported(message('native-in-shared-folder', { folder }));
    const installed = await installation();
    const scratch = mkdtempSync(join(installed.scratch, 'program-'));
    // A bare command runs where it is, in an empty working directory.
    const copied = isFolderGuessed ? join(scratch, 'empty') : folder;
    mkdirSync(copied, { recursive: true });
    const uncovered = coveredFoldersOf(isFolderGuessed ? [script, ...command] : [script, folder]);
    return (machine) =>
      new NativeGuest(machine, {
        ...installed,
        scratch,
        folder: realpathSync(copied),
        uncovered,
        isFolderGuessed,
      });
  },
};

/** The program may lie in a real folder that one of the node's own would hide. */
function coveredFoldersOf(paths: readonly string[]): readonly string[] {
  return paths
    .filter((path) => existsSync(path))
    .flatMap((path) => /^\/(?:data|tmp|var\/tmp|dev\/shm)\/[^/]+/.exec(path) ?? []);
}
